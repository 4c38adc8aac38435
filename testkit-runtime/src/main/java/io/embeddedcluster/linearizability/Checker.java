package io.embeddedcluster.linearizability;

import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.linearizability.LinearizabilityResult.Status;
import io.embeddedcluster.linearizability.Search.End;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Checks a history key by key. A history is linearizable if the calls with each key are. Threading: one thread. */
final class Checker {

    private final Function<List<Call>, Model<?>> models;
    private final Duration limit;
    private final long maxPathBytes;

    Checker(Function<List<Call>, Model<?>> models, Duration limit, long maxPathBytes) {
        this.models = models;
        this.limit = limit;
        this.maxPathBytes = maxPathBytes;
    }

    LinearizabilityResult check(Recorder.Snapshot history) {
        Deadline deadline = Deadline.after(limit);
        List<List<Call>> undecided = byKey(history.calls());
        String doubt = doubt(history);
        // At first each key gets only its share of the time, so that a hard key cannot hide the violation of another
        // key.
        for (boolean isLastTry : new boolean[] {false, true}) {
            List<List<Call>> keys = undecided;
            undecided = new ArrayList<>();
            for (int index = 0; index < keys.size(); index++) {
                List<Call> calls = keys.get(index);
                Search<?> search = new Search<>(models.apply(calls));
                End end = search.run(isLastTry ? deadline : deadline.firstPartOf(keys.size() - index), maxPathBytes);
                if (end == End.NO_ORDER) {
                    return new LinearizabilityResult(Status.INVALID, Stories.violation(search, calls));
                } else if (end == End.OUT_OF_MEMORY) {
                    doubt = Stories.undecided("its memory limit of " + (maxPathBytes >> 20) + " MiB", search, calls);
                } else if (end == End.OUT_OF_TIME && deadline.hasPassed()) {
                    String story = Stories.undecided("its time limit of " + limit.toMillis() + " ms", search, calls);
                    return new LinearizabilityResult(Status.UNKNOWN, story);
                } else if (end == End.OUT_OF_TIME) {
                    undecided.add(calls);
                }
            }
        }
        return doubt.isEmpty()
                ? new LinearizabilityResult(Status.VALID, "an order explains all " + Stories.count(history.calls()))
                : new LinearizabilityResult(Status.UNKNOWN, doubt);
    }

    private static List<List<Call>> byKey(List<Call> calls) {
        Map<Object, List<Call>> byKey = new LinkedHashMap<>();
        for (Call call : calls) {
            if (call.outcome() != Outcome.FAIL) {
                byKey.computeIfAbsent(call.key(), key -> new ArrayList<>()).add(call);
            }
        }
        return new ArrayList<>(byKey.values());
    }

    /** {@return why an order of these calls proves nothing; empty if it does} */
    private static String doubt(Recorder.Snapshot history) {
        if (!history.isComplete()) {
            return "the history has reached its memory limit. The first "
                    + history.calls().size() + " calls are linearizable, but later calls were not recorded.";
        }
        if (history.calls().stream().anyMatch(call -> call.hasReturned() && call.hasResult())) {
            return "";
        }
        return (history.calls().stream().anyMatch(Call::hasReturned)
                        ? "no call has returned a result, as a read does"
                        : "no call has succeeded")
                + ", so there is nothing to check. The history has "
                + Stories.count(history.calls());
    }
}
