package io.embeddedcluster.linearizability;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The updates with an unknown outcome, in groups of calls that can replace one another. A {@link Search} uses the calls of a group in the
 * order of their beginning, so the used calls of a group are its first ones.
 */
final class UnknownCalls {

    /** The calls from one index up to another, exclusive. */
    private record Group(int from, int to) {}

    private final List<Call> calls = new ArrayList<>();
    private final List<Group> forEachState = new ArrayList<>();
    private final Map<Object, List<Group>> byNeededState = new HashMap<>();

    UnknownCalls(Model<?> model) {
        Map<Object, List<Call>> byKind = new LinkedHashMap<>();
        for (Call call : model.calls()) {
            if (!call.hasReturned() && !model.isRead(call)) {
                byKind.computeIfAbsent(model.kind(call), kind -> new ArrayList<>())
                        .add(call);
            }
        }
        for (List<Call> ofKind : byKind.values()) {
            model.neededState(ofKind.get(0))
                    .map(state -> byNeededState.computeIfAbsent(state, any -> new ArrayList<>()))
                    .orElse(forEachState)
                    .add(new Group(calls.size(), calls.size() + ofKind.size()));
            calls.addAll(ofKind);
        }
    }

    Call get(int index) {
        return calls.get(index);
    }

    /** {@return the indexes of the calls that can take effect at a position, before a moment; at most one of each group} */
    List<Integer> usable(Position<?> at, int latest) {
        List<Integer> usable = new ArrayList<>();
        for (List<Group> groups : List.of(forEachState, byNeededState.getOrDefault(at.state, List.of()))) {
            for (Group group : groups) {
                int index = at.used.nextClearBit(group.from());
                if (index < group.to() && calls.get(index).begin() < latest) {
                    usable.add(index);
                }
            }
        }
        return usable;
    }
}
