package io.embeddedcluster.internal.fault;

import io.embeddedcluster.internal.engine.DeadlineException;
import io.embeddedcluster.internal.engine.DurationText;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.world.Await;
import io.embeddedcluster.world.ClusterStateException;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Waits for conditions of any system.
 *
 * @param state describes the nodes for the message of a timeout
 */
public record ConditionAwait(
        BooleanSupplier isClosed, BooleanSupplier hasRecovered, Supplier<String> state, Duration timeout)
        implements Await {

    /** {@return the waits for some clusters} */
    public static Await of(List<ClusterParts> clusters, Supplier<String> state) {
        return new ConditionAwait(
                () -> clusters.stream().anyMatch(cluster -> cluster.engine().isClosed()),
                () -> clusters.stream().allMatch(cluster -> cluster.target().hasRecovered()),
                state,
                clusters.stream()
                        .map(cluster -> cluster.engine().waitLimit())
                        .max(Duration::compareTo)
                        .orElse(Engine.WAIT_LIMIT));
    }

    @Override
    public Await atMost(Duration other) {
        Durations.requirePositive("timeout", other);
        return new ConditionAwait(isClosed, hasRecovered, state, other);
    }

    @Override
    public void isRecovered() {
        until("all nodes have recovered", hasRecovered);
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
