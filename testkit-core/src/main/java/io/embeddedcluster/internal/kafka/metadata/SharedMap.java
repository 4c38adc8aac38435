package io.embeddedcluster.internal.kafka.metadata;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * An immutable map that is sorted by its keys. A changed copy shares most of its tree with the original. So a change costs a logarithm of the
 * size, and so does the search for this change.
 *
 * <p>The tree is a treap whose priorities come from the hash codes of the keys. So two maps with the same keys have the same shape.
 *
 * @param <K> the keys, whose hash codes must be the same in each JVM
 * @param <V> the values
 */
@SuppressWarnings("JdkObsolete") // the readers of an image need the order, and no navigation
public final class SharedMap<K extends Comparable<K>, V> extends AbstractMap<K, V> implements SortedMap<K, V> {

    private final @Nullable Node<K, V> root;
    private final int size;

    private SharedMap(@Nullable Node<K, V> root, int size) {
        this.root = root;
        this.size = size;
    }

    /** {@return a map without entries} */
    public static <K extends Comparable<K>, V> SharedMap<K, V> empty() {
        return new SharedMap<>(null, 0);
    }

    /** {@return a map with these entries; the same map if it is shared already} */
    public static <K extends Comparable<K>, V> SharedMap<K, V> copyOf(Map<K, V> entries) {
        if (entries instanceof SharedMap<K, V> shared) {
            return shared;
        }
        SharedMap<K, V> copy = empty();
        for (Entry<K, V> entry : entries.entrySet()) {
            copy = copy.with(entry.getKey(), entry.getValue());
        }
        return copy;
    }

    /** {@return a copy in which the key has this value} */
    public SharedMap<K, V> with(K key, V value) {
        return new SharedMap<>(
                join(join(below(root, key), new Node<>(key, value, null, null)), above(root, key)),
                containsKey(key) ? size : size + 1);
    }

    /** {@return a copy without the key} */
    public SharedMap<K, V> without(K key) {
        return containsKey(key) ? new SharedMap<>(join(below(root, key), above(root, key)), size - 1) : this;
    }

    /** {@return the keys that only one of the maps has, or whose values are not equal} */
    public SortedSet<K> changedSince(SharedMap<K, V> earlier) {
        SortedSet<K> changed = new TreeSet<>();
        compare(root, earlier.root, changed);
        return changed;
    }

    private void compare(@Nullable Node<K, V> one, @Nullable Node<K, V> other, Set<K> changed) {
        if (one == null) {
            if (other != null) {
                compare(other, null, changed);
            }
        } else if (other != null && other.outranks(one)) {
            compare(other, one, changed);
        } else if (one != other) {
            // If the other tree had this key, the key would be its root.
            boolean isInBoth = other != null && other.key.equals(one.key);
            if (other == null || !isInBoth || !other.value.equals(one.value)) {
                changed.add(one.key);
            }
            compare(one.left, below(other, one.key), changed);
            compare(one.right, above(other, one.key), changed);
        }
    }

    /** {@return the part of the tree with lower keys} */
    private @Nullable Node<K, V> below(@Nullable Node<K, V> node, K key) {
        if (node == null) {
            return null;
        }
        int order = node.key.compareTo(key);
        return order == 0
                ? node.left
                : order > 0 ? below(node.left, key) : node.with(node.left, below(node.right, key));
    }

    /** {@return the part of the tree with higher keys} */
    private @Nullable Node<K, V> above(@Nullable Node<K, V> node, K key) {
        if (node == null) {
            return null;
        }
        int order = node.key.compareTo(key);
        return order == 0
                ? node.right
                : order < 0 ? above(node.right, key) : node.with(above(node.left, key), node.right);
    }

    /** All keys of the first tree must be lower than the keys of the second tree. */
    private @Nullable Node<K, V> join(@Nullable Node<K, V> low, @Nullable Node<K, V> high) {
        if (low == null || high == null) {
            return low == null ? high : low;
        }
        return low.outranks(high)
                ? low.with(low.left, join(low.right, high))
                : high.with(join(low, high.left), high.right);
    }

    @Override
    @SuppressWarnings("unchecked") // as in a TreeMap, a key of another type causes a ClassCastException
    public @Nullable V get(Object key) {
        Node<K, V> node = root;
        while (node != null) {
            int order = node.key.compareTo((K) key);
            if (order == 0) {
                return node.value;
            }
            node = order > 0 ? node.left : node.right;
        }
        return null;
    }

    @Override
    public boolean containsKey(Object key) {
        return get(key) != null;
    }

    @Override
    @SuppressWarnings("unchecked") // as in get
    public boolean equals(@Nullable Object other) {
        return other instanceof SharedMap<?, ?> shared
                ? size == shared.size && changedSince((SharedMap<K, V>) shared).isEmpty()
                : super.equals(other);
    }

    @Override
    public int hashCode() {
        return entrySet().hashCode();
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return size;
            }

            @Override
            public Iterator<Entry<K, V>> iterator() {
                return new Entries<>(root);
            }
        };
    }

    @Override
    public @Nullable Comparator<? super K> comparator() {
        return null;
    }

    @Override
    public K firstKey() {
        return keySet().iterator().next();
    }

    @Override
    public K lastKey() {
        return plainCopy().lastKey();
    }

    @Override
    public SortedMap<K, V> subMap(K from, K to) {
        return plainCopy().subMap(from, to);
    }

    @Override
    public SortedMap<K, V> headMap(K to) {
        return plainCopy().headMap(to);
    }

    @Override
    public SortedMap<K, V> tailMap(K from) {
        return plainCopy().tailMap(from);
    }

    /** Brokers need no ranges, so these methods may be slow. */
    private SortedMap<K, V> plainCopy() {
        return Collections.unmodifiableSortedMap(new TreeMap<>(this));
    }

    /** Not a record class, because its nodes are compared by identity. */
    private static final class Node<K extends Comparable<K>, V> {

        private final K key;
        private final V value;
        private final @Nullable Node<K, V> left;
        private final @Nullable Node<K, V> right;

        Node(K key, V value, @Nullable Node<K, V> left, @Nullable Node<K, V> right) {
            this.key = key;
            this.value = value;
            this.left = left;
            this.right = right;
        }

        Node<K, V> with(@Nullable Node<K, V> newLeft, @Nullable Node<K, V> newRight) {
            return newLeft == left && newRight == right ? this : new Node<>(key, value, newLeft, newRight);
        }

        boolean outranks(Node<K, V> other) {
            int order = Long.compare(priority(), other.priority());
            return (order == 0 ? key.compareTo(other.key) : order) > 0;
        }

        /** Names that end in a counter have rising hash codes, which would make the tree a list. So this method scatters the bits. */
        private long priority() {
            long bits = key.hashCode() * 0x9E3779B97F4A7C15L;
            return (bits ^ (bits >>> 32)) * 0x9E3779B97F4A7C15L;
        }
    }

    private static final class Entries<K extends Comparable<K>, V> implements Iterator<Entry<K, V>> {

        private final Deque<Node<K, V>> path = new ArrayDeque<>();

        Entries(@Nullable Node<K, V> root) {
            descend(root);
        }

        private void descend(@Nullable Node<K, V> top) {
            for (Node<K, V> node = top; node != null; node = node.left) {
                path.push(node);
            }
        }

        @Override
        public boolean hasNext() {
            return !path.isEmpty();
        }

        @Override
        public Entry<K, V> next() {
            Node<K, V> node = path.pop();
            descend(node.right);
            return Map.entry(node.key, node.value);
        }
    }
}
