package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.world.World;
import org.junit.jupiter.api.Test;
import org.junit.platform.testkit.engine.EngineExecutionResults;

/** {@code shipped.check();} looks like {@code cluster.check();}, but checks nothing. */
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
        void forgets(World world) {
            world.effects("shipped").check();
        }

        @Test
        void remembers(World world) {
            world.effects("accepted").add("a coat");
            world.effects("shipped").add("a coat");
            world.effects("shipped").check().atLeastOnce(world.effects("accepted"));
        }
    }
}
