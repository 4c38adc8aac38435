package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.embeddedcluster.support.OtherJvm;
import io.embeddedcluster.support.Promises;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A history that does not fit into the heap gives no result, and takes no JVM down. */
@Tag("comparison")
class LargeHistoryTest {

    @Test
    void tenMillionEffectsInHalfAGigabyteAreAnIncompleteHistory() throws Exception {
        assertThat(OtherJvm.run(Program.class, "-Xmx512m"))
                .containsSubsequence(
                        "small: the check has compared nothing",
                        "large: ",
                        "the check must compare at least",
                        "a larger -Xmx",
                        "[incomplete-history",
                        "cleared: true");
    }

    /** Checks a history before, while and after it is too large. */
    static final class Program {

        private Program() {}

        public static void main(String[] arguments) {
            try (Cluster cluster =
                            Cluster.builder().topic("orders", 1).history(true).start();
                    World world = World.of(cluster)) {
                Effects<String> shipped = world.effects("shipped");
                System.out.println("small: "
                        + catchThrowable(() -> shipped.check().atLeastOnce("orders"))
                                .getMessage());
                IntStream.range(0, 10_000_000).forEach(i -> shipped.add("order-" + i));
                System.out.println("large: "
                        + catchThrowable(() -> shipped.check().atLeastOnce("orders"))
                                .getMessage());
                System.out.println(cluster.history().findings());
                cluster.history().clear();
                System.out.println(
                        "cleared: " + Promises.checkEvenIfIdle(cluster).isValid());
            }
        }
    }
}
