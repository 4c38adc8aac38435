package io.embeddedcluster.internal.explore.plan.count;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.explore.record.OwnCalls;
import io.embeddedcluster.internal.moment.Occurrence;
import io.embeddedcluster.internal.moment.SeenCall;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The occurrences of one moment in one run. Threading: under the lock of its {@link MomentCounter}. */
final class MomentTally {

    private static final int MOST_STACKS = 20;

    /**
     * @param number among all occurrences of the run
     * @param ofTest the occurrence as plain data, if it may be a call of the test
     */
    record Call(Occurrence occurrence, long number, Optional<SeenCall> ofTest) {}

    private final Occurrence first;
    private final Map<String, MomentTally> withNumbers = new LinkedHashMap<>();
    private final Map<String, MomentTally> byMethod = new LinkedHashMap<>();
    private final Set<List<String>> stacks = new LinkedHashSet<>();
    private final Map<FaultType.Side, Integer> counts = new EnumMap<>(FaultType.Side.class);

    /** By the number of the call. */
    private final Map<FaultType.Side, Map<Integer, SeenCall>> maybeOfTest = new EnumMap<>(FaultType.Side.class);

    /** The calls on the side {@code BEFORE}. */
    private final List<Occurrence> requests = new ArrayList<>();

    private long fingerprint;

    MomentTally(Occurrence first) {
        this.first = first;
    }

    Occurrence first() {
        return first;
    }

    /** {@return the moments whose subjects differ only in their numbers} The counter fills this map. */
    Map<String, MomentTally> withNumbers() {
        return withNumbers;
    }

    /** {@return the calls of each method on the stacks} */
    Map<String, MomentTally> byMethod() {
        return byMethod;
    }

    /** {@return the {@link Occurrence#methods} of the calls} */
    List<List<String>> stacks() {
        return List.copyOf(stacks);
    }

    int mostCalls() {
        return Collections.max(counts.values());
    }

    void add(Call call) {
        count(call);
        List<String> methods = call.occurrence().methods();
        if (stacks.size() < MOST_STACKS || stacks.contains(methods)) {
            stacks.add(methods);
            methods.forEach(method -> byMethod.computeIfAbsent(method, _ -> new MomentTally(call.occurrence()))
                    .count(call));
        } else {
            stacks.add(List.of());
        }
    }

    private void count(Call call) {
        FaultType.Side side = call.occurrence().side();
        int number = counts.merge(side, 1, Integer::sum);
        if (side == FaultType.Side.BEFORE) {
            requests.add(call.occurrence());
        }
        fingerprint = MomentCounts.Moment.mix(fingerprint, call.number());
        call.ofTest()
                .ifPresent(seen ->
                        maybeOfTest.computeIfAbsent(side, _ -> new HashMap<>()).put(number, seen));
    }

    /** @param idle the requests of the run that were in vain, by their identity */
    MomentCounts.Moment moment(
            String name,
            List<MomentCounts.Option> options,
            OwnCalls own,
            Set<Integer> unusualCalls,
            Set<Occurrence> idle) {
        Map<FaultType.Side, Set<Integer>> inputCalls = new EnumMap<>(FaultType.Side.class);
        maybeOfTest.forEach((side, all) -> inputCalls.put(
                side,
                all.entrySet().stream()
                        .filter(call -> own.have(call.getValue()))
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toSet())));
        return new MomentCounts.Moment(
                name,
                first.request().api(),
                first.role(),
                new EnumMap<>(counts),
                options,
                inputCalls,
                unusualCalls,
                IntStream.rangeClosed(1, requests.size())
                        .filter(call -> idle.contains(requests.get(call - 1)))
                        .boxed()
                        .collect(Collectors.toSet()),
                fingerprint);
    }
}
