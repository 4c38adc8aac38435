package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.support.OtherJvm;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Programs parse the output of a cluster, so it must not depend on the default locale of the JVM. For example, Arabic has other digits, and
 * Turkish has another upper case of "i".
 */
class DefaultLocaleTest {

    @ParameterizedTest
    @CsvSource({"ar, EG", "tr, TR"})
    void textsAreTheSameForEveryDefaultLocale(String language, String country) throws Exception {
        String output = OtherJvm.run(Describe.class, "-Duser.language=" + language, "-Duser.country=" + country);

        assertThat(output)
                .contains("orders-0 leader=broker-1 leaderEpoch=0", " ms  broker-1 ", "latency of 10 ms")
                .matches("\\p{ASCII}*");
    }

    /** Prints the description of a cluster. */
    public static final class Describe {

        private Describe() {}

        public static void main(String[] arguments) {
            try (Cluster cluster = Cluster.builder()
                            .brokers(1)
                            .quorum(1)
                            .topic(TopicSpec.of("orders", 1, 1))
                            .start();
                    Fault slow = cluster.faults()
                            .clients()
                            .to(cluster.broker(1))
                            .latency(Duration.ofMillis(10))
                            .mayNotFire()) {
                String text = cluster.describe() + cluster.journal().story(100) + slow;
                System.out.writeBytes(text.getBytes(StandardCharsets.UTF_8));
            }
        }
    }
}
