package io.embeddedcluster.internal.fault;

import io.embeddedcluster.internal.engine.DeadlineException;
import io.embeddedcluster.internal.engine.DurationText;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.world.Await;
import io.embeddedcluster.world.ClusterStateException;
import io.embeddedcluster.world.RunningCluster;
import io.embeddedcluster.world.World;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Waits for conditions of any system.
 *
 * @param state describes the nodes for the message of a timeout
 * @param rest waits for rest, with these waits and their timeout
 */
public record ConditionAwait(
        BooleanSupplier isClosed,
        BooleanSupplier hasRecovered,
        Supplier<String> state,
        BiConsumer<Await, Duration> rest,
        Duration timeout)
        implements Await {

    /** {@return the waits for one cluster} */
    public static Await of(RunningCluster cluster) {
        return of(List.of(ClusterParts.of(cluster)), cluster::describe, (same, timeout) -> {
            try (World world = World.of(cluster)) {
                world.await().atMost(timeout).isAtRest();
            }
        });
    }

    /** {@return the waits for the clusters of a world} */
    public static Await of(List<ClusterParts> clusters, Supplier<String> state, BiConsumer<Await, Duration> rest) {
        return new ConditionAwait(
                () -> clusters.stream().anyMatch(cluster -> cluster.engine().isClosed()),
                () -> clusters.stream().allMatch(cluster -> cluster.target().hasRecovered()),
                state,
                rest,
                clusters.stream()
                        .map(cluster -> cluster.engine().waitLimit())
                        .max(Duration::compareTo)
                        .orElse(Engine.WAIT_LIMIT));
    }

    @Override
    public Await atMost(Duration other) {
        Durations.requirePositive("timeout", other);
        return new ConditionAwait(isClosed, hasRecovered, state, rest, other);
    }

    @Override
    public void isRecovered() {
        until("all nodes have recovered", hasRecovered);
    }

    @Override
    public void isAtRest() {
        rest.accept(this, timeout);
    }

    @Override
    public void until(String what, BooleanSupplier condition) {
        boolean isTrue = Polling.await(what, timeout, () -> {
            if (isClosed.getAsBoolean()) {
                throw new ClusterStateException("waited until " + what + ", but the cluster was closed");
            }
            return condition.getAsBoolean();
        });
        if (!isTrue) {
            throw new ClusterStateException(
                    "waited " + DurationText.of(timeout) + " until " + what + ", in vain\n" + state.get(),
                    new DeadlineException());
        }
    }
}
