package io.embeddedcluster.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** Spring Kafka can start one broker for a whole suite, without any annotation. */
@Timeout(300)
@Isolated
@Tag("versions")
class GlobalBrokerTest {
    private static final String SWITCH = "spring.kafka.global.embedded.enabled";
    private static final String ADDRESSES = "spring.embedded.kafka.brokers";

    @BeforeEach
    void askForTheBroker() {
        System.setProperty(SWITCH, "true");
    }

    @AfterEach
    void takeTheSwitchBack() {
        System.clearProperty(SWITCH);
    }

    @Test
    void eachSuiteGetsTheBrokersAndTopicsOfItsParameters() {
        String addressesBefore = System.getProperty(ADDRESSES);
        for (int suite = 0; suite < 2; suite++) {
            Build build = Build.of(
                    ServedTestCase.class,
                    Map.of("spring.kafka.embedded.count", "3", "spring.kafka.embedded.topics", "orders, refunds"));

            assertThat(build.failures).isEmpty();
            assertThat(build.passedCount).isOne();
            assertThat(System.getProperty(ADDRESSES)).isEqualTo(addressesBefore);
        }
    }

    private static Cluster cluster() {
        return (Cluster) DropIn.world().clusters().getFirst();
    }

    static class ServedTestCase {
        @Test
        void test() throws Exception {
            Cluster cluster = cluster();
            Orders.send(System.getProperty(ADDRESSES), "a coat");

            assertThat(System.getProperty(SWITCH)).isEqualTo("true");
            assertThat(cluster.brokers()).hasSize(3);
            assertThat(cluster.topic("refunds").partitions()).hasSize(2);
            assertThat(cluster.records("orders")).hasSize(1);
        }
    }

    @Test
    void wrongParameterFailsTheFirstClass() {
        assertThat(Build.of(SendingTestCase.class, Map.of("spring.kafka.embedded.count", "many")).failures)
                .anySatisfy(failure ->
                        assertThat(failure).hasStackTraceContaining("spring.kafka.embedded.count: \"many\""));
    }

    @Test
    @Tag("explores")
    @Tag("comparison")
    void eachRunOfAnExplorationGetsEmptyBrokers() {
        Build build = Build.withSwitch(SendingTestCase.class, "lose-,close-,outage,restart-,refuse-,late-request,then");

        assertThat(build.failures).as(build.summary()).isEmpty();
        assertThat(build.summary())
                .containsPattern("passed: .*late-answer")
                .contains("0 not judged", "3 brokers stand for the one broker");
    }

    static class SendingTestCase {
        @Test
        void test() throws Exception {
            Orders.send(System.getProperty(ADDRESSES, ""), "a coat");

            assertThat(cluster().records("orders")).hasSize(1);
        }
    }
}
