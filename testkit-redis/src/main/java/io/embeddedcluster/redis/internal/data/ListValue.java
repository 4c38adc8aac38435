package io.embeddedcluster.redis.internal.data;

import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.HeapCost;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;

/**
 * A list of elements. Adding and removing elements at both ends takes constant time on average.
 *
 * <p>An index of a client can be negative: -1 is the last element.
 */
public final class ListValue extends AbstractList<Bytes> implements Value {

    private static final int SMALLEST_BLOCK_BYTES = 4 << 10;
    private static final int BLOCK_HEADER_BYTES = 7;
    private static final int ELEMENT_OVERHEAD_BYTES = 2;
    private static final int EMPTY_HEAP_BYTES = 160;
    private static final int ELEMENT_HEAP_BYTES = 16;

    /** The first elements, in reverse order. */
    private List<Bytes> front = new ArrayList<>();
    /** The other elements. */
    private List<Bytes> back = new ArrayList<>();

    private long contentBytes;
    private long elementHeapBytes;
    private boolean isPacked = true;

    @Override
    public String typeName() {
        return "list";
    }

    @Override
    public String encoding() {
        return isPacked ? "listpack" : "quicklist";
    }

    /** Only a list is packed again, when it has shrunk to half of the limit. */
    @Override
    public void pack(Packing limits) {
        long size = limits.listSize();
        long mostBytes = (long) SMALLEST_BLOCK_BYTES << (size < 0 ? Math.min(-size - 1, 4) : 1);
        int factor = isPacked ? 1 : 2;
        isPacked = memoryBytes() * factor <= mostBytes && (size < 0 || (long) size() * factor <= Math.max(1, size));
    }

    @Override
    public long memoryBytes() {
        return BLOCK_HEADER_BYTES + contentBytes + (long) ELEMENT_OVERHEAD_BYTES * size();
    }

    @Override
    public long heapBytes() {
        return EMPTY_HEAP_BYTES + elementHeapBytes + (long) size() * ELEMENT_HEAP_BYTES;
    }

    @Override
    public Value copy() {
        ListValue copy = new ListValue();
        copy.addAll(this);
        return copy;
    }

    @Override
    public List<List<Bytes>> toCommands(Bytes key) {
        List<Bytes> command = new ArrayList<>(List.of(Bytes.of("RPUSH"), key));
        command.addAll(this);
        return List.of(command);
    }

    @Override
    public int size() {
        return front.size() + back.size();
    }

    @Override
    public Bytes get(int index) {
        return index < front.size() ? front.get(front.size() - 1 - index) : back.get(index - front.size());
    }

    @Override
    public Bytes set(int index, Bytes element) {
        count(get(index), -1);
        count(element, 1);
        return index < front.size()
                ? front.set(front.size() - 1 - index, element)
                : back.set(index - front.size(), element);
    }

    @Override
    public void add(int index, Bytes element) {
        count(element, 1);
        if (index < front.size() || index == 0) {
            front.add(front.size() - index, element);
        } else {
            back.add(index - front.size(), element);
        }
    }

    @Override
    public Bytes remove(int index) {
        count(get(index), -1);
        if ((index == 0 && front.isEmpty()) || (index == size() - 1 && back.isEmpty())) {
            balance();
        }
        return index < front.size() ? front.remove(front.size() - 1 - index) : back.remove(index - front.size());
    }

    private void count(Bytes element, long sign) {
        contentBytes += sign * element.length();
        elementHeapBytes += sign * HeapCost.ofElement(element.length());
    }

    /** Gives both parts half of the elements, so that an element at either end is the last one of its part. */
    private void balance() {
        int half = (size() + 1) / 2;
        List<Bytes> first = new ArrayList<>(half);
        for (int i = half - 1; i >= 0; i--) {
            first.add(get(i));
        }
        List<Bytes> last = new ArrayList<>(subList(half, size()));
        front = first;
        back = last;
    }

    /** Adds an element at one end. */
    public void push(End end, Bytes element) {
        add(end == End.LEFT ? 0 : size(), element);
    }

    /** Removes the element at one end of a list that is not empty. */
    public Bytes pop(End end) {
        return remove(end == End.LEFT ? 0 : size() - 1);
    }

    /** {@return whether the list has an element at this index of a client} */
    public boolean has(long index) {
        return index >= -size() && index < size();
    }

    /** {@return the index from the start of the list, for an index of a client that the list {@linkplain #has has}} */
    public int fromStart(long index) {
        return (int) (index < 0 ? index + size() : index);
    }

    /** {@return the elements between two indexes of a client, with both ends} */
    public List<Bytes> range(long start, long stop) {
        int end = end(stop);
        return subList(Math.min(start(start), end), end);
    }

    /** Removes all elements but those between two indexes of a client. */
    public void trim(long start, long stop) {
        int end = end(stop);
        int removed = Math.min(start(start), end);
        while (size() > end) {
            pop(End.RIGHT);
        }
        for (int i = 0; i < removed; i++) {
            pop(End.LEFT);
        }
    }

    private int start(long index) {
        return (int) Math.min(size(), Math.max(0, index < 0 ? index + size() : index));
    }

    private int end(long index) {
        return index >= size() ? size() : (int) Math.max(0, index < 0 ? index + size() + 1 : index + 1);
    }

    /**
     * Removes elements that are equal to this one.
     *
     * @param most how many; if negative, counted from the end of the list; 0 for all
     * @return how many were removed
     */
    public int remove(Bytes element, long most) {
        End end = most < 0 ? End.RIGHT : End.LEFT;
        long wanted = most == 0 ? size() : Math.abs(Math.max(most, -Long.MAX_VALUE));
        List<Integer> found = positions(element, most < 0 ? -1 : 1, wanted, size());
        if (found.isEmpty()) {
            return 0;
        }
        // One pass takes the elements up to the last match, so many matches do not shift the list many times.
        int passed = end == End.LEFT ? found.getLast() + 1 : size() - found.getLast();
        List<Bytes> kept = new ArrayList<>();
        for (int i = 0; i < passed; i++) {
            Bytes next = pop(end);
            if (!next.equals(element)) {
                kept.add(next);
            }
        }
        kept.reversed().forEach(each -> push(end, each));
        return found.size();
    }

    /**
     * Returns the indexes of elements that are equal to this one.
     *
     * @param rank of the first match to return, from 1; if negative, the search begins at the end of the list
     * @param most how many indexes to return
     * @param compared how many elements to look at
     */
    public List<Integer> positions(Bytes element, long rank, long most, long compared) {
        List<Integer> found = new ArrayList<>();
        long skipped = Math.abs(rank) - 1;
        for (int i = 0; i < Math.min(size(), compared) && found.size() < most; i++) {
            int index = rank < 0 ? size() - 1 - i : i;
            if (get(index).equals(element) && skipped-- <= 0) {
                found.add(index);
            }
        }
        return found;
    }

    /** An end of a list. */
    public enum End {
        /** The first element. */
        LEFT,
        /** The last element. */
        RIGHT
    }
}
