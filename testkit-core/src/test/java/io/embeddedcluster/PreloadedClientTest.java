package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.embeddedcluster.support.OtherJvm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The classes that the first cluster of a JVM loads. */
@Tag("slow")
class PreloadedClientTest {

    private static final String CLIENT = "] org.apache.kafka.";
    private static final String STARTED = "the cluster has started";

    @Test
    void brokersLoadKafkasClientAndEndThisBeforeTheStartReturns() throws Exception {
        assumeTrue(Runtime.getRuntime().availableProcessors() > 1, "one processor loads nothing ahead");

        String output = start(1);

        assertThat(output.substring(0, output.indexOf(STARTED)))
                .contains(CLIENT + "common.message.ProduceRequestData ");
        assertThat(output.substring(output.indexOf(STARTED)))
                .doesNotContain(CLIENT, "thread embedded-cluster-preloader");
    }

    @Test
    void anEnsembleLoadsNeitherKafkasClientNorBrokers() throws Exception {
        assertThat(start(0))
                .contains(STARTED)
                .doesNotContain(
                        CLIENT,
                        "] io.embeddedcluster.internal.kafka.wire.",
                        "] io.embeddedcluster.internal.kafka.log.");
    }

    private static String start(int brokers) throws Exception {
        return OtherJvm.run(Program.class, "-Xlog:class+load", "-Dbrokers=" + brokers);
    }

    static final class Program {

        private Program() {}

        public static void main(String[] arguments) {
            Cluster cluster =
                    Cluster.builder().brokers(Integer.getInteger("brokers")).start();
            System.out.println(STARTED);
            Thread.getAllStackTraces().keySet().forEach(thread -> System.out.println("thread " + thread.getName()));
            cluster.close();
        }
    }
}
