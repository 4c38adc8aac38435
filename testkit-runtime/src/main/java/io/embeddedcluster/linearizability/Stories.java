package io.embeddedcluster.linearizability;

import io.embeddedcluster.history.Outcome;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/** Explains the result of a search in a few lines. */
final class Stories {

    private static final int EARLIER_CALLS = 3;
    private static final int CONCURRENT_CALLS = 3;
    private static final int UNKNOWN_CALLS = 2;

    private Stories() {}

    static String violation(Search<?> search, List<Call> calls) {
        Call obstacle = search.obstacle();
        StringBuilder story = new StringBuilder("no order of the calls" + ofKey(obstacle) + " explains that "
                + words(obstacle) + ".\nState before it: " + search.stateBeforeObstacle()
                + "\nCalls around it, with the moments of their beginning and end:");
        for (Call call : around(search, calls)) {
            String moments = call.begin() + ".." + (call.hasReturned() ? String.valueOf(call.end()) : "?");
            story.append(String.format(
                    Locale.ROOT,
                    "\n%s %-12s %s, in thread %s",
                    call.begin() == obstacle.begin() ? ">" : " ",
                    moments,
                    words(call),
                    call.thread()));
        }
        return story.toString();
    }

    private static SortedSet<Call> around(Search<?> search, List<Call> calls) {
        Call obstacle = search.obstacle();
        SortedSet<Call> around = new TreeSet<>(Comparator.comparingInt(Call::begin));
        around.add(obstacle);
        Call update = search.updateBeforeObstacle();
        if (update != null) {
            around.add(update);
        }
        List<Call> begun = calls.stream()
                .filter(call -> call.begin() < obstacle.end() && call.begin() != obstacle.begin())
                .toList();
        around.addAll(last(EARLIER_CALLS, begun, call -> call.end() < obstacle.begin(), Call::end));
        around.addAll(last(
                CONCURRENT_CALLS, begun, call -> call.hasReturned() && call.end() > obstacle.begin(), Call::begin));
        around.addAll(last(UNKNOWN_CALLS, begun, call -> !call.hasReturned(), Call::begin));
        return around;
    }

    private static List<Call> last(int count, List<Call> calls, Predicate<Call> which, ToIntFunction<Call> moment) {
        return calls.stream()
                .filter(which)
                .sorted(Comparator.comparingInt(moment).reversed())
                .limit(count)
                .toList();
    }

    static String undecided(String limit, Search<?> search, List<Call> calls) {
        Call obstacle = search.obstacle();
        return "the search has reached " + limit + " for the calls" + ofKey(obstacle) + ". These are "
                + count(calls) + "\nIt came as far as moment " + obstacle.end() + ", when " + words(obstacle)
                + ".\nFewer calls, fewer threads and fewer unknown outcomes make the search easier.";
    }

    static String count(List<Call> calls) {
        long unknownCount =
                calls.stream().filter(call -> call.outcome() == Outcome.INFO).count();
        return calls.size() + (calls.size() == 1 ? " call, " : " calls, ") + unknownCount + " with an unknown outcome.";
    }

    private static String ofKey(Call call) {
        return call.key().equals(Call.NO_KEY) ? "" : " with key " + Values.show(call.key());
    }

    private static String words(Call call) {
        if (!call.hasReturned()) {
            return call.operation() + " has an unknown outcome";
        }
        return call.operation() + " returned" + (call.hasResult() ? " " + Values.show(call.result()) : "");
    }
}
