package io.embeddedcluster.internal.fault;

import io.embeddedcluster.fault.ApplicationFault;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.fault.FaultSchedule;
import io.embeddedcluster.internal.engine.DurationText;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.InjectedFault;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.journal.FaultStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A schedule of faults. Threading: any thread but an event loop.
 *
 * @param targets the clusters that get the faults; a test can add more while the schedule runs
 * @param kinds if {@code isInOrder}, the faults to inject one after another; else the kinds from which each fault is selected at random, or
 *     all kinds if both lists are empty
 * @param applicationFaults follow the {@code kinds}
 * @param isInOrder whether the schedule follows the order of the list, and ends with it
 * @param kept the numbers of the faults that are not left out; empty if the schedule leaves out no fault
 * @param patience how long a fault for the application waits for its subject
 */
public record SeededSchedule(
        Targets targets,
        long seed,
        List<FaultKind> kinds,
        List<ApplicationFault> applicationFaults,
        boolean isInOrder,
        Optional<List<Integer>> kept,
        Duration every,
        Duration during,
        Duration patience)
        implements FaultSchedule {

    private static final String SCHEDULE = "a schedule of faults";
    private static final Duration EVERY = Duration.ofMillis(500);
    private static final Duration DURING = Duration.ofSeconds(10);

    /** Copies the lists. */
    public SeededSchedule {
        kinds = List.copyOf(kinds);
        applicationFaults = List.copyOf(applicationFaults);
    }

    /**
     * Returns a schedule with the default times.
     *
     * @param targets not empty
     */
    public static SeededSchedule of(Supplier<List<ChaosTarget>> targets, long seed) {
        return withDefaults(targets::get, seed);
    }

    private static SeededSchedule withDefaults(Targets targets, long seed) {
        return new SeededSchedule(
                targets, seed, List.of(), List.of(), false, Optional.empty(), EVERY, DURING, Engine.WAIT_LIMIT);
    }

    /** As {@link #of}, for a test that must start the schedule. */
    public static SeededSchedule ofTest(Supplier<List<ChaosTarget>> targets, long seed) {
        ActiveFaults chain = targets.get().get(0).active.beginChain("the schedule with the seed " + seed, "start()");
        return withDefaults(new TargetsOfChain(targets, chain), seed);
    }

    /** {@return a schedule with the default times for the members of a world} */
    public static SeededSchedule forAll(Supplier<List<ClusterParts>> members, long seed) {
        return of(() -> members.get().stream().map(ClusterParts::target).toList(), seed);
    }

    @Override
    public SeededSchedule with(FaultKind... more) {
        targets.demandStart();
        List<FaultKind> all = new ArrayList<>(kinds);
        all.addAll(List.of(more));
        return new SeededSchedule(targets, seed, all, applicationFaults, isInOrder, kept, every, during, patience);
    }

    @Override
    public SeededSchedule withApplicationFaults(ApplicationFault... more) {
        targets.demandStart();
        List<ApplicationFault> all = new ArrayList<>(applicationFaults);
        all.addAll(List.of(more));
        return new SeededSchedule(targets, seed, kinds, all, isInOrder, kept, every, during, patience);
    }

    /** {@return this schedule with another limit for the wait for a subject} */
    public SeededSchedule withPatience(Duration time) {
        return new SeededSchedule(targets, seed, kinds, applicationFaults, isInOrder, kept, every, during, time);
    }

    @Override
    public SeededSchedule inOrder(FaultKind... those) {
        targets.demandStart();
        return new SeededSchedule(targets, seed, List.of(those), List.of(), true, kept, every, during, patience);
    }

    @Override
    public SeededSchedule only(int... numbers) {
        List<Integer> sorted = IntStream.of(numbers).sorted().distinct().boxed().toList();
        if (!sorted.isEmpty() && sorted.get(0) < 1) {
            throw new IllegalArgumentException("only: " + sorted.get(0) + " (expected: numbers from 1)");
        }
        return new SeededSchedule(
                targets, seed, kinds, applicationFaults, isInOrder, Optional.of(sorted), every, during, patience);
    }

    @Override
    public SeededSchedule every(Duration time) {
        Durations.requirePositive("every", time);
        return new SeededSchedule(targets, seed, kinds, applicationFaults, isInOrder, kept, time, during, patience);
    }

    @Override
    public SeededSchedule during(Duration time) {
        Durations.requirePositive("during", time);
        return new SeededSchedule(targets, seed, kinds, applicationFaults, isInOrder, kept, every, time, patience);
    }

    @Override
    public Fault start() {
        return begin().fault();
    }

    /** As {@link #start}, for a caller that ends the schedule itself and must not cut a fault short. */
    public Running begin() {
        List<ChaosTarget> first = targets.get();
        first.forEach(target -> target.engine.requireOpen());
        Nemesis nemesis =
                new Nemesis(targets, new Choices(targets, seed, requireKinds(first), isInOrder), kept, patience);
        // The first round waits until the schedule is listed, so that the schedule is older than its faults.
        CompletableFuture<Fault> listed = new CompletableFuture<>();
        Runnable stop = first.get(0).engine.repeat("schedule", every, () -> {
            Fault schedule = listed.join();
            if (!UnfiredFaults.ignoring(nemesis::turn)) {
                schedule.close();
            }
        });
        listed.complete(UnfiredFaults.ignoring(
                () -> first.get(0).active.add(toString(), FaultStep.Effect.PLAN, new Turns(nemesis, stop))));
        return new Running(listed.join(), nemesis::mustLast);
    }

    /** {@return the kinds that the seed selects from} */
    private List<ScheduledKind> requireKinds(List<ChaosTarget> first) {
        List<ScheduledKind> chosen = new ArrayList<>(ScheduledKind.OfServers.of(kinds));
        chosen.addAll(ScheduledKind.OfApplication.of(applicationFaults));
        chosen.forEach(kind -> require(first, kind));
        if (isInOrder || !chosen.isEmpty()) {
            return chosen;
        }
        List<ScheduledKind> all = ScheduledKind.OfServers.of(List.of(FaultKind.values()));
        if (all.stream().noneMatch(kind -> isSupported(first, kind))) {
            require(first, all.get(0));
        }
        return all;
    }

    private static boolean isSupported(List<ChaosTarget> targets, ScheduledKind kind) {
        return targets.stream().anyMatch(kind::isSupportedBy);
    }

    private static void require(List<ChaosTarget> targets, ScheduledKind kind) {
        if (!isSupported(targets, kind)) {
            for (ChaosTarget target : targets) {
                kind.needs(target).forEach(capability -> target.engine.require(capability, kind + " in " + SCHEDULE));
            }
            if (kind instanceof ScheduledKind.OfServers(FaultKind ofServers)
                    && targets.stream().allMatch(target -> target.lacksZonesFor(ofServers))) {
                throw new IllegalArgumentException(kind + " in " + SCHEDULE
                        + " (expected: a Kafka cluster whose nodes lie in at least two zones, as with zones = 3)");
            }
            throw new IllegalArgumentException(kind + " in " + SCHEDULE + " (expected: a kind that these servers have: "
                    + kind.siblings().stream()
                            .filter(other -> isSupported(targets, other))
                            .toList() + ")");
        }
    }

    @Override
    public void run() {
        if (during.compareTo(every) <= 0) {
            throw new IllegalArgumentException("during: " + DurationText.of(during) + " (expected: longer than every, "
                    + DurationText.of(every) + ", after which the first fault comes)");
        }
        try (Fault running = start()) {
            boolean unusedClosed = Polling.await("the schedule is over", during, () -> !running.isActive());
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
        if (!applicationFaults.isEmpty()) {
            code.append(applicationFaults.stream()
                    .map(Enum::name)
                    .collect(Collectors.joining(", ", ".withApplicationFaults(", ")")));
        }
        kept.ifPresent(numbers ->
                code.append(numbers.stream().map(String::valueOf).collect(Collectors.joining(", ", ".only(", ")"))));
        return code + ".every(Duration.ofMillis(" + every.toMillis() + ")).during(Duration.ofMillis("
                + during.toMillis() + "))";
    }

    /**
     * A schedule that has started.
     *
     * @param fault the schedule as one fault
     * @param mustLast whether the present fault must go on, so that the application notices it
     */
    public record Running(Fault fault, BooleanSupplier mustLast) {}

    /** The clusters that get the faults. Only the start of a schedule asks for them. */
    public interface Targets extends Supplier<List<ChaosTarget>> {

        /** Notes that the caller has chosen kinds of faults, and so must start the schedule. */
        default void demandStart() {}
    }

    private record TargetsOfChain(Supplier<List<ChaosTarget>> targets, ActiveFaults chain) implements Targets {

        @Override
        public List<ChaosTarget> get() {
            chain.endChain();
            return targets.get();
        }

        @Override
        public void demandStart() {
            chain.demandLastCall();
        }
    }

    /** The repeated turns of a nemesis. */
    private record Turns(Nemesis nemesis, Runnable stop) implements InjectedFault {

        @Override
        public long timesFired() {
            return nemesis.count();
        }

        @Override
        public boolean hasGivenUp() {
            return nemesis.hasGivenUp();
        }

        @Override
        public void end() {
            nemesis.stopWaiting();
            stop.run();
            nemesis.end();
        }
    }
}
