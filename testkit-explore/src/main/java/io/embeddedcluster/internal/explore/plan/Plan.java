package io.embeddedcluster.internal.explore.plan;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.explore.plan.Case.Position;
import io.embeddedcluster.internal.explore.plan.count.MomentCounts.Moment;
import io.embeddedcluster.internal.explore.plan.count.MomentCounts.Option;
import io.embeddedcluster.internal.explore.record.Usual;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.moment.ClientState;
import io.embeddedcluster.internal.moment.LateInput;
import io.embeddedcluster.internal.moment.LateRequest;
import io.embeddedcluster.internal.moment.MomentNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The cases that the runs without faults suggest, the most promising first.
 *
 * <p>A case aims at a poll by counting: it chooses the third poll, for example, because this poll has returned records without faults. If the test
 * sends its input while the consumer polls, the third poll can be empty in the next run. The fault then has another effect, and a failure can stay
 * unconfirmed.
 *
 * @param further the cases for the time that is left: the other calls of each moment, and the other faults of a start
 */
public record Plan(List<Case> cases, List<Case> further) {

    /** Only faults up to this rank come in pairs. */
    private static final int LAST_RANK_OF_PAIRS = 2;

    /** How much a position adds to the rank of a fault. At a middle occurrence, the application has both finished work and open work. */
    private static final Map<Position, Integer> RANK_OF_POSITION =
            Map.of(Position.MIDDLE, 0, Position.LAST, 2, Position.FIRST, 3);

    private static final int RANK_OF_READS = 3;
    private static final int RANK_OF_USUAL_CALL = 9;

    /**
     * The number of occurrences of one request, such as {@code INSERT into shipments}, at which an exploration tries a
     * fault if time is left. The exploration begins with the first, middle and last occurrence. A fault that lasts for
     * minutes is tried only at these three. Next come the occurrences after which the client has acted unusually.
     * Occurrences beyond the limit get no fault.
     */
    @Limit("Explorations")
    private static final int MOST_CALLS = 30;

    private static final Comparator<Ranked> BY_RANK = Comparator.comparingInt(Ranked::rank);

    private record Ranked(int rank, Case planned, boolean isFurther) {}

    private static void requireFewSteps(long stepCount) {
        if (stepCount > Usual.MOST_STEPS) {
            throw PlanException.toMend("the test has " + stepCount + " requests and effects (expected: at most "
                    + Usual.MOST_STEPS + "; a test with some dozen messages meets the same faults)");
        }
    }

    /**
     * Refuses an instance that a kill or a pause would not cut off. Its clients would go on to take messages and to commit them, but its effects would stop.
     *
     * @throws PlanException if both runs without faults show such an instance
     */
    private static void requireOwnAddresses(Baselines baselines) {
        List<String> findings = baselines.second().counts().wrongAddresses();
        if (!findings.isEmpty() && !baselines.first().counts().wrongAddresses().isEmpty()) {
            throw PlanException.toMend(
                    String.join(", and ", findings)
                            + ", so a kill or a pause of the instance cannot stop this client (expected: clients that the instance creates"
                            + " with the addresses in instance.properties(), not with cluster.clientProperties() or other addresses of the cluster)");
        }
    }

    /**
     * Plans the cases.
     *
     * @param exceptAnywhere further names that the user leaves out, and that the test need not have
     * @throws PlanException if there is no case, or if a name in {@code except} fits no fault and no moment of the test
     */
    public static Plan of(Baselines baselines, List<String> except, List<String> exceptAnywhere, Timing timing) {
        requireFewSteps(baselines.first().counts().stepCount());
        requireOwnAddresses(baselines);
        List<Moment> moments = baselines.moments();
        boolean startsEarly = timing.plannedInSetUp(baselines.momentsOfSetUp()).stream()
                .anyMatch(moment -> !moment.name().equals(FaultType.START));
        if (!startsEarly
                && moments.stream()
                        .filter(moment -> moment.role().isWork())
                        .flatMap(Plan::singles)
                        .findAny()
                        .isEmpty()) {
            throw PlanException.nothingToDisturb();
        }
        Plan whole = of(moments, baselines.momentsOfSetUp());
        List<Case> known = Stream.concat(whole.all(), spared(moments).stream()).toList();
        for (String name : except) {
            // States of clients, early starts, late input and the end of the last step come only in some explorations
            // of a test.
            boolean isOptional = ClientState.anyHasInName(name)
                    || FaultType.START.contains(name)
                    || LateInput.hasInName(name)
                    || baselines.both().anyMatch(run -> run.counts().mentions(name));
            if (name.isBlank() || (!isOptional && known.stream().noneMatch(planned -> isNamed(planned, name)))) {
                throw PlanException.toMend("except: \"" + name
                        + "\" (expected: a part of the name of a fault that this test allows, or of one of the moments "
                        + moments.stream().map(Moment::name).toList() + ")");
            }
        }
        boolean hasOneClient = baselines.both().allMatch(Baseline::hasOneClient);
        List<String> leftOut =
                Stream.concat(except.stream(), exceptAnywhere.stream()).toList();
        return of(
                        DistinctMoments.of(timing.planned(moments), leftOut),
                        DistinctMoments.of(timing.plannedInSetUp(baselines.momentsOfSetUp()), leftOut))
                .postpone(planned -> hasOneClient && planned.faults().equals(LateRequest.NAME));
    }

    /** No client can overtake the only client. But a pool can open a second connection while a request is late, so such a case only comes last. */
    private Plan postpone(Predicate<Case> cannotAct) {
        return new Plan(
                only(cannotAct.negate()).cases(),
                Stream.concat(further.stream(), cases.stream().filter(cannotAct))
                        .toList());
    }

    private static Plan of(List<Moment> moments, List<Moment> ofSetUp) {
        Stream<Ranked> inTest = moments.stream()
                .filter(moment ->
                        ofSetUp.stream().noneMatch(early -> early.name().equals(moment.name())))
                .sorted(Comparator.comparing((Moment moment) -> !moment.api().equals(FaultType.EFFECT))
                        .thenComparingInt(moment -> moment.role().isWork()
                                ? -Collections.max(moment.counts().values())
                                : 0))
                .flatMap(Plan::singles);
        Stream<Ranked> inSetUp = ofSetUp.stream()
                .flatMap(Plan::singles)
                .map(each -> new Ranked(each.rank(), each.planned().inSetUp(), each.isFurther()));
        List<Ranked> singles = Stream.concat(inTest, inSetUp).sorted(BY_RANK).toList();
        return new Plan(
                Stream.concat(
                                varied(singles.stream()
                                        .filter(each -> !each.isFurther())
                                        .toList()),
                                moments.stream().flatMap(Plan::pairs))
                        .toList(),
                varied(singles.stream().filter(Ranked::isFurther).toList()).toList());
    }

    /** {@return the cases, and then the further cases} */
    public Stream<Case> all() {
        return Stream.concat(cases.stream(), further.stream());
    }

    /** {@return this plan with only some cases} */
    public Plan only(Predicate<Case> some) {
        return new Plan(
                cases.stream().filter(some).toList(),
                further.stream().filter(some).toList());
    }

    /** Each earlier case with the same fault adds to the rank of a case. So a test with many moments still meets all kinds of faults. */
    private static Stream<Case> varied(List<Ranked> sorted) {
        Map<String, Integer> useCounts = new HashMap<>();
        List<Ranked> varied = new ArrayList<>();
        for (Ranked each : sorted) {
            varied.add(new Ranked(
                    each.rank() + useCounts.merge(each.planned().faults(), 1, Integer::sum),
                    each.planned(),
                    each.isFurther()));
        }
        return varied.stream().sorted(BY_RANK).map(Ranked::planned);
    }

    /** {@return one case for each fault that the exploration leaves out, because it may hit the input of the test} */
    public static List<Case> spared(Baselines baselines, Timing timing) {
        return spared(DistinctMoments.of(timing.planned(baselines.moments()), List.of()));
    }

    private static List<Case> spared(List<Moment> moments) {
        return moments.stream()
                .flatMap(moment -> moment.faultTypes().stream()
                        .filter(faultType -> isSpared(moment, faultType))
                        .map(faultType -> new Case(
                                Position.FIRST, List.of(new ArmedFault.Aim(moment.name(), 1, faultType.name())))))
                .toList();
    }

    private static boolean isSpared(Moment moment, Option faultType) {
        return moment.isInput() && faultType.traits().contains(FaultType.Trait.SPARES_INPUT);
    }

    private static Stream<Option> allowed(Moment moment) {
        return moment.faultTypes().stream().filter(faultType -> !isSpared(moment, faultType));
    }

    /** {@return whether a fault or a moment of a case has this text in its name} */
    public static boolean isNamed(Case planned, String name) {
        return planned.faults().contains(name)
                || planned.aims().stream().anyMatch(aim -> MomentNames.contains(aim.moment(), name));
    }

    private static Stream<Ranked> singles(Moment moment) {
        return allowed(moment)
                .flatMap(faultType -> calls(moment, faultType).entrySet().stream()
                        .map(call -> single(moment, faultType, call.getKey(), call.getValue())));
    }

    private static Ranked single(Moment moment, Option faultType, int call, Position position) {
        int rank = faultType.rank()
                + (isPlainRead(moment, faultType) || moment.role() == RequestRole.BETWEEN_CALLS ? RANK_OF_READS : 0)
                + (position == Position.OTHER && !moment.unusualCalls().contains(call) ? RANK_OF_USUAL_CALL : 0)
                + rankOf(faultType, call, position);
        return new Ranked(
                rank,
                new Case(position, List.of(new ArmedFault.Aim(moment.name(), call, faultType.name()))),
                isFurther(moment, faultType, position));
    }

    /** A long fault costs as much as ten other faults, and a start has many requests that differ little. */
    private static boolean isFurther(Moment moment, Option faultType, Position position) {
        if (moment.role() == RequestRole.STARTS) {
            return !faultType.name().equals("outage") && !moment.api().equals(FaultType.START);
        }
        if (faultType.lastsLong() && !suitsColdCache(faultType)) {
            return position != Position.MIDDLE || moment.role() == RequestRole.READS;
        }
        return position == Position.OTHER;
    }

    private static boolean isPlainRead(Moment moment, Option faultType) {
        return moment.role() == RequestRole.READS && !suitsColdCache(faultType);
    }

    private static boolean suitsColdCache(Option faultType) {
        return faultType.traits().contains(FaultType.Trait.SUITS_COLD_CACHE);
    }

    private static int rankOf(Option faultType, int call, Position position) {
        boolean isSwapped = faultType.traits().contains(FaultType.Trait.SUITS_FIRST_CALL);
        Position ranked = isSwapped && call == 1
                ? Position.MIDDLE
                : isSwapped && position == Position.MIDDLE ? Position.FIRST : position;
        return RANK_OF_POSITION.getOrDefault(ranked, 0);
    }

    // Reference faults-by-name#moments: If a moment occurs several times in a run, an exploration first tries a fault
    // at the first, the middle and the last occurrence. Further occurrences follow if time is left. To choose the
    // middle and the last occurrence, the exploration skips requests that find nothing, such as an empty poll.
    /** {@return the position of each occurrence to try} */
    private static Map<Integer, Position> calls(Moment moment, Option faultType) {
        List<Integer> all = targets(moment, faultType);
        Map<Integer, Position> calls = new LinkedHashMap<>();
        if (!all.isEmpty() && moment.role() == RequestRole.STARTS) {
            calls.put(1, Position.FIRST);
        } else if (!all.isEmpty()) {
            List<Integer> working = working(moment, faultType);
            calls.put(middle(working), Position.MIDDLE);
            calls.putIfAbsent(working.getLast(), Position.LAST);
            calls.putIfAbsent(all.get(0), Position.FIRST);
            all.stream()
                    .sorted(Comparator.comparing(call -> !moment.unusualCalls().contains(call)))
                    .limit(faultType.lastsLong() ? 0 : MOST_CALLS)
                    .forEach(call -> calls.putIfAbsent(call, Position.OTHER));
        }
        return calls;
    }

    /** {@return the numbers of the calls that a fault may hit} The test and the application can share a moment. */
    private static List<Integer> targets(Moment moment, Option faultType) {
        return faultType.traits().contains(FaultType.Trait.SPARES_INPUT)
                ? moment.callsOfApplication(faultType.side())
                : moment.calls(faultType.side());
    }

    /** {@return the targets that change or find data; all targets if none does} An empty answer is no call of the side {@code AFTER}. */
    private static List<Integer> working(Moment moment, Option faultType) {
        List<Integer> all = targets(moment, faultType);
        List<Integer> working = all.stream()
                .filter(call -> faultType.side() == FaultType.Side.AFTER
                        || !moment.idleCalls().contains(call))
                .toList();
        return working.isEmpty() ? all : working;
    }

    private static int middle(List<Integer> calls) {
        return calls.get((calls.size() - 1) / 2);
    }

    // Reference faults-by-name#moments: An exploration sometimes combines two faults in one run. For example, the
    // first fault hits a write, and the second fault hits the retry of this write.
    /** The second fault hits the next occurrence of the moment, which is the retry or the recovery. */
    private static Stream<Case> pairs(Moment moment) {
        List<Option> best = allowed(moment)
                .filter(faultType -> faultType.rank() <= LAST_RANK_OF_PAIRS
                        && moment.role() != RequestRole.READS
                        && moment.role().isWork()
                        && !targets(moment, faultType).isEmpty())
                .toList();
        return best.stream().flatMap(first -> {
            int call = middle(working(moment, first));
            return best.stream()
                    .filter(second -> second.side() == first.side())
                    .map(second -> new Case(
                            Position.MIDDLE,
                            List.of(
                                    new ArmedFault.Aim(moment.name(), call, first.name()),
                                    new ArmedFault.Aim(moment.name(), call + 1, second.name()))));
        });
    }
}
