package io.embeddedcluster.junit5.internal.chaos;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.fault.FaultSchedule;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The schedule of one run of a chaos test, as a value.
 *
 * @param kinds all kinds if the list is empty
 * @param kept the numbers of the faults that are not left out; empty if the schedule leaves out no fault
 */
public record ChaosSchedule(long seed, List<FaultKind> kinds, Optional<List<Integer>> kept, long everyMillis) {

    private static final String NEXT_LINE = "\n        ";

    /** {@return this schedule for a cluster; the caller starts it} */
    public FaultSchedule on(Cluster cluster) {
        FaultSchedule all = cluster.faults()
                .schedule(seed)
                .with(kinds.toArray(FaultKind[]::new))
                .every(Duration.ofMillis(everyMillis));
        return kept.map(numbers ->
                        all.only(numbers.stream().mapToInt(Integer::intValue).toArray()))
                .orElse(all);
    }

    ChaosSchedule shrunkTo(Candidate candidate) {
        return new ChaosSchedule(seed, kinds, Optional.of(candidate.faults()), candidate.everyMillis());
    }

    /** {@return an expression that does the same as {@link #on}, if the variable {@code cluster} has the cluster} */
    String code() {
        StringBuilder code = new StringBuilder("cluster.faults().schedule(" + seed + "L)");
        if (!kinds.isEmpty()) {
            code.append(
                    call("with", kinds.stream().map(kind -> "FaultKind." + kind).toList()));
        }
        kept.ifPresent(numbers -> code.append(call("only", numbers)));
        return code + NEXT_LINE + ".every(Duration.ofMillis(" + everyMillis + "))";
    }

    private static String call(String method, List<?> arguments) {
        return arguments.stream()
                .map(String::valueOf)
                .collect(Collectors.joining(", ", NEXT_LINE + "." + method + "(", ")"));
    }
}
