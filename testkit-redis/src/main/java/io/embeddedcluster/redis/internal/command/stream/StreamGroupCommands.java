package io.embeddedcluster.redis.internal.command.stream;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.data.stream.ConsumerGroup;
import io.embeddedcluster.redis.internal.data.stream.GroupConsumer;
import io.embeddedcluster.redis.internal.data.stream.StreamId;
import io.embeddedcluster.redis.internal.data.stream.StreamValue;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/** {@code XGROUP}, which adds and removes the groups of a stream and their consumers. */
final class StreamGroupCommands {

    private StreamGroupCommands() {}

    /** Adds the commands. */
    static void addTo(CommandTable table) {
        table.add(CommandSpec.write("xgroup|create", -5).withKeys(2, 2, 1), StreamGroupCommands::create);
        table.add(CommandSpec.write("xgroup|createconsumer", 5).withKeys(2, 2, 1), StreamGroupCommands::createConsumer);
        table.add(
                CommandSpec.write("xgroup|delconsumer", 5).withFlags("write").withKeys(2, 2, 1),
                StreamGroupCommands::deleteConsumer);
        table.add(
                CommandSpec.write("xgroup|destroy", 4).withFlags("write").withKeys(2, 2, 1),
                StreamGroupCommands::destroy);
        table.add(
                CommandSpec.write("xgroup|setid", -5).withFlags("write").withKeys(2, 2, 1), StreamGroupCommands::setId);
    }

    private static Reply create(Call call) {
        OptionalLong readCount = OptionalLong.empty();
        boolean canAddStream = false;
        int at = 5;
        while (at < call.count()) {
            if (call.isWord(at, "mkstream")) {
                canAddStream = true;
                at++;
            } else {
                readCount = readCount(call, at);
                at += 2;
            }
        }
        Bytes key = call.argument(2);
        Optional<StreamValue> present = call.keys().find(key, StreamValue.class);
        if (!canAddStream) {
            requireKey(present);
        }
        if (call.count() > 8) {
            throw call.wrongForm();
        }
        StreamId after = call.isWord(4, "$")
                ? present.map(StreamValue::lastId).orElse(StreamId.MIN)
                : StreamSyntax.id(call.argument(4));
        StreamValue stream = present.orElseGet(StreamValue::new);
        if (present.isEmpty()) {
            call.keys().put(key, stream);
        }
        if (!stream.addGroup(call.argument(3), after, readCount)) {
            throw new CommandException("BUSYGROUP Consumer Group name already exists");
        }
        changeGroup(call);
        return Reply.OK;
    }

    private static OptionalLong readCount(Call call, int option) {
        if (!call.isWord(option, "entriesread") || option + 1 == call.count()) {
            throw call.wrongForm();
        }
        long count = call.whole(option + 1);
        if (count < -1) {
            throw new CommandException("ERR value for ENTRIESREAD must be positive or -1");
        }
        return count == -1 ? OptionalLong.empty() : OptionalLong.of(count);
    }

    private static StreamValue requireKey(Optional<StreamValue> stream) {
        return stream.orElseThrow(
                () -> new CommandException(
                        "ERR The XGROUP subcommand requires the key to exist. "
                                + "Note that for CREATE you may want to use the MKSTREAM option to create an empty stream automatically."));
    }

    private static StreamValue stream(Call call) {
        return requireKey(call.keys().find(call.argument(2), StreamValue.class));
    }

    private static ConsumerGroup group(Call call) {
        return StreamSyntax.requireNamedGroup(call, stream(call));
    }

    private static Reply setId(Call call) {
        OptionalLong readCount = OptionalLong.empty();
        for (int at = 5; at < call.count(); at += 2) {
            readCount = readCount(call, at);
        }
        ConsumerGroup group = group(call);
        if (call.count() > 7) {
            throw call.wrongForm();
        }
        String id = call.argument(4).text();
        group.setLastId(id.equals("$") ? group.stream().lastId() : StreamSyntax.limit(id, 0), readCount);
        changeGroup(call);
        return Reply.OK;
    }

    private static Reply destroy(Call call) {
        boolean isRemoved = stream(call).removeGroup(call.argument(3));
        if (isRemoved) {
            changeGroup(call);
            call.keys().wake(call.argument(2));
        }
        return Reply.of(isRemoved);
    }

    private static Reply createConsumer(Call call) {
        ConsumerGroup group = group(call);
        Bytes name = call.argument(4);
        if (group.consumer(name).isPresent()) {
            return Reply.of(false);
        }
        group.seeConsumer(name, call.nowMillis());
        changeGroup(call);
        return Reply.of(true);
    }

    private static Reply deleteConsumer(Call call) {
        ConsumerGroup group = group(call);
        Optional<GroupConsumer> consumer = group.consumer(call.argument(4));
        if (consumer.isEmpty()) {
            return Reply.of(0);
        }
        changeGroup(call);
        return Reply.of(group.removeConsumer(consumer.get()));
    }

    private static void changeGroup(Call call) {
        StreamSyntax.changeGroup(call);
        call.addEvent(call.argument(2), "xgroup-" + call.argument(1).text().toLowerCase(Locale.ROOT));
    }
}
