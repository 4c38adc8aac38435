package io.embeddedcluster.redis.internal.data;

import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Numbers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;

/** Different members. A small set of integers is sorted. A set that was large once, or had another member, is never sorted again. */
public final class SetValue implements Value {

    private static final int MEMBER_OVERHEAD_BYTES = 32;
    private static final int EMPTY_HEAP_BYTES = 48;
    private static final int MEMBER_HEAP_BYTES = 32;

    private final ScannableMap<Boolean> members = new ScannableMap<>();
    private final HashOrder order;
    private boolean isSorted = true;
    private boolean isPacked = true;
    private Packing limits = Packing.USUAL;
    private long contentBytes;
    private int longestBytes;

    /** @param order of the members when the set is not sorted */
    public SetValue(HashOrder order) {
        this.order = order;
    }

    @Override
    public String typeName() {
        return "set";
    }

    @Override
    public boolean isEmpty() {
        return members.size() == 0;
    }

    @Override
    public String encoding() {
        if (isSorted) {
            return "intset";
        }
        return isPacked ? "listpack" : "hashtable";
    }

    @Override
    public void pack(Packing ofServer) {
        limits = ofServer;
        if (isSorted && size() > limits.sortedIntegerCount()) {
            isSorted = false;
            isPacked = false;
        }
        isPacked &= isSorted || limits.set().allows(size(), longestBytes);
    }

    @Override
    public long memoryBytes() {
        return contentBytes + (long) size() * (isPacked ? 2 : MEMBER_OVERHEAD_BYTES);
    }

    @Override
    public long heapBytes() {
        return EMPTY_HEAP_BYTES + members.heapBytes() + (long) size() * MEMBER_HEAP_BYTES;
    }

    @Override
    public Value copy() {
        SetValue copy = new SetValue(order);
        members.keys().forEach(copy::add);
        copy.isSorted = isSorted;
        return copy;
    }

    @Override
    public List<List<Bytes>> toCommands(Bytes key) {
        List<Bytes> command = new ArrayList<>(List.of(Bytes.of("SADD"), key));
        command.addAll(members());
        return List.of(command);
    }

    public int size() {
        return members.size();
    }

    public boolean contains(Bytes member) {
        return members.get(member) != null;
    }

    /** Adds a member, and returns whether it is new. */
    public boolean add(Bytes member) {
        if (contains(member)) {
            return false;
        }
        members.put(member, true);
        isSorted &= Numbers.whole(member).isPresent();
        contentBytes += member.length();
        longestBytes = Math.max(longestBytes, member.length());
        pack(limits);
        return true;
    }

    /** Removes a member, and returns whether it was there. */
    public boolean remove(Bytes member) {
        contentBytes -= contains(member) ? member.length() : 0;
        return members.remove(member) != null;
    }

    /** {@return all members, in an order that stays the same until the set changes} */
    public List<Bytes> members() {
        return isSorted
                ? members.keys().stream()
                        .sorted(Comparator.comparingLong(
                                member -> Numbers.whole(member).orElseThrow()))
                        .toList()
                : order.of(members.keys());
    }

    /** {@return a member of a set that is not empty} */
    public Bytes randomMember(RandomGenerator random) {
        return members.randomKey(random).orElseThrow();
    }

    /** {@return different members: so many, or all if there are fewer} */
    public List<Bytes> randomMembers(RandomGenerator random, long count) {
        return count >= size() ? members() : members.randomKeys(random, (int) count);
    }

    /** {@return the next members of a scan, as in {@link ScannableMap#scan}. A sorted set of integers has a single page} */
    public ScannableMap.Page scan(long cursor, long count) {
        return isSorted ? new ScannableMap.Page(0, members()) : members.scan(cursor, count, order);
    }
}
