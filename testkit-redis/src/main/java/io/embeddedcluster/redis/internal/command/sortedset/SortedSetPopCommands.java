package io.embeddedcluster.redis.internal.command.sortedset;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.data.Ranks;
import io.embeddedcluster.redis.internal.data.ScoredMember;
import io.embeddedcluster.redis.internal.data.SortedSetValue;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.HeapMeter;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The commands that take the members with the lowest or highest scores out of a sorted set. Some of them wait for a member. */
public final class SortedSetPopCommands {

    private SortedSetPopCommands() {}

    /** Adds the commands. */
    public static void addTo(CommandTable table) {
        addForEnd(table, "min", false);
        addForEnd(table, "max", true);
        table.add(CommandSpec.keyless("zmpop", -4, "write", "movablekeys"), 1, SortedSetPopCommands::popFromSeveral);
        table.add(
                CommandSpec.keyless("bzmpop", -5, "write", "blocking", "movablekeys"),
                2,
                SortedSetPopCommands::waitForSeveral);
    }

    private static void addForEnd(CommandTable table, String end, boolean isHighest) {
        table.add(CommandSpec.write("zpop" + end, -2).withFlags("write", "fast"), call -> pop(call, isHighest));
        table.add(
                CommandSpec.write("bzpop" + end, -3)
                        .withFlags("write", "blocking", "fast")
                        .withKeys(1, -2, 1),
                call -> waitForMember(call, isHighest));
    }

    private static Reply pop(Call call, boolean isHighest) {
        if (call.count() > 3) {
            throw CommandException.syntax();
        }
        boolean hasCount = call.count() == 3;
        long count = hasCount ? call.wholeFrom(0, 2, "ERR value is out of range, must be positive") : 1;
        List<ScoredMember> members = take(call, call.argument(1), isHighest, count);
        return hasCount ? MemberReply.of(members, true) : Reply.of(MemberReply.flat(members));
    }

    private static List<ScoredMember> take(Call call, Bytes key, boolean isHighest, long count) {
        Optional<SortedSetValue> set = call.keys().find(key, SortedSetValue.class);
        List<ScoredMember> members = set.map(value ->
                        value.members(new Ranks(0, (int) Math.min(count, value.size())), isHighest))
                .orElse(List.of());
        if (!members.isEmpty()) {
            HeapMeter.requireReply(members.stream().map(member -> Reply.of(member.member())));
            members.forEach(member -> set.get().remove(member.member()));
            call.keys().changed(key);
        }
        return members;
    }

    private static Reply waitForMember(Call call, boolean isHighest) {
        int last = call.count() - 1;
        List<Bytes> keys = call.argumentsFrom(1).subList(0, last - 1);
        return call.waitForElement(SortedSetValue.class, keys, call.timeout(last), key -> {
            List<ScoredMember> members = take(call, key, isHighest, 1);
            if (members.isEmpty()) {
                return Optional.empty();
            }
            call.replaceEffects(List.of(taken(key, isHighest, 1)));
            List<Reply> reply = new ArrayList<>(List.of(Reply.of(key)));
            reply.addAll(MemberReply.flat(members));
            return Optional.of(Reply.of(reply));
        });
    }

    private static List<Bytes> taken(Bytes key, boolean isHighest, int count) {
        return Call.command(isHighest ? "ZPOPMAX" : "ZPOPMIN", key, count);
    }

    private static Reply popFromSeveral(Call call) {
        SeveralSets sets = SeveralSets.read(call, 1);
        return sets.keys.stream()
                .flatMap(key -> sets.pop(call, key).stream())
                .findFirst()
                .orElse(Reply.NULL_ARRAY);
    }

    private static Reply waitForSeveral(Call call) {
        SeveralSets sets = SeveralSets.read(call, 2);
        return call.waitForElement(SortedSetValue.class, sets.keys, call.timeout(1), key -> sets.pop(call, key));
    }

    /** The arguments of {@code ZMPOP}: the first of these sorted sets that exists loses members. */
    private record SeveralSets(List<Bytes> keys, boolean isHighest, long most) {

        /** @param index of the number of keys */
        static SeveralSets read(Call call, int index) {
            long keyCount = call.wholeFrom(1, index, "ERR numkeys should be greater than 0");
            if (keyCount >= call.count() - index - 1) {
                throw CommandException.syntax();
            }
            int end = index + 1 + (int) keyCount;
            boolean isHighest = call.isWord(end, "max");
            if (!isHighest && !call.isWord(end, "min")) {
                throw CommandException.syntax();
            }
            long most = 1;
            if (call.count() > end + 1) {
                if (!call.isWord(end + 1, "count") || call.count() == end + 2) {
                    throw CommandException.syntax();
                }
                most = call.wholeFrom(1, end + 2, "ERR count should be greater than 0");
                if (call.count() > end + 3) {
                    throw CommandException.syntax();
                }
            }
            return new SeveralSets(call.argumentsFrom(index + 1).subList(0, (int) keyCount), isHighest, most);
        }

        Optional<Reply> pop(Call call, Bytes key) {
            List<ScoredMember> members = take(call, key, isHighest, most);
            if (members.isEmpty()) {
                return Optional.empty();
            }
            call.replaceEffects(List.of(taken(key, isHighest, members.size())));
            return Optional.of(Reply.array(
                    Reply.of(key),
                    Reply.of(members.stream()
                            .map(member -> Reply.of(MemberReply.flat(List.of(member))))
                            .toList())));
        }
    }
}
