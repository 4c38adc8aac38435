package io.embeddedcluster.linearizability;

import io.embeddedcluster.internal.config.Limit;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Looks for an order of the calls with one key that explains their results. This is the depth-first search of Wing and Gong ("Testing and
 * verifying concurrent objects", 1993), with the cache of states of Lowe ("Testing for linearizability", 2017).
 *
 * <p>Each call with an unknown outcome could double the work. So the search uses such a call only if the returned calls lead nowhere, and
 * only if it makes a difference for the next call.
 *
 * <p>Threading: one thread.
 */
final class Search<S> {

    /**
     * The memory that a check of linearizability may use to search for a valid order of the calls. If the search needs more, the check
     * gives the result "unknown".
     */
    @Limit("Checks")
    static final long MAX_PATH_BYTES = 256L << 20;

    enum End {
        ORDER_FOUND,
        NO_ORDER,
        OUT_OF_TIME,
        OUT_OF_MEMORY
    }

    private final Model<S> model;
    private final Call[] returned;
    private final UnknownCalls unknown;

    private final DeadEnds deadEnds = new DeadEnds();

    /** The first position at which the end of the first open call was latest. */
    private Position<S> furthest;

    Search(Model<S> model) {
        this.model = model;
        returned = model.calls().stream().filter(Call::hasReturned).toArray(Call[]::new);
        unknown = new UnknownCalls(model);
        furthest = withLaterCalls(null, null, model.initial(), new int[0]);
    }

    /** Searches once. */
    End run(Deadline deadline, long maxPathBytes) {
        Position<S> at = furthest;
        long pathBytes = at.bytes();
        while (at != null) {
            if (at.open.length == 0) {
                return End.ORDER_FOUND;
            }
            if (pathBytes > maxPathBytes) {
                return End.OUT_OF_MEMORY;
            }
            if (deadline.hasPassed()) {
                return End.OUT_OF_TIME;
            }
            if (firstOpen(at).end() > firstOpen(furthest).end()) {
                furthest = at;
            }
            Position<S> next = nextMove(at);
            if (next == null) {
                deadEnds.add(at);
                pathBytes -= at.bytes();
                at = at.previous;
            } else if (!deadEnds.contains(next)) {
                pathBytes += next.bytes();
                at = next;
            }
        }
        return End.NO_ORDER;
    }

    /** {@return the first call, by its end, for which the search has found no place; only if the search has found no order} */
    Call obstacle() {
        return firstOpen(furthest);
    }

    /** {@return the state before the {@link #obstacle}, in words} */
    String stateBeforeObstacle() {
        return model.describe(furthest.state, obstacle());
    }

    /** {@return the last call before the {@link #obstacle} that is not a read, or null} */
    @Nullable
    Call updateBeforeObstacle() {
        for (Position<S> at = furthest; at != null; at = at.previous) {
            if (at.last != null && !model.isRead(at.last)) {
                return at.last;
            }
        }
        return null;
    }

    private Call firstOpen(Position<S> at) {
        return returned[at.open[0]];
    }

    /** Returns the next position that can follow this one, or null if all were tried. */
    private @Nullable Position<S> nextMove(Position<S> at) {
        if (at.move == Position.NO_MORE_MOVES) {
            return null;
        }
        if (at.move == Position.BEFORE_FIRST_MOVE) {
            for (int move = 0; move < at.open.length; move++) {
                Call call = returned[at.open[move]];
                if (model.isRead(call) && !after(at, call).isEmpty()) {
                    at.move = Position.NO_MORE_MOVES; // a read that fits disturbs no call, so no other move is better
                    return afterReturned(at, move, at.state);
                }
            }
            at.move = 0;
        }
        for (; at.move < at.open.length; at.move++) {
            Call call = returned[at.open[at.move]];
            S state = model.isRead(call) ? null : nextState(at, call);
            if (state != null) {
                return afterReturned(at, at.move, state);
            }
        }
        List<Integer> usable = unknown.usable(at, firstOpen(at).end());
        for (; at.move < at.open.length + usable.size(); at.move++) {
            int index = usable.get(at.move - at.open.length);
            S state = nextState(at, unknown.get(index));
            if (state != null) {
                return afterUnknown(at, index, state);
            }
        }
        return null;
    }

    /** Returns the next state that the call can lead to, or null if all were tried. */
    private @Nullable S nextState(Position<S> at, Call call) {
        List<S> states = after(at, call);
        while (at.stateIndex < states.size()) {
            S state = states.get(at.stateIndex++);
            if (!wastesUnknownCall(at, call, state)) {
                return state;
            }
        }
        at.stateIndex = 0;
        return null;
    }

    private List<S> after(Position<S> at, Call call) {
        return model.after(at.state, call, firstOpen(at).end());
    }

    /** {@return whether this call or the last one has an unknown outcome, and the same state is reached without it} */
    private boolean wastesUnknownCall(Position<S> at, Call call, S state) {
        if (!call.hasReturned() && state.equals(at.state)) {
            return true;
        }
        return at.previous != null
                && at.last != null
                && !at.last.hasReturned()
                && after(at.previous, call).contains(state);
    }

    private Position<S> afterUnknown(Position<S> at, int index, S state) {
        BitSet used = (BitSet) at.used.clone();
        used.set(index);
        return new Position<>(at, unknown.get(index), state, at.open, at.laterIndex, used);
    }

    private Position<S> afterReturned(Position<S> at, int move, S state) {
        int[] open = Arrays.copyOf(at.open, at.open.length - 1);
        System.arraycopy(at.open, move + 1, open, move, open.length - move);
        return withLaterCalls(at, returned[at.open[move]], state, open);
    }

    /** Creates a position, and opens the calls that begin before the first open call ends. */
    private Position<S> withLaterCalls(@Nullable Position<S> previous, @Nullable Call last, S state, int[] stillOpen) {
        int[] open = stillOpen;
        int later = previous == null ? 0 : previous.laterIndex;
        for (; later < returned.length; later++) {
            if (open.length > 0 && returned[later].begin() > returned[open[0]].end()) {
                break;
            }
            open = Arrays.copyOf(open, open.length + 1);
            int place = open.length - 1;
            for (; place > 0 && returned[open[place - 1]].end() > returned[later].end(); place--) {
                open[place] = open[place - 1];
            }
            open[place] = later;
        }
        return new Position<>(previous, last, state, open, later, previous == null ? new BitSet() : previous.used);
    }
}
