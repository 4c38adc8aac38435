package io.embeddedcluster.redis.internal.command.stream;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.data.stream.ConsumerGroup;
import io.embeddedcluster.redis.internal.data.stream.GroupConsumer;
import io.embeddedcluster.redis.internal.data.stream.PendingEntry;
import io.embeddedcluster.redis.internal.data.stream.StreamEffects;
import io.embeddedcluster.redis.internal.data.stream.StreamEntry;
import io.embeddedcluster.redis.internal.data.stream.StreamId;
import io.embeddedcluster.redis.internal.data.stream.StreamValue;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.HeapMeter;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** {@code XREAD} and {@code XREADGROUP}, which can wait for new entries. */
final class StreamReadCommands {

    /** Stands for {@code >}, the entries that the group has not received. The last possible id means the same. */
    private static final StreamId NEW_ENTRIES = StreamId.MAX;

    private StreamReadCommands() {}

    /** Adds the commands. */
    static void addTo(CommandTable table) {
        table.add(
                new CommandSpec("xread", -4, Set.of("readonly", "blocking", "movablekeys"), 0, 0, 0),
                StreamReadOptions::keys,
                StreamReadCommands::read);
        table.add(
                new CommandSpec("xreadgroup", -7, Set.of("write", "blocking", "movablekeys"), 0, 0, 0),
                StreamReadOptions::keys,
                StreamReadCommands::readGroup);
    }

    private static Reply read(Call call) {
        StreamReadOptions options = StreamReadOptions.parse(call, false);
        List<StreamId> positions = new ArrayList<>();
        for (int i = 0; i < options.keys().size(); i++) {
            Optional<StreamValue> stream = call.keys().find(options.keys().get(i), StreamValue.class);
            positions.add(position(stream, options.positions().get(i)));
        }
        return answer(call, options, () -> entriesAfter(call, options, positions));
    }

    private static StreamId position(Optional<StreamValue> stream, Bytes argument) {
        return switch (argument.text()) {
            case "$" -> stream.map(StreamValue::lastId).orElse(StreamId.MIN);
            // The client reads the last entry, so it begins after the entry before the last.
            case "+" ->
                stream.flatMap(all -> StreamSyntax.lazily(all.reverseRange(StreamId.MIN, StreamId.MAX))
                                .skip(1)
                                .findFirst())
                        .map(StreamEntry::id)
                        .orElse(StreamId.MIN);
            case ">" ->
                throw new CommandException("ERR The > ID can be specified only when calling XREADGROUP using "
                        + "the GROUP <group> <consumer> option.");
            default -> StreamSyntax.id(argument);
        };
    }

    private static List<Reply> entriesAfter(Call call, StreamReadOptions options, List<StreamId> positions) {
        List<Reply> found = new ArrayList<>();
        for (int i = 0; i < positions.size(); i++) {
            Bytes key = options.keys().get(i);
            // While the client waits, the key can get a value of another type.
            Optional<StreamValue> stream =
                    call.keys().find(key).filter(StreamValue.class::isInstance).map(StreamValue.class::cast);
            if (stream.isPresent() && !stream.get().after(positions.get(i)).isEmpty()) {
                found.add(Reply.of(key));
                found.add(
                        StreamSyntax.first(options.limit(), stream.get().after(positions.get(i)), StreamSyntax::reply));
            }
        }
        return found;
    }

    /**
     * Waits if the client wants it and there is nothing yet.
     *
     * @param attempt returns keys and their entries
     */
    private static Reply answer(Call call, StreamReadOptions options, Supplier<List<Reply>> attempt) {
        List<Reply> found = attempt.get();
        if (!found.isEmpty()) {
            return new Reply.ByKey(found);
        }
        if (options.timeout().isEmpty()) {
            return Reply.NULL_ARRAY;
        }
        return call.waitFor(options.keys(), options.timeout().get(), changed -> {
            List<Reply> later = attempt.get();
            return later.isEmpty() ? Optional.empty() : Optional.of(new Reply.ByKey(later));
        });
    }

    private static Reply readGroup(Call call) {
        StreamReadOptions options = StreamReadOptions.parse(call, true);
        List<StreamId> positions = new ArrayList<>();
        for (int i = 0; i < options.keys().size(); i++) {
            group(call, options, options.keys().get(i));
            positions.add(groupPosition(options.positions().get(i)));
        }
        List<List<Bytes>> newConsumers = new ArrayList<>();
        return answer(call, options, () -> deliver(call, options, positions, newConsumers));
    }

    private static ConsumerGroup group(Call call, StreamReadOptions options, Bytes key) {
        Bytes name = options.reader().get(0);
        return StreamSyntax.group(call, key, name)
                .orElseThrow(() -> new CommandException("NOGROUP No such key '" + key + "' or consumer group '" + name
                        + "' in XREADGROUP with GROUP option"));
    }

    private static StreamId groupPosition(Bytes argument) {
        return switch (argument.text()) {
            case ">" -> NEW_ENTRIES;
            case "$" ->
                throw new CommandException(
                        "ERR The $ ID is meaningless in the context of XREADGROUP: you want to read the history of this "
                                + "consumer by specifying a proper ID, or use the > ID to get new messages. The $ ID would "
                                + "just return an empty result set.");
            default -> StreamSyntax.id(argument);
        };
    }

    private static List<Reply> deliver(
            Call call, StreamReadOptions options, List<StreamId> positions, List<List<Bytes>> newConsumers) {
        List<ConsumerGroup> groups =
                options.keys().stream().map(key -> group(call, options, key)).toList();
        HeapMeter.requireReply(IntStream.range(0, groups.size())
                .boxed()
                .flatMap(i -> next(groups.get(i), options.reader().get(1), positions.get(i))
                        .limit(options.limit()))
                .map(StreamSyntax::reply));
        List<Reply> found = new ArrayList<>();
        List<List<Bytes>> effects = new ArrayList<>();
        for (int i = 0; i < groups.size(); i++) {
            ConsumerGroup group = groups.get(i);
            Bytes key = options.keys().get(i);
            GroupConsumer consumer =
                    StreamSyntax.seeConsumer(call, key, group, options.reader().get(1), newConsumers);
            if (!positions.get(i).equals(NEW_ENTRIES)) {
                found.add(Reply.of(key));
                found.add(history(group, consumer, positions.get(i), options.limit(), call.nowMillis()));
                continue;
            }
            List<StreamEntry> entries =
                    group.deliver(consumer, options.limit(), options.isAcknowledged(), call.nowMillis());
            if (!entries.isEmpty()) {
                found.add(Reply.of(key));
                found.add(StreamSyntax.all(entries, StreamSyntax::reply));
                effects.addAll(effects(key, group, entries));
            }
        }
        effects.addAll(0, newConsumers);
        call.replaceEffects(effects);
        return found;
    }

    /** {@return the entries that a consumer would get from this position on} */
    private static Stream<StreamEntry> next(ConsumerGroup group, Bytes consumer, StreamId position) {
        if (position.equals(NEW_ENTRIES)) {
            return StreamSyntax.lazily(group.stream().after(group.lastId()));
        }
        return group.consumer(consumer).stream()
                .flatMap(known -> StreamSyntax.lazily(
                        known.pending().tailMap(position, false).keySet()))
                .flatMap(id -> group.stream().find(id).stream());
    }

    /** {@return what a consumer has received and not acknowledged. A real server does not tell its replicas that it was delivered again} */
    private static Reply history(
            ConsumerGroup group, GroupConsumer consumer, StreamId after, long limit, long nowMillis) {
        List<PendingEntry> pending = StreamSyntax.lazily(
                        consumer.pending().tailMap(after, false).values())
                .limit(limit)
                .toList();
        return StreamSyntax.first(
                limit,
                pending,
                entry -> group.stream()
                        .find(entry.id())
                        .map(present -> {
                            group.assign(entry.deliveredAgain(nowMillis));
                            return StreamSyntax.reply(present);
                        })
                        .orElseGet(() -> Reply.array(StreamSyntax.reply(entry.id()), Reply.NULL_ARRAY)));
    }

    private static List<List<Bytes>> effects(Bytes key, ConsumerGroup group, List<StreamEntry> delivered) {
        List<List<Bytes>> effects = new ArrayList<>();
        for (StreamEntry entry : delivered) {
            group.pending(entry.id()).ifPresent(pending -> effects.add(StreamEffects.claim(key, group, pending)));
        }
        // Only this command tells a replica how many entries the group has read.
        effects.add(StreamEffects.move(key, group));
        return effects;
    }
}
