package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import org.junit.jupiter.api.Test;
import org.junit.platform.testkit.engine.EngineExecutionResults;

/** {@code shipped.check();} looks like {@code cluster.check();}, but checks nothing. */
@SuppressWarnings("deprecation") // the older form of effects must keep working
class UnusedChecksTest {

    @Test
    void onlyTheTestThatCallsNoCheckFails() {
        EngineExecutionResults results = Runs.of(ShippingTestCase.class);

        results.testEvents().assertStatistics(tests -> tests.failed(1).succeeded(1));
        assertThat(Runs.failures(results)).singleElement().satisfies(failure -> {
            assertThat(failure).hasMessageContaining("check() of the effects shipped");
            assertThat(failure.getStackTrace())
                    .anyMatch(frame -> frame.getMethodName().equals("forgets"));
        });
    }

    @EmbeddedCluster(topics = @Topic(name = "orders"))
    static class ShippingTestCase {

        @Test
        void forgets(Cluster cluster) {
            cluster.effects("shipped").check();
        }

        @Test
        void remembers(Cluster cluster) {
            cluster.effects("accepted").add("a coat");
            cluster.effects("shipped").add("a coat");
            cluster.effects("shipped").check().atLeastOnce(cluster.effects("accepted"));
        }
    }
}
