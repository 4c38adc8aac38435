package io.embeddedcluster.internal.junit.chaos;

import io.embeddedcluster.fault.ApplicationFault;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.internal.fault.SeededSchedule;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The schedule of one run of a chaos test, as a value.
 *
 * @param kinds all kinds if both lists are empty
 * @param kept the numbers of the faults that are not left out; empty if the schedule leaves out no fault
 */
record ChaosSchedule(
        long seed,
        List<FaultKind> kinds,
        List<ApplicationFault> applicationFaults,
        Optional<List<Integer>> kept,
        long everyMillis) {

    private static final String NEXT_LINE = "\n        ";

    /** {@return this schedule for a world; the caller starts it} */
    SeededSchedule on(JoinedWorld world) {
        SeededSchedule all = SeededSchedule.forAll(world::members, seed)
                .with(kinds.toArray(FaultKind[]::new))
                .withApplicationFaults(applicationFaults.toArray(ApplicationFault[]::new))
                .every(Duration.ofMillis(everyMillis));
        return kept.map(numbers ->
                        all.only(numbers.stream().mapToInt(Integer::intValue).toArray()))
                .orElse(all);
    }

    ChaosSchedule shrunkTo(Candidate candidate) {
        return new ChaosSchedule(
                seed, kinds, applicationFaults, Optional.of(candidate.faults()), candidate.everyMillis());
    }

    /** {@return an expression that does the same as {@link #on}, if this variable has the cluster or the world} */
    String code(String variable) {
        StringBuilder code = new StringBuilder(variable + ".faults().schedule(" + seed + "L)");
        if (!kinds.isEmpty()) {
            code.append(
                    call("with", kinds.stream().map(kind -> "FaultKind." + kind).toList()));
        }
        if (!applicationFaults.isEmpty()) {
            code.append(call(
                    "withApplicationFaults",
                    applicationFaults.stream()
                            .map(kind -> "ApplicationFault." + kind)
                            .toList()));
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
