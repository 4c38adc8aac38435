package io.embeddedcluster.linearizability;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** A place in a {@link Search}: some calls have their order, and lead to a state. The position also knows which move to try next. */
final class Position<S> {

    static final int BEFORE_FIRST_MOVE = -1;
    static final int NO_MORE_MOVES = -2;

    /** An estimate for a position with a small state, without its arrays. */
    private static final int BYTES = 96;

    final @Nullable Position<S> previous;

    /** The call that leads from the previous position to this one. */
    final @Nullable Call last;

    final S state;

    /**
     * The returned calls that can come next, as indexes, sorted by their end. They all begin before the first of them ends. All other
     * returned calls that begin before this moment have their order.
     */
    final int[] open;

    /** The index of the first returned call that begins after that moment. */
    final int laterIndex;

    /** The calls with an unknown outcome that have taken effect. Positions share this set, so it never changes. */
    final BitSet used;

    /** The next call to try: first the open calls, then the calls with an unknown outcome. */
    int move = BEFORE_FIRST_MOVE;

    /** The next of the states that the model allows after this call. */
    int stateIndex;

    Position(@Nullable Position<S> previous, @Nullable Call last, S state, int[] open, int laterIndex, BitSet used) {
        this.previous = previous;
        this.last = last;
        this.state = state;
        this.open = open;
        this.laterIndex = laterIndex;
        this.used = used;
    }

    long bytes() {
        boolean hasOwnSet = last != null && !last.hasReturned();
        return BYTES + (long) Integer.BYTES * open.length + (hasOwnSet ? used.size() / Byte.SIZE : 0);
    }
}
