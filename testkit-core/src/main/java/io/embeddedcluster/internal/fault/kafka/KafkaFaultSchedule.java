package io.embeddedcluster.internal.fault.kafka;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.fault.FaultSchedule;
import io.embeddedcluster.internal.engine.Disturbance;
import io.embeddedcluster.internal.engine.kafka.KafkaCapability;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.fault.ActiveFaults;
import io.embeddedcluster.internal.fault.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A schedule of faults. Threading: any thread but an event loop.
 *
 * @param kinds if {@code isInOrder}, the faults to inject one after another; else the kinds from which each fault is selected at random, or
 *     all kinds if the list is empty
 * @param isInOrder whether the schedule follows the order of the list, and ends with it
 * @param kept the numbers of the faults that are not left out; empty if the schedule leaves out no fault
 */
record KafkaFaultSchedule(
        Nemesis.Target target,
        ActiveFaults active,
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

    KafkaFaultSchedule {
        kinds = List.copyOf(kinds);
    }

    static KafkaFaultSchedule of(Nemesis.Target target, ActiveFaults active, long seed) {
        return new KafkaFaultSchedule(target, active, seed, List.of(), false, Optional.empty(), EVERY, DURING);
    }

    @Override
    public FaultSchedule with(FaultKind... more) {
        List<FaultKind> all = new ArrayList<>(kinds);
        all.addAll(List.of(more));
        return new KafkaFaultSchedule(target, active, seed, all, isInOrder, kept, every, during);
    }

    @Override
    public FaultSchedule inOrder(FaultKind... those) {
        return new KafkaFaultSchedule(target, active, seed, List.of(those), true, kept, every, during);
    }

    @Override
    public FaultSchedule only(int... numbers) {
        List<Integer> sorted = IntStream.of(numbers).sorted().distinct().boxed().toList();
        if (!sorted.isEmpty() && sorted.get(0) < 1) {
            throw new IllegalArgumentException("only: " + sorted.get(0) + " (expected: numbers from 1)");
        }
        return new KafkaFaultSchedule(target, active, seed, kinds, isInOrder, Optional.of(sorted), every, during);
    }

    @Override
    public FaultSchedule every(Duration time) {
        Durations.requirePositive("every", time);
        return new KafkaFaultSchedule(target, active, seed, kinds, isInOrder, kept, time, during);
    }

    @Override
    public FaultSchedule during(Duration time) {
        Durations.requirePositive("during", time);
        return new KafkaFaultSchedule(target, active, seed, kinds, isInOrder, kept, every, time);
    }

    @Override
    public Fault start() {
        KafkaEngine engine = target.engine();
        KafkaFaults.requireBrokers(engine);
        engine.requireOpen(KafkaCapability.METADATA, SCHEDULE);
        if (kinds.isEmpty() && !isInOrder && !Nemesis.supports(engine, FaultKind.values())) {
            return withSupportedKinds(engine).start();
        }
        kinds.forEach(kind ->
                Nemesis.needs(kind).forEach(capability -> engine.require(capability, kind + " in " + SCHEDULE)));
        RandomGenerator random = engine.random(seed, "schedule");
        Nemesis nemesis = new Nemesis(target, random, faults(random), kept);
        CompletableFuture<Fault> started = new CompletableFuture<>(); // a round may need the fault before it is added
        Runnable end = engine.repeat("schedule", every, () -> {
            if (!nemesis.turn()) {
                started.join().close();
            }
        });
        started.complete(active.add(toString(), Disturbance.of(nemesis::count, () -> {
            end.run();
            nemesis.end();
        })));
        return started.join();
    }

    /** If the engine supports no kind at all, the returned schedule does not start, and says why. */
    private FaultSchedule withSupportedKinds(KafkaEngine engine) {
        FaultKind[] supported = Stream.of(FaultKind.values())
                .filter(kind -> Nemesis.supports(engine, kind))
                .toArray(FaultKind[]::new);
        return supported.length == 0 ? killLeaders() : with(supported);
    }

    private Iterator<FaultKind> faults(RandomGenerator random) {
        if (isInOrder) {
            return kinds.iterator();
        }
        List<FaultKind> chosen = kinds.isEmpty() ? List.of(FaultKind.values()) : kinds;
        return Stream.generate(() -> chosen.get(random.nextInt(chosen.size()))).iterator();
    }

    @Override
    public void run() {
        if (during.compareTo(every) <= 0) {
            throw new IllegalArgumentException("during: " + during + " (expected: longer than every, " + every
                    + ", after which the first fault comes)");
        }
        try (Fault running = start()) {
            boolean unusedClosed = target.nodes().await("the schedule is over", during, () -> !running.isActive());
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
