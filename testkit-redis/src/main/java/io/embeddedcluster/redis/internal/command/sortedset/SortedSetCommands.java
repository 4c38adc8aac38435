package io.embeddedcluster.redis.internal.command.sortedset;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.Command;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.ScanOptions;
import io.embeddedcluster.redis.internal.command.sortedset.RangeQuery.Order;
import io.embeddedcluster.redis.internal.data.HashOrder;
import io.embeddedcluster.redis.internal.data.Ranks;
import io.embeddedcluster.redis.internal.data.ScoredMember;
import io.embeddedcluster.redis.internal.data.SortedSetValue;
import io.embeddedcluster.redis.internal.data.SortedSetValue.Page;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.HeapMeter;
import io.embeddedcluster.redis.internal.wire.Numbers;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The commands for one sorted set. {@link SortedSetPopCommands} has the commands that take members out of it, and {@link SortedSetCombineCommands}
 * the commands for several sorted sets.
 */
public final class SortedSetCommands {

    private final RandomGenerator random;
    private final HashOrder order;

    /**
     * Makes the commands.
     *
     * @param random selects the members of {@code ZRANDMEMBER}
     * @param order of the members that {@code ZSCAN} gives from a large sorted set
     */
    public SortedSetCommands(RandomGenerator random, HashOrder order) {
        this.random = random;
        this.order = order;
    }

    /** Adds the commands. */
    public void addTo(CommandTable table) {
        addWrites(table);
        addReads(table);
        addRanges(table);
        table.add(CommandSpec.read("zrandmember", -2), this::selectAtRandom);
    }

    private static void addWrites(CommandTable table) {
        for (CommandSpec spec : List.of(CommandSpec.write("zadd", -4), CommandSpec.write("zincrby", 4))) {
            table.add(spec.withFlags("write", "denyoom", "fast"), call -> new ScoreUpdate(call).run());
        }
        table.add(
                CommandSpec.write("zrem", -3).withFlags("write", "fast"),
                call -> removeAll(call, set -> call.argumentsFrom(2)));
        removeRange(table, "zremrangebyrank", SortedSetCommands::ranks);
        removeRange(table, "zremrangebyscore", SortedSetCommands::scores);
        removeRange(table, "zremrangebylex", SortedSetCommands::names);
    }

    private void addReads(CommandTable table) {
        readFast(
                table,
                "zcard",
                2,
                call -> Reply.of(find(call).map(SortedSetValue::size).orElse(0)));
        readFast(
                table,
                "zscore",
                3,
                call -> find(call).map(set -> score(set, call.argument(2))).orElse(Reply.NULL));
        readFast(table, "zmscore", -3, SortedSetCommands::scoresOfMembers);
        readFast(table, "zrank", -3, call -> rank(call, false));
        readFast(table, "zrevrank", -3, call -> rank(call, true));
        readFast(table, "zcount", 4, call -> count(call, scores(call)));
        readFast(table, "zlexcount", 4, call -> count(call, names(call)));
        table.add(CommandSpec.read("zscan", -3), this::scan);
    }

    private static void readFast(CommandTable table, String name, int arity, Command command) {
        table.add(CommandSpec.read(name, arity).withFlags("readonly", "fast"), command);
    }

    private static void addRanges(CommandTable table) {
        table.add(CommandSpec.read("zrange", -4), call -> reply(RangeQuery.of(call, 1)));
        range(table, "zrangebyscore", Order.SCORE, false);
        range(table, "zrangebylex", Order.NAME, false);
        range(table, "zrevrange", Order.RANK, true);
        range(table, "zrevrangebyscore", Order.SCORE, true);
        range(table, "zrevrangebylex", Order.NAME, true);
        table.add(
                CommandSpec.write("zrangestore", -5).withKeys(1, 2, 1),
                call -> MemberReply.store(
                        call, call.argument(1), RangeQuery.of(call, 2).members()));
    }

    private static void range(CommandTable table, String name, Order order, boolean isReversed) {
        table.add(CommandSpec.read(name, -4), call -> reply(RangeQuery.of(call, order, isReversed)));
    }

    private static Optional<SortedSetValue> find(Call call) {
        return call.keys().find(call.argument(1), SortedSetValue.class);
    }

    private static void removeRange(
            CommandTable table, String name, Function<Call, Function<SortedSetValue, Ranks>> range) {
        table.add(CommandSpec.write(name, 4).withFlags("write"), call -> {
            Function<SortedSetValue, Ranks> selected = range.apply(call);
            return removeAll(
                    call,
                    set -> set.members(selected.apply(set), false).stream()
                            .map(ScoredMember::member)
                            .toList());
        });
    }

    private static Reply removeAll(Call call, Function<SortedSetValue, List<Bytes>> members) {
        Optional<SortedSetValue> set = find(call);
        long removed = set.stream()
                .flatMap(value -> members.apply(value).stream().filter(value::remove))
                .count();
        if (removed > 0) {
            call.keys().changed(call.argument(1));
        }
        return Reply.of(removed);
    }

    private static Function<SortedSetValue, Ranks> ranks(Call call) {
        long start = call.whole(2);
        long stop = call.whole(3);
        return set -> Ranks.between(start, stop, set.size());
    }

    private static Function<SortedSetValue, Ranks> scores(Call call) {
        return MemberRange.ofScores(call.argument(2), call.argument(3))::in;
    }

    private static Function<SortedSetValue, Ranks> names(Call call) {
        return MemberRange.ofNames(call.argument(2), call.argument(3))::in;
    }

    private static Reply count(Call call, Function<SortedSetValue, Ranks> range) {
        return Reply.of(find(call).map(set -> range.apply(set).size()).orElse(0));
    }

    private static Reply score(SortedSetValue set, Bytes member) {
        OptionalDouble score = set.score(member);
        return score.isPresent() ? new Reply.Real(score.getAsDouble()) : Reply.NULL;
    }

    private static Reply scoresOfMembers(Call call) {
        SortedSetValue set = find(call).orElseGet(SortedSetValue::new);
        return Reply.of(
                call.argumentsFrom(2).stream().map(member -> score(set, member)).toList());
    }

    private static Reply rank(Call call, boolean isReversed) {
        if (call.count() > 4) {
            throw new CommandException(
                    "ERR wrong number of arguments for '" + (isReversed ? "zrevrank" : "zrank") + "' command");
        }
        boolean hasScore = call.count() == 4;
        if (hasScore && !call.isWord(3, "withscore")) {
            throw CommandException.syntax();
        }
        Bytes member = call.argument(2);
        SortedSetValue set = find(call).orElseGet(SortedSetValue::new);
        OptionalInt rank = set.rank(member);
        if (rank.isEmpty()) {
            return hasScore ? Reply.NULL_ARRAY : Reply.NULL;
        }
        Reply reply = Reply.of(isReversed ? set.size() - 1 - rank.getAsInt() : rank.getAsInt());
        return hasScore ? Reply.array(reply, score(set, member)) : reply;
    }

    private static Reply reply(RangeQuery query) {
        return MemberReply.of(query.members(), query.hasScores());
    }

    // Reference redis#single-commands: `ZSCAN` of more than 128 members | formats a score as `0.1` instead of
    // `0.10000000000000001`
    private Reply scan(Call call) {
        long cursor = ScanOptions.cursor(call.argument(2));
        Optional<SortedSetValue> found = find(call);
        if (found.isEmpty()) {
            return ScanOptions.page(0, List.of());
        }
        ScanOptions options = ScanOptions.of(call, 3);
        Page page = found.get().scan(cursor, options.count(), order);
        List<Reply> elements = new ArrayList<>();
        for (ScoredMember member : page.members()) {
            if (options.pattern().test(member.member())) {
                elements.add(Reply.of(member.member()));
                elements.add(Reply.of(Numbers.text(member.score())));
            }
        }
        return ScanOptions.page(page.cursor(), elements);
    }

    private Reply selectAtRandom(Call call) {
        if (call.count() == 2) {
            return find(call)
                    .map(set -> Reply.of(set.members(oneRank(set), false).get(0).member()))
                    .orElse(Reply.NULL);
        }
        long count = call.whole(2);
        if (count == Long.MIN_VALUE) {
            throw new CommandException(
                    "ERR value is out of range, value must between " + -Long.MAX_VALUE + " and " + Long.MAX_VALUE);
        }
        boolean hasScores = call.isWord(3, "withscores");
        if (call.count() > 4 || (call.count() == 4 && !hasScores)) {
            throw CommandException.syntax();
        }
        if (hasScores && Math.abs(count) > Long.MAX_VALUE / 2) {
            throw new CommandException("ERR value is out of range");
        }
        return MemberReply.of(find(call).map(set -> selectAtRandom(set, count)).orElse(List.of()), hasScores);
    }

    /** {@return so many different members; if the count is negative, a member can be there again} */
    private List<ScoredMember> selectAtRandom(SortedSetValue set, long count) {
        HeapMeter.requireElements(Math.max(0, -count));
        if (count < 0) {
            return Stream.generate(() -> set.members(oneRank(set), false).get(0))
                    .limit(-count)
                    .toList();
        }
        if (count >= set.size()) {
            // observed: 7.2 begins at the highest score.
            return set.members(new Ranks(0, set.size()), true);
        }
        // Robert Floyd's method: each selection of ranks has the same chance, and each step adds one.
        Set<Integer> ranks = new TreeSet<>();
        for (int i = set.size() - (int) count; i < set.size(); i++) {
            int rank = random.nextInt(i + 1);
            ranks.add(ranks.contains(rank) ? i : rank);
        }
        return ranks.stream()
                .flatMap(rank -> set.members(new Ranks(rank, rank + 1), false).stream())
                .toList();
    }

    private Ranks oneRank(SortedSetValue set) {
        int rank = random.nextInt(set.size());
        return new Ranks(rank, rank + 1);
    }
}
