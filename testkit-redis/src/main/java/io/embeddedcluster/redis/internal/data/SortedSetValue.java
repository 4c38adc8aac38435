package io.embeddedcluster.redis.internal.data;

import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Numbers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.function.Predicate;

/** Members with scores, sorted by score. */
public final class SortedSetValue implements Value, Scores {

    private static final Bytes ZADD = Bytes.of("ZADD");
    private static final int MEMBERS_PER_COMMAND = 64;
    private static final int MEMBER_OVERHEAD_BYTES = 80;
    private static final int EMPTY_HEAP_BYTES = 64;
    private static final int MEMBER_HEAP_BYTES = 128;

    private final ScannableMap<ScoredMember> members = new ScannableMap<>();
    private RankTree sorted = RankTree.EMPTY;
    private boolean isPacked = true;
    private Packing limits = Packing.USUAL;
    private long contentBytes;
    private int longestBytes;

    @Override
    public String typeName() {
        return "zset";
    }

    @Override
    public boolean isEmpty() {
        return size() == 0;
    }

    @Override
    public String encoding() {
        return isPacked ? "listpack" : "skiplist";
    }

    @Override
    public void pack(Packing ofServer) {
        limits = ofServer;
        isPacked &= limits.sortedSet().allows(size(), longestBytes);
    }

    @Override
    public long memoryBytes() {
        return contentBytes + (long) size() * (isPacked ? Double.BYTES : MEMBER_OVERHEAD_BYTES);
    }

    @Override
    public long heapBytes() {
        return EMPTY_HEAP_BYTES + members.heapBytes() + (long) size() * MEMBER_HEAP_BYTES;
    }

    @Override
    public Value copy() {
        SortedSetValue copy = new SortedSetValue();
        members().forEach(member -> copy.members.put(member.member(), member));
        copy.sorted = sorted;
        copy.isPacked = isPacked;
        copy.contentBytes = contentBytes;
        return copy;
    }

    @Override
    public int size() {
        return sorted.size();
    }

    @Override
    public OptionalDouble score(Bytes member) {
        ScoredMember present = members.get(member);
        return present == null ? OptionalDouble.empty() : OptionalDouble.of(present.score());
    }

    /** Adds a member, or gives it another score. */
    public void put(Bytes member, double score) {
        ScoredMember present = members.get(member);
        if (present != null) {
            sorted = sorted.without(present);
        }
        // observed: -0 is stored as 0, but a union that is not stored can have it.
        ScoredMember added = new ScoredMember(present == null ? member : present.member(), score + 0.0);
        members.put(member, added);
        sorted = sorted.with(added);
        contentBytes += present == null ? member.length() : 0;
        longestBytes = Math.max(longestBytes, member.length());
        pack(limits);
    }

    /** Removes a member, and returns whether it was there. */
    public boolean remove(Bytes member) {
        ScoredMember present = members.get(member);
        if (present == null) {
            return false;
        }
        members.remove(member);
        contentBytes -= member.length();
        sorted = sorted.without(present);
        return true;
    }

    /** {@return how many members come before a member; empty if it is missing} */
    public OptionalInt rank(Bytes member) {
        ScoredMember present = members.get(member);
        return present == null
                ? OptionalInt.empty()
                : OptionalInt.of(sorted.count(other -> other.compareTo(present) < 0));
    }

    /**
     * Returns the ranks between two places.
     *
     * @param isBefore true for the members before the range
     * @param isBeforeEnd true for the members before and in the range
     */
    public Ranks ranks(Predicate<ScoredMember> isBefore, Predicate<ScoredMember> isBeforeEnd) {
        return new Ranks(sorted.count(isBefore), sorted.count(isBeforeEnd));
    }

    @Override
    public List<ScoredMember> members() {
        return sorted.range(0, size());
    }

    /**
     * Returns the members of a range.
     *
     * @param isReversed whether the ranks and the members begin at the highest score
     */
    public List<ScoredMember> members(Ranks ranks, boolean isReversed) {
        if (!isReversed) {
            return sorted.range(ranks.from(), ranks.to());
        }
        Ranks fromLowest = ranks.fromOtherEnd(size());
        List<ScoredMember> members = sorted.range(fromLowest.from(), fromLowest.to());
        Collections.reverse(members);
        return members;
    }

    /**
     * Returns some members, for a client that reads them page by page while they change.
     *
     * @param order of the members, unless the page has all of them
     */
    public Page scan(long cursor, long count, HashOrder order) {
        if (isPacked) {
            return new Page(0, members());
        }
        ScannableMap.Page page = members.scan(cursor, count, order);
        return new Page(
                page.cursor(),
                page.keys().stream().map(members::get).filter(Objects::nonNull).toList());
    }

    @Override
    public List<List<Bytes>> toCommands(Bytes key) {
        List<List<Bytes>> commands = new ArrayList<>();
        for (int i = 0; i < size(); i += MEMBERS_PER_COMMAND) {
            List<Bytes> command = new ArrayList<>(List.of(ZADD, key));
            for (ScoredMember member : sorted.range(i, i + MEMBERS_PER_COMMAND)) {
                command.add(Bytes.of(Numbers.text(member.score())));
                command.add(member.member());
            }
            commands.add(command);
        }
        return commands;
    }

    /**
     * Some members.
     *
     * @param cursor for the next page; 0 if this is the last page
     */
    public record Page(long cursor, List<ScoredMember> members) {}
}
