package io.embeddedcluster.redis.internal.command.stream;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.data.stream.ConsumerGroup;
import io.embeddedcluster.redis.internal.data.stream.GroupConsumer;
import io.embeddedcluster.redis.internal.data.stream.PendingEntry;
import io.embeddedcluster.redis.internal.data.stream.StreamId;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;

/** {@code XPENDING}, which shows the entries that no consumer has acknowledged, and {@code XACK}. */
final class StreamPendingCommands {

    private StreamPendingCommands() {}

    /** Adds the commands. */
    static void addTo(CommandTable table) {
        table.add(CommandSpec.write("xack", -4).withFlags("write", "fast"), StreamPendingCommands::acknowledge);
        table.add(CommandSpec.read("xpending", -3), StreamPendingCommands::pending);
    }

    private static Reply pending(Call call) {
        if (call.count() == 3) {
            return summary(StreamSyntax.requireGroup(call));
        }
        if (call.count() < 6 || call.count() > 9) {
            throw CommandException.syntax();
        }
        long minIdle = 0;
        int at = 3;
        if (call.isWord(at, "idle")) {
            minIdle = call.whole(at + 1);
            at += 2;
            if (call.count() < at + 3) {
                throw CommandException.syntax();
            }
        }
        long count = Math.max(0, call.whole(at + 2));
        StreamId from = StreamSyntax.from(call.argument(at));
        StreamId to = StreamSyntax.to(call.argument(at + 1));
        ConsumerGroup group = StreamSyntax.requireGroup(call);
        NavigableMap<StreamId, PendingEntry> pending = group.pending();
        if (at + 3 < call.count()) {
            Optional<GroupConsumer> consumer = group.consumer(call.argument(at + 3));
            if (consumer.isEmpty()) {
                return Reply.array();
            }
            pending = consumer.get().pending();
        }
        return rows(pending.tailMap(from, true), to, minIdle, count, call.nowMillis());
    }

    private static Reply summary(ConsumerGroup group) {
        NavigableMap<StreamId, PendingEntry> pending = group.pending();
        if (pending.isEmpty()) {
            return Reply.array(Reply.of(0), Reply.NULL, Reply.NULL, Reply.NULL_ARRAY);
        }
        List<GroupConsumer> owners = group.consumers().stream()
                .filter(consumer -> !consumer.pending().isEmpty())
                .toList();
        return Reply.array(
                Reply.of(pending.size()),
                StreamSyntax.reply(pending.firstKey()),
                StreamSyntax.reply(pending.lastKey()),
                StreamSyntax.all(
                        owners,
                        consumer -> Reply.array(
                                Reply.of(consumer.name()),
                                Reply.of(String.valueOf(consumer.pending().size())))));
    }

    private static Reply rows(
            NavigableMap<StreamId, PendingEntry> pending, StreamId to, long minIdle, long count, long nowMillis) {
        List<PendingEntry> entries = StreamSyntax.lazily(pending.values())
                .takeWhile(entry -> !entry.id().isAfter(to))
                .filter(entry -> minIdle == 0 || nowMillis - entry.deliveredMillis() >= minIdle)
                .limit(count)
                .toList();
        return StreamSyntax.all(
                entries,
                entry -> Reply.array(
                        StreamSyntax.reply(entry.id()),
                        Reply.of(entry.consumer()),
                        Reply.of(Math.max(0, nowMillis - entry.deliveredMillis())),
                        Reply.of(entry.deliveries())));
    }

    private static Reply acknowledge(Call call) {
        Optional<ConsumerGroup> group = StreamSyntax.group(call, call.argument(1), call.argument(2));
        if (group.isEmpty()) {
            return Reply.of(0);
        }
        List<StreamId> ids = StreamSyntax.ids(call.argumentsFrom(3));
        long acknowledged = ids.stream().filter(group.get()::forget).count();
        if (acknowledged > 0) {
            StreamSyntax.changeGroup(call);
        }
        return Reply.of(acknowledged);
    }
}
