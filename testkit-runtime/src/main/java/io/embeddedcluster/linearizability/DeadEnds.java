package io.embeddedcluster.linearizability;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The positions from which a {@link Search} has found no way to the end. If the cache is full, it forgets the positions that the search has
 * not met for the longest time. This can cost time, but does not change a result.
 */
final class DeadEnds {

    private static final long MAX_BYTES = 32L << 20;

    /** An estimate for an entry with a small state, without its arrays. */
    private static final int ENTRY_BYTES = 200;

    /** For each key, the sets of used calls with which it is a dead end. */
    private final Map<Key, List<BitSet>> entries = new LinkedHashMap<>(16, 0.75f, true);

    private long bytes;

    /** A call with an unknown outcome may never take effect. So a position that has used more of these calls is a dead end too. */
    boolean contains(Position<?> position) {
        for (BitSet used : entries.getOrDefault(new Key(position), List.of())) {
            if (isSubset(used, position.used)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isSubset(BitSet part, BitSet whole) {
        if (part.equals(whole)) {
            return true;
        }
        BitSet rest = (BitSet) part.clone();
        rest.andNot(whole);
        return rest.isEmpty();
    }

    void add(Position<?> position) {
        Key key = new Key(position);
        entries.computeIfAbsent(key, any -> new ArrayList<>(1)).add(position.used);
        bytes += bytes(key, position.used);
        Iterator<Map.Entry<Key, List<BitSet>>> oldest = entries.entrySet().iterator();
        while (bytes > MAX_BYTES) {
            Map.Entry<Key, List<BitSet>> entry = oldest.next();
            entry.getValue().forEach(used -> bytes -= bytes(entry.getKey(), used));
            oldest.remove();
        }
    }

    private static long bytes(Key key, BitSet used) {
        return ENTRY_BYTES + (long) Integer.BYTES * key.open.length + used.length() / Byte.SIZE;
    }

    /** The open calls determine which returned calls have their order. So a key needs no bit for each call of the history. */
    private static final class Key {

        private final int[] open;
        private final Object state;

        Key(Position<?> position) {
            open = position.open;
            state = position.state;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Key key && Arrays.equals(open, key.open) && state.equals(key.state);
        }

        @Override
        public int hashCode() {
            return 31 * Arrays.hashCode(open) + state.hashCode();
        }
    }
}
