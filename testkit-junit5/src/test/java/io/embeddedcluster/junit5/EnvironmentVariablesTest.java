package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.support.OtherJvm;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Environment variables are settings too, because Gradle passes them to tests. */
@Timeout(120)
class EnvironmentVariablesTest {

    private static String failureWith(Map<String, String> variables) throws Exception {
        ProcessBuilder jvm = OtherJvm.command(EnvironmentVariablesTest.class, "-XX:TieredStopAtLevel=1");
        jvm.environment().putAll(variables);
        return OtherJvm.run(jvm);
    }

    @Test
    void variablesConfigureTheClusterAndAppearInTheCommandThatRepeatsTheTest() throws Exception {
        String failure = failureWith(Map.of(
                "EMBEDDEDCLUSTER_BROKERS",
                "2 ",
                "EMBEDDEDCLUSTER_SEED",
                "4711",
                "EMBEDDEDCLUSTER_ENGINE",
                "limited",
                "EMBEDDEDCLUSTER_VERSION",
                "1",
                "EMBEDDEDCLUSTER_SERVICE_HOST",
                "",
                "EMBEDDEDCLUSTER_QUORUM",
                ""));

        assertThat(failure)
                .contains("2 brokers, seed 4711", "-Dembeddedcluster.brokers=2", "-Dembeddedcluster.engine=limited");
    }

    @ParameterizedTest
    @CsvSource({
        "EMBEDDEDCLUSTER_ENGIN, EMBEDDEDCLUSTER_ENGIN is not a parameter (expected: one of EMBEDDEDCLUSTER_",
        "EMBEDEDCLUSTER_EXPLORE, EMBEDEDCLUSTER_EXPLORE is not a parameter (expected: one of EMBEDDEDCLUSTER_EXPLORE",
        "EMBEDDEDREDIS_ENGIN, EMBEDDEDREDIS_ENGIN is not a parameter (expected: one of EMBEDDEDREDIS_ENGINE",
        "EMBEDDED_CLUSTER_ENGINE, EMBEDDED_CLUSTER_ENGINE is not a setting (expected: EMBEDDEDCLUSTER_ENGINE)"
    })
    void aWrongNameIsRefused(String variable, String sentence) throws Exception {
        assertThat(failureWith(Map.of(variable, "kafka"))).contains(sentence);
    }

    /** Prints the failure of the test case, in the other JVM. */
    public static void main(String... arguments) {
        Runs.failures(Runs.of(TellingTestCase.class)).forEach(failure -> failure.printStackTrace(System.out));
    }

    @EmbeddedCluster
    static class TellingTestCase {

        @Test
        void fails(Cluster cluster) {
            throw new AssertionError(cluster.brokers().size() + " brokers, seed " + cluster.seed());
        }
    }
}
