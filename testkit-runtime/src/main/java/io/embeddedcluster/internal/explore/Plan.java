package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.moment.MomentCounts.Moment;
import io.embeddedcluster.internal.moment.MomentCounts.Option;
import io.embeddedcluster.internal.moment.MomentNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Lists the cases of an exploration, the most promising first. */
final class Plan {

    /** Only faults up to this rank come in pairs. */
    private static final int LAST_RANK_OF_PAIRS = 2;

    /** How much a position adds to the rank of a fault. At a middle occurrence, the application has both finished work and open work. */
    private static final Map<String, Integer> RANK_OF_POSITION = Map.of("middle", 0, "last", 2, "first", 3);

    private static final int RANK_OF_READS = 3;

    private static final Comparator<Ranked> BY_RANK = Comparator.comparingInt(Ranked::rank);

    private record Ranked(int rank, Case planned) {}

    private Plan() {}

    /**
     * Refuses an instance that a kill or a pause would not cut off. Its clients would go on to take messages and to commit them, but its effects would stop.
     *
     * @throws PlanException if both runs without faults show such an instance
     */
    static void requireOwnAddresses(Baselines baselines) {
        List<String> findings = baselines.second().counts().wrongAddresses();
        if (!findings.isEmpty() && !baselines.first().counts().wrongAddresses().isEmpty()) {
            throw new PlanException(
                    String.join(", and ", findings)
                            + ", so a kill or a pause of the instance cannot stop this client (expected: clients that the instance creates"
                            + " with the addresses in instance.properties(), not with cluster.clientProperties() or other addresses of the cluster)");
        }
    }

    /** @throws PlanException if there is no case, or if a name in {@code except} leaves out nothing */
    static List<Case> of(List<Moment> moments, List<String> except) {
        List<Ranked> singles = moments.stream()
                .sorted(Comparator.comparing((Moment moment) -> !moment.name().startsWith(FaultType.EFFECT))
                        .thenComparingInt(
                                moment -> -Collections.max(moment.counts().values())))
                .flatMap(Plan::singles)
                .sorted(BY_RANK)
                .toList();
        List<Case> all = Stream.concat(varied(singles), moments.stream().flatMap(Plan::pairs))
                .toList();
        if (all.isEmpty()) {
            throw new PlanException(
                    "the test has no moment for a fault (expected: an application that sends requests to a cluster or a link while the test method runs)");
        }
        for (String name : except) {
            if (name.isBlank() || all.stream().noneMatch(planned -> isNamed(planned, name))) {
                throw new PlanException(
                        "except: \"" + name + "\" (expected: a part of the name of a fault, or of one of the moments "
                                + moments.stream().map(Moment::name).toList() + ")");
            }
        }
        return all.stream()
                .filter(planned -> except.stream().noneMatch(name -> isNamed(planned, name)))
                .toList();
    }

    /** Each earlier case with the same fault adds to the rank of a case. So a test with many moments still meets all kinds of faults. */
    private static Stream<Case> varied(List<Ranked> sorted) {
        Map<String, Integer> useCounts = new HashMap<>();
        List<Ranked> varied = new ArrayList<>();
        for (Ranked each : sorted) {
            varied.add(new Ranked(
                    each.rank() + useCounts.merge(each.planned().faults(), 1, Integer::sum), each.planned()));
        }
        return varied.stream().sorted(BY_RANK).map(Ranked::planned);
    }

    /** {@return one case for each fault that the exploration leaves out, because it would hit the input of the test} */
    static List<Case> spared(List<Moment> moments) {
        return moments.stream()
                .flatMap(moment -> moment.faultTypes().stream()
                        .filter(faultType -> isPlanned(faultType) && isSpared(moment, faultType))
                        .map(faultType ->
                                new Case("first", List.of(new ArmedFault.Aim(moment.name(), 1, faultType.name())))))
                .toList();
    }

    private static boolean isSpared(Moment moment, Option faultType) {
        return moment.isInput() && faultType.traits().contains(FaultType.Trait.SPARES_INPUT);
    }

    private static Stream<Option> allowed(Moment moment) {
        return moment.faultTypes().stream().filter(faultType -> isPlanned(faultType) && !isSpared(moment, faultType));
    }

    private static boolean isPlanned(Option faultType) {
        return !faultType.traits().contains(FaultType.Trait.ONLY_IN_DOUBT);
    }

    static boolean isNamed(Case planned, String name) {
        return planned.faults().contains(name) || MomentNames.contains(planned.moment(), name);
    }

    private static Stream<Ranked> singles(Moment moment) {
        return allowed(moment)
                .flatMap(faultType -> calls(moment, faultType).entrySet().stream()
                        .map(call -> new Ranked(
                                faultType.rank()
                                        + (moment.role() == RequestRole.READS ? RANK_OF_READS : 0)
                                        + rankOf(faultType, call.getKey(), call.getValue()),
                                new Case(
                                        call.getValue(),
                                        List.of(new ArmedFault.Aim(moment.name(), call.getKey(), faultType.name()))))));
    }

    private static int rankOf(Option faultType, int call, String position) {
        boolean isSwapped = faultType.traits().contains(FaultType.Trait.SUITS_FIRST_CALL);
        String ranked = isSwapped && call == 1 ? "middle" : isSwapped && position.equals("middle") ? "first" : position;
        return RANK_OF_POSITION.getOrDefault(ranked, 0);
    }

    /** {@return the position of each occurrence to try} */
    private static Map<Integer, String> calls(Moment moment, Option faultType) {
        List<Integer> all = targets(moment, faultType);
        Map<Integer, String> calls = new LinkedHashMap<>();
        if (!all.isEmpty()) {
            calls.put(middle(all), "middle");
            calls.putIfAbsent(all.get(all.size() - 1), "last");
            calls.putIfAbsent(all.get(0), "first");
        }
        return calls;
    }

    /** {@return the numbers of the calls that a fault may hit} The test and the application can share a moment. */
    private static List<Integer> targets(Moment moment, Option faultType) {
        return faultType.traits().contains(FaultType.Trait.SPARES_INPUT)
                ? moment.callsOfApplication(faultType.side())
                : moment.calls(faultType.side());
    }

    private static int middle(List<Integer> calls) {
        return calls.get((calls.size() - 1) / 2);
    }

    /** The second fault hits the next occurrence of the moment, which is the retry or the recovery. */
    private static Stream<Case> pairs(Moment moment) {
        List<Option> best = allowed(moment)
                .filter(faultType -> faultType.rank() <= LAST_RANK_OF_PAIRS
                        && moment.role() != RequestRole.READS
                        && !targets(moment, faultType).isEmpty())
                .toList();
        return best.stream().flatMap(first -> {
            int call = middle(targets(moment, first));
            return best.stream()
                    .filter(second -> second.side() == first.side())
                    .map(second -> new Case(
                            "middle",
                            List.of(
                                    new ArmedFault.Aim(moment.name(), call, first.name()),
                                    new ArmedFault.Aim(moment.name(), call + 1, second.name()))));
        });
    }
}
