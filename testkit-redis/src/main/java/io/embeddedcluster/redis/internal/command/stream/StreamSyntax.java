package io.embeddedcluster.redis.internal.command.stream;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.data.stream.ConsumerGroup;
import io.embeddedcluster.redis.internal.data.stream.GroupConsumer;
import io.embeddedcluster.redis.internal.data.stream.StreamEffects;
import io.embeddedcluster.redis.internal.data.stream.StreamEntry;
import io.embeddedcluster.redis.internal.data.stream.StreamId;
import io.embeddedcluster.redis.internal.data.stream.StreamValue;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Ids, options and entries as several commands for streams read and write them. */
final class StreamSyntax {

    /** The sequence of the last possible id of a millisecond. */
    private static final long HIGHEST = -1;

    private StreamSyntax() {}

    /** {@return an id; {@code 5} means {@code 5-0}} */
    static StreamId id(Bytes argument) {
        return StreamId.parse(argument.text(), 0).orElseThrow(StreamSyntax::invalidId);
    }

    static List<StreamId> ids(List<Bytes> arguments) {
        return arguments.stream().map(StreamSyntax::id).toList();
    }

    static CommandException invalidId() {
        return new CommandException("ERR Invalid stream ID specified as stream command argument");
    }

    /** {@return the lowest id of a range. A parenthesis before an id excludes this id, and {@code 5} means {@code 5-0}} */
    static StreamId from(Bytes argument) {
        String text = argument.text();
        return text.length() > 1 && text.startsWith("(")
                ? id(argument.slice(1, argument.length()))
                        .next()
                        .orElseThrow(() -> new CommandException("ERR invalid start ID for the interval"))
                : limit(text, 0);
    }

    /** {@return the highest id of a range, as in {@link #from}. But {@code 5} means the last possible id of this millisecond} */
    static StreamId to(Bytes argument) {
        String text = argument.text();
        return text.length() > 1 && text.startsWith("(")
                ? StreamId.parse(text.substring(1), HIGHEST)
                        .orElseThrow(StreamSyntax::invalidId)
                        .previous()
                        .orElseThrow(() -> new CommandException("ERR invalid end ID for the interval"))
                : limit(text, HIGHEST);
    }

    /** {@return an id, the lowest one for {@code -}, or the highest one for {@code +}} */
    static StreamId limit(String text, long missingSequence) {
        return switch (text) {
            case "-" -> StreamId.MIN;
            case "+" -> StreamId.MAX;
            default -> StreamId.parse(text, missingSequence).orElseThrow(StreamSyntax::invalidId);
        };
    }

    /** {@return a group; empty if the stream or the group is missing} */
    static Optional<ConsumerGroup> group(Call call, Bytes key, Bytes name) {
        return call.keys()
                .find(key, StreamValue.class)
                .map(stream -> stream.groups().get(name));
    }

    /** {@return the group of a command whose first arguments are a key and a group} */
    static ConsumerGroup requireGroup(Call call) {
        return group(call, call.argument(1), call.argument(2))
                .orElseThrow(() -> new CommandException(
                        "NOGROUP No such key '" + call.argument(1) + "' or consumer group '" + call.argument(2) + "'"));
    }

    /** {@return the group of a subcommand of {@code XGROUP} or {@code XINFO}} */
    static ConsumerGroup requireNamedGroup(Call call, StreamValue stream) {
        ConsumerGroup group = stream.groups().get(call.argument(3));
        if (group == null) {
            throw new CommandException("NOGROUP No such consumer group '" + call.argument(3) + "' for key name '"
                    + call.argument(2) + "'");
        }
        return group;
    }

    /**
     * Returns the consumer with this name, which asks for entries now. Adds the consumer if it is missing.
     *
     * @param effects of the command
     */
    static GroupConsumer seeConsumer(Call call, Bytes key, ConsumerGroup group, Bytes name, List<List<Bytes>> effects) {
        if (group.consumer(name).isEmpty()) {
            call.addEvent(key, "xgroup-createconsumer");
            effects.add(StreamEffects.addConsumer(key, group, name));
        }
        return group.seeConsumer(name, call.nowMillis());
    }

    /** The request has changed only a group, so the key counts as unchanged. But replicas must repeat the request. */
    static void changeGroup(Call call) {
        call.replaceEffects(List.of(call.argumentsFrom(0)));
    }

    static Reply reply(StreamId id) {
        return Reply.of(id.toString());
    }

    static Reply reply(StreamEntry entry) {
        return Reply.array(
                reply(entry.id()),
                Reply.of(entry.fields().stream().map(Reply::of).toList()));
    }

    /** {@return an array with one element for each value} */
    static <T> Reply all(Collection<T> values, Function<T, Reply> form) {
        return first(Long.MAX_VALUE, values, form);
    }

    /** {@return an array with one element for each of the first values} */
    static <T> Reply first(long limit, Collection<T> values, Function<T, Reply> form) {
        return Reply.of(lazily(values).limit(limit).map(form).toList());
    }

    /** {@return the values of a part of a tree} Their own stream would first count all of them. */
    static <T> Stream<T> lazily(Collection<T> values) {
        return StreamSupport.stream(Spliterators.spliteratorUnknownSize(values.iterator(), Spliterator.ORDERED), false);
    }
}
