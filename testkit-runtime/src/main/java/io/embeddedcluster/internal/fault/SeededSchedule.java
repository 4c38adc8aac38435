package io.embeddedcluster.internal.fault;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.fault.FaultSchedule;
import io.embeddedcluster.internal.engine.Disturbance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A schedule of faults. Threading: any thread but an event loop.
 *
 * @param targets the clusters that get the faults; a test can add more while the schedule runs
 * @param kinds if {@code isInOrder}, the faults to inject one after another; else the kinds from which each fault is selected at random, or
 *     all kinds if the list is empty
 * @param isInOrder whether the schedule follows the order of the list, and ends with it
 * @param kept the numbers of the faults that are not left out; empty if the schedule leaves out no fault
 */
public record SeededSchedule(
        Supplier<List<ChaosTarget>> targets,
        long seed,
        List<FaultKind> kinds,
        boolean isInOrder,
        Optional<List<Integer>> kept,
        Duration every,
        Duration during)
        implements FaultSchedule {

    private static final String SCHEDULE = "a schedule of faults";
    private static final Duration EVERY = Duration.ofMillis(500);
    private static final Duration DURING = Duration.ofSeconds(10);

    /** Copies the list. */
    public SeededSchedule {
        kinds = List.copyOf(kinds);
    }

    /**
     * Returns a schedule with the default times.
     *
     * @param targets not empty
     */
    public static FaultSchedule of(Supplier<List<ChaosTarget>> targets, long seed) {
        return new SeededSchedule(targets, seed, List.of(), false, Optional.empty(), EVERY, DURING);
    }

    @Override
    public FaultSchedule with(FaultKind... more) {
        List<FaultKind> all = new ArrayList<>(kinds);
        all.addAll(List.of(more));
        return new SeededSchedule(targets, seed, all, isInOrder, kept, every, during);
    }

    @Override
    public FaultSchedule inOrder(FaultKind... those) {
        return new SeededSchedule(targets, seed, List.of(those), true, kept, every, during);
    }

    @Override
    public FaultSchedule only(int... numbers) {
        List<Integer> sorted = IntStream.of(numbers).sorted().distinct().boxed().toList();
        if (!sorted.isEmpty() && sorted.get(0) < 1) {
            throw new IllegalArgumentException("only: " + sorted.get(0) + " (expected: numbers from 1)");
        }
        return new SeededSchedule(targets, seed, kinds, isInOrder, Optional.of(sorted), every, during);
    }

    @Override
    public FaultSchedule every(Duration time) {
        Durations.requirePositive("every", time);
        return new SeededSchedule(targets, seed, kinds, isInOrder, kept, time, during);
    }

    @Override
    public FaultSchedule during(Duration time) {
        Durations.requirePositive("during", time);
        return new SeededSchedule(targets, seed, kinds, isInOrder, kept, every, time);
    }

    @Override
    public Fault start() {
        List<ChaosTarget> first = targets.get();
        first.forEach(target -> target.engine.requireOpen());
        kinds.forEach(kind -> require(first, kind));
        if (kinds.isEmpty()
                && !isInOrder
                && Stream.of(FaultKind.values()).noneMatch(kind -> isSupported(first, kind))) {
            require(first, FaultKind.KILL_LEADER);
        }
        Nemesis nemesis = new Nemesis(targets, new Choices(targets, seed, kinds, isInOrder), kept);
        // A round may need the fault before it is added.
        CompletableFuture<Fault> listed = new CompletableFuture<>();
        Runnable stop = first.get(0).engine.repeat("schedule", every, () -> {
            if (!nemesis.turn()) {
                listed.join().close();
            }
        });
        listed.complete(first.get(0).active.add(toString(), Disturbance.of(nemesis::count, () -> {
            stop.run();
            nemesis.end();
        })));
        return listed.join();
    }

    private static boolean isSupported(List<ChaosTarget> targets, FaultKind kind) {
        return targets.stream().anyMatch(target -> target.supports(kind));
    }

    private static void require(List<ChaosTarget> targets, FaultKind kind) {
        if (!isSupported(targets, kind)) {
            ChaosTarget target = targets.stream()
                    .filter(each -> each.has(kind))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(kind + " in " + SCHEDULE
                            + " (expected: a kind that these servers have: "
                            + Stream.of(FaultKind.values())
                                    .filter(other -> isSupported(targets, other))
                                    .toList() + ")"));
            target.needs(kind).forEach(capability -> target.engine.require(capability, kind + " in " + SCHEDULE));
        }
    }

    @Override
    public void run() {
        if (during.compareTo(every) <= 0) {
            throw new IllegalArgumentException("during: " + during + " (expected: longer than every, " + every
                    + ", after which the first fault comes)");
        }
        try (Fault running = start()) {
            boolean unusedClosed =
                    targets.get().get(0).await("the schedule is over", during, () -> !running.isActive());
        }
    }

    @Override
    public String toString() {
        StringBuilder code = new StringBuilder("faults.schedule(" + seed + "L)");
        if (isInOrder || !kinds.isEmpty()) {
            code.append(isInOrder ? ".inOrder(" : ".with(")
                    .append(String.join(", ", kinds.stream().map(Enum::name).toList()))
                    .append(")");
        }
        kept.ifPresent(numbers ->
                code.append(numbers.stream().map(String::valueOf).collect(Collectors.joining(", ", ".only(", ")"))));
        return code + ".every(Duration.ofMillis(" + every.toMillis() + ")).during(Duration.ofMillis("
                + during.toMillis() + "))";
    }
}
