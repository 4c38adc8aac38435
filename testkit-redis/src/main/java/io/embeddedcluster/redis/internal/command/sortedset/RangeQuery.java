package io.embeddedcluster.redis.internal.command.sortedset;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.data.Ranks;
import io.embeddedcluster.redis.internal.data.ScoredMember;
import io.embeddedcluster.redis.internal.data.SortedSetValue;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import java.util.List;
import java.util.function.Function;

/** The arguments of {@code ZRANGE} and related commands: a key, two bounds, and options. */
final class RangeQuery {

    /** What the bounds are. */
    enum Order {
        RANK,
        SCORE,
        NAME
    }

    private final Call call;
    private final int keyIndex;
    private Order order;
    private boolean isReversed;
    private boolean hasScores;
    private long offset;
    private long count = -1;
    private final Function<SortedSetValue, Ranks> range;

    private RangeQuery(Call call, int keyIndex, Order order, boolean isReversed, boolean isFixed) {
        this.call = call;
        this.keyIndex = keyIndex;
        this.order = order;
        this.isReversed = isReversed;
        readOptions(isFixed);
        this.range = range();
    }

    /**
     * Reads the arguments of a command whose options select the order.
     *
     * @throws CommandException if they are wrong
     */
    static RangeQuery of(Call call, int keyIndex) {
        return new RangeQuery(call, keyIndex, Order.RANK, false, false);
    }

    /**
     * Reads the arguments of a command whose name says the order.
     *
     * @throws CommandException if they are wrong
     */
    static RangeQuery of(Call call, Order order, boolean isReversed) {
        return new RangeQuery(call, 1, order, isReversed, true);
    }

    private void readOptions(boolean isFixed) {
        boolean canReverse = !isFixed;
        boolean canOrder = !isFixed;
        for (int i = keyIndex + 3; i < call.count(); i++) {
            if (call.isWord(i, "withscores") && !call.isWord(0, "zrangestore")) {
                hasScores = true;
            } else if (call.isWord(i, "limit") && i + 2 < call.count()) {
                offset = call.whole(i + 1);
                count = call.whole(i + 2);
                i += 2;
            } else if (canReverse && call.isWord(i, "rev")) {
                isReversed = true;
                canReverse = false;
            } else if (canOrder && (call.isWord(i, "bylex") || call.isWord(i, "byscore"))) {
                order = call.isWord(i, "bylex") ? Order.NAME : Order.SCORE;
                canOrder = false;
            } else {
                throw CommandException.syntax();
            }
        }
        if (count != -1 && order == Order.RANK) {
            throw new CommandException(
                    "ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX");
        }
        if (hasScores && order == Order.NAME) {
            throw new CommandException("ERR syntax error, WITHSCORES not supported in combination with BYLEX");
        }
    }

    private Function<SortedSetValue, Ranks> range() {
        if (order == Order.RANK) {
            long start = call.whole(keyIndex + 1);
            long stop = call.whole(keyIndex + 2);
            return set -> Ranks.between(start, stop, set.size());
        }
        Bytes min = call.argument(keyIndex + (isReversed ? 2 : 1));
        Bytes max = call.argument(keyIndex + (isReversed ? 1 : 2));
        MemberRange selected = order == Order.SCORE ? MemberRange.ofScores(min, max) : MemberRange.ofNames(min, max);
        return set -> {
            Ranks ranks = selected.in(set);
            return isReversed ? ranks.fromOtherEnd(set.size()) : ranks;
        };
    }

    /** {@return whether the client also gets the scores} */
    boolean hasScores() {
        return hasScores;
    }

    /**
     * Returns the members that the client has asked for. There are none if the key is missing.
     *
     * @throws CommandException if the value is no sorted set
     */
    List<ScoredMember> members() {
        return call.keys()
                .find(call.argument(keyIndex), SortedSetValue.class)
                .map(this::members)
                .orElse(List.of());
    }

    private List<ScoredMember> members(SortedSetValue set) {
        Ranks ranks = order == Order.RANK ? range.apply(set) : range.apply(set).limit(offset, count);
        return set.members(ranks, isReversed);
    }
}
