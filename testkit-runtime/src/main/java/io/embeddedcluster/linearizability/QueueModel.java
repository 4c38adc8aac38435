package io.embeddedcluster.linearizability;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The model of a first-in-first-out queue. A list as its state would be too slow: the search would guess the order of each pair of
 * concurrent adds, and learn only much later that a guess was wrong.
 *
 * <p>So the search orders only the polls that have returned, and the order of the adds follows from it. A poll can take an element if its
 * add has begun, and if all elements whose adds ended before that beginning are gone. If such an element is still there, a poll with an
 * unknown outcome must have taken it. An add with an unknown outcome never ends, so its element is in the way of no other element.
 */
final class QueueModel implements Model<QueueModel.State> {

    /** The operation of each poll. */
    static final Object POLL = "poll()";

    private static final int SHOWN_ELEMENTS = 5;

    record Add(Object element) {

        @Override
        public String toString() {
            return Values.showCall("add", element);
        }
    }

    /**
     * The elements that are gone, as indexes of {@link #adds}.
     *
     * @param now the last poll took effect just after this moment
     * @param head the first element that is not gone
     * @param goneAhead the elements after the head that are gone, if their adds have returned
     * @param goneUnknown the other elements that are gone, counted from the first of them; states share it, so it never changes
     * @param lostCount the number of polls with an unknown outcome that have taken an element
     */
    record State(int now, int head, Set<Integer> goneAhead, BitSet goneUnknown, int lostCount) {

        State notBefore(int moment) {
            return new State(Math.max(now, moment), head, goneAhead, goneUnknown, lostCount);
        }
    }

    /** Sorted by their end, so the adds that have returned come first. */
    private final List<Call> adds = new ArrayList<>();

    private final int returnedAddCount;
    private final Map<Object, List<Integer>> addsByElement = new HashMap<>();
    private final List<Call> returnedPolls = new ArrayList<>();
    private final List<Call> unknownPolls = new ArrayList<>();

    QueueModel(List<Call> calls) {
        for (Call call : calls) {
            if (call.operation() instanceof Add) {
                adds.add(call);
            } else {
                (call.hasReturned() ? returnedPolls : unknownPolls).add(call);
            }
        }
        adds.sort(Comparator.comparingInt(Call::end));
        returnedAddCount = (int) adds.stream().filter(Call::hasReturned).count();
        for (int index = 0; index < adds.size(); index++) {
            addsByElement
                    .computeIfAbsent(element(index), element -> new ArrayList<>(1))
                    .add(index);
        }
    }

    private Object element(int index) {
        return ((Add) adds.get(index).operation()).element();
    }

    @Override
    public State initial() {
        return new State(0, 0, Set.of(), new BitSet(), 0);
    }

    @Override
    public List<Call> calls() {
        return returnedPolls;
    }

    @Override
    public List<State> after(State state, Call poll, int latest) {
        State begun = state.notBefore(poll.begin());
        if (Optional.empty().equals(poll.result())) {
            while (begun.now() < latest && headEndsBefore(begun, begun.now())) {
                begun = withHeadLost(begun);
            }
            return begun.now() < latest ? List.of(begun) : List.of();
        }
        List<State> states = new ArrayList<>(1);
        int earliestBegin = latest;
        for (int index : addsOfResult(poll)) {
            int begin = adds.get(index).begin();
            // Of equal elements, one whose add began later and also ended later is never the better choice.
            if (begin < earliestBegin && !isGone(state, index)) {
                earliestBegin = begin;
                State reached = begun.notBefore(begin);
                while (reached.now() < latest && headEndsBefore(reached, begin)) {
                    reached = withHeadLost(reached);
                }
                if (reached.now() < latest) {
                    states.add(without(reached, index));
                }
            }
        }
        return states;
    }

    private List<Integer> addsOfResult(Call poll) {
        return poll.result() instanceof Optional<?> result && result.isPresent()
                ? addsByElement.getOrDefault(result.get(), List.of())
                : List.of();
    }

    private boolean headEndsBefore(State state, int moment) {
        return state.head() < returnedAddCount && adds.get(state.head()).end() < moment;
    }

    /** Lets the next poll with an unknown outcome take the head. If there is no such poll, the state is never reached. */
    private State withHeadLost(State state) {
        if (state.lostCount() == unknownPolls.size()) {
            return state.notBefore(Call.NEVER);
        }
        int now = Math.max(state.now(), unknownPolls.get(state.lostCount()).begin());
        return without(
                new State(now, state.head(), state.goneAhead(), state.goneUnknown(), state.lostCount() + 1),
                state.head());
    }

    private boolean isGone(State state, int index) {
        return index >= returnedAddCount
                ? state.goneUnknown().get(index - returnedAddCount)
                : index < state.head() || state.goneAhead().contains(index);
    }

    private State without(State state, int index) {
        if (index >= returnedAddCount) {
            BitSet gone = (BitSet) state.goneUnknown().clone();
            gone.set(index - returnedAddCount);
            return new State(state.now(), state.head(), state.goneAhead(), gone, state.lostCount());
        }
        Set<Integer> gone = new HashSet<>(state.goneAhead());
        gone.add(index);
        int head = state.head();
        while (gone.remove(head)) {
            head++;
        }
        return new State(state.now(), head, Set.copyOf(gone), state.goneUnknown(), state.lostCount());
    }

    @Override
    public boolean isRead(Call call) {
        return false;
    }

    @Override
    public Object kind(Call call) {
        return call.operation();
    }

    @Override
    public String describe(State state, Call poll) {
        int now = Math.max(state.now(), poll.begin());
        List<String> elements = IntStream.range(state.head(), returnedAddCount)
                .filter(index -> adds.get(index).end() < now && !isGone(state, index))
                .limit(SHOWN_ELEMENTS + 1)
                .mapToObj(index -> Values.show(element(index)))
                .toList();
        String queue = elements.size() > SHOWN_ELEMENTS
                ? "[" + String.join(", ", elements.subList(0, SHOWN_ELEMENTS)) + ", ...]."
                : elements + ".";
        if (Optional.empty().equals(poll.result())) {
            return queue;
        }
        List<Integer> begun = addsOfResult(poll).stream()
                .filter(index -> adds.get(index).begin() < poll.end())
                .toList();
        if (begun.isEmpty()) {
            return queue + " No call has added this element.";
        }
        return begun.stream().allMatch(index -> isGone(state, index))
                ? queue + " Another poll has taken this element."
                : queue;
    }
}
