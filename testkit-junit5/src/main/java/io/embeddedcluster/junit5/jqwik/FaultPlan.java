package io.embeddedcluster.junit5.jqwik;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.fault.FaultSchedule;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A sequence of faults, as a value. {@code toString} returns the code that injects the same faults in any test.
 *
 * <p>jqwik chooses up to 4 faults, but no faults of zones. If a property fails, jqwik removes faults from the plan as long as the property
 * still fails. If the reported plan is empty, the faults are not the cause.
 *
 * @param seed selects the nodes that the faults disturb
 * @param faults the faults in their order
 */
public record FaultPlan(long seed, List<FaultKind> faults) {

    /** Copies the list. */
    public FaultPlan {
        faults = List.copyOf(faults);
    }

    /** {@return a schedule of these faults for a cluster; the caller starts it, and it ends by itself} */
    public FaultSchedule on(Cluster cluster) {
        return cluster.faults().schedule(seed).inOrder(faults.toArray(FaultKind[]::new));
    }

    @Override
    public String toString() {
        return faults.stream()
                .map(FaultKind::name)
                .collect(Collectors.joining(", ", "faults.schedule(" + seed + "L).inOrder(", ")"));
    }
}
