package io.embeddedcluster.redis.internal.command.stream;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.data.stream.ConsumerGroup;
import io.embeddedcluster.redis.internal.data.stream.GroupConsumer;
import io.embeddedcluster.redis.internal.data.stream.StreamId;
import io.embeddedcluster.redis.internal.data.stream.StreamValue;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** {@code XINFO}, which shows the state of a stream, its groups and their consumers. */
final class StreamInfoCommands {

    private static final long DEFAULT_COUNT = 10;

    private StreamInfoCommands() {}

    /** Adds the commands. */
    static void addTo(CommandTable table) {
        table.add(CommandSpec.read("xinfo|consumers", 4).withKeys(2, 2, 1), StreamInfoCommands::consumers);
        table.add(CommandSpec.read("xinfo|groups", 3).withKeys(2, 2, 1), StreamInfoCommands::groups);
        table.add(CommandSpec.read("xinfo|stream", -3).withKeys(2, 2, 1), StreamInfoCommands::stream);
    }

    private static StreamValue find(Call call) {
        return call.keys()
                .find(call.argument(2), StreamValue.class)
                .orElseThrow(() -> new CommandException("ERR no such key"));
    }

    private static Reply consumers(Call call) {
        long now = call.nowMillis();
        return StreamSyntax.all(
                StreamSyntax.requireNamedGroup(call, find(call)).consumers(),
                consumer -> map(
                        "name", Reply.of(consumer.name()),
                        "pending", Reply.of(consumer.pending().size()),
                        "idle", Reply.of(Math.max(0, now - consumer.seenMillis())),
                        "inactive", Reply.of(inactive(consumer, now))));
    }

    private static long inactive(GroupConsumer consumer, long now) {
        return consumer.activeMillis() == GroupConsumer.NEVER ? GroupConsumer.NEVER : now - consumer.activeMillis();
    }

    private static Reply groups(Call call) {
        return StreamSyntax.all(
                find(call).groups().values(),
                group -> map(
                        "name", Reply.of(group.name()),
                        "consumers", Reply.of(group.consumers().size()),
                        "pending", Reply.of(group.pending().size()),
                        "last-delivered-id", StreamSyntax.reply(group.lastId()),
                        "entries-read", known(group.readCount()),
                        "lag", known(group.lag())));
    }

    private static Reply stream(Call call) {
        StreamValue stream = find(call);
        boolean isFull = call.count() > 3;
        long limit = isFull ? limit(call) : 1;
        List<Reply> fields = new ArrayList<>(fields(
                "length", Reply.of(stream.length()),
                "radix-tree-keys", Reply.of(stream.blockCount()),
                "radix-tree-nodes", Reply.of(stream.treeNodeCount()),
                "last-generated-id", StreamSyntax.reply(stream.lastId()),
                "max-deleted-entry-id", StreamSyntax.reply(stream.highestDeletedId()),
                "entries-added", Reply.of(stream.addedCount()),
                "recorded-first-entry-id", StreamSyntax.reply(stream.firstId())));
        fields.addAll(isFull ? details(stream, limit) : overview(stream));
        return Reply.map(fields);
    }

    private static long limit(Call call) {
        boolean hasCount = call.count() == 6 && call.isWord(4, "count");
        if (!call.isWord(3, "full") || (!hasCount && call.count() > 4)) {
            throw call.wrongForm();
        }
        long count = hasCount ? call.whole(5) : DEFAULT_COUNT;
        if (count == 0) {
            return Long.MAX_VALUE;
        }
        return count < 0 ? DEFAULT_COUNT : count;
    }

    private static List<Reply> overview(StreamValue stream) {
        return fields(
                "groups", Reply.of(stream.groups().size()),
                "first-entry", stream.first().map(StreamSyntax::reply).orElse(Reply.NULL),
                "last-entry", stream.last().map(StreamSyntax::reply).orElse(Reply.NULL));
    }

    private static List<Reply> details(StreamValue stream, long limit) {
        return fields(
                "entries", StreamSyntax.first(limit, stream.after(StreamId.MIN), StreamSyntax::reply),
                "groups", StreamSyntax.all(stream.groups().values(), group -> group(group, limit)));
    }

    private static Reply group(ConsumerGroup group, long limit) {
        return map(
                "name", Reply.of(group.name()),
                "last-delivered-id", StreamSyntax.reply(group.lastId()),
                "entries-read", known(group.readCount()),
                "lag", known(group.lag()),
                "pel-count", Reply.of(group.pending().size()),
                "pending",
                        StreamSyntax.first(
                                limit,
                                group.pending().values(),
                                entry -> Reply.array(
                                        StreamSyntax.reply(entry.id()),
                                        Reply.of(entry.consumer()),
                                        Reply.of(entry.deliveredMillis()),
                                        Reply.of(entry.deliveries()))),
                "consumers", StreamSyntax.all(group.consumers(), consumer -> consumer(consumer, limit)));
    }

    private static Reply consumer(GroupConsumer consumer, long limit) {
        return map(
                "name", Reply.of(consumer.name()),
                "seen-time", Reply.of(consumer.seenMillis()),
                "active-time", Reply.of(consumer.activeMillis()),
                "pel-count", Reply.of(consumer.pending().size()),
                "pending",
                        StreamSyntax.first(
                                limit,
                                consumer.pending().values(),
                                entry -> Reply.array(
                                        StreamSyntax.reply(entry.id()),
                                        Reply.of(entry.deliveredMillis()),
                                        Reply.of(entry.deliveries()))));
    }

    /** @param namesAndValues each name before its value */
    private static Reply map(Object... namesAndValues) {
        return Reply.map(fields(namesAndValues));
    }

    private static List<Reply> fields(Object... namesAndValues) {
        return Stream.of(namesAndValues)
                .map(part -> part instanceof Reply reply ? reply : Reply.of(String.valueOf(part)))
                .toList();
    }

    private static Reply known(OptionalLong number) {
        return number.isPresent() ? Reply.of(number.getAsLong()) : Reply.NULL;
    }
}
