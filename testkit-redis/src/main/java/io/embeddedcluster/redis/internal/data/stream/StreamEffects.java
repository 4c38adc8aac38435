package io.embeddedcluster.redis.internal.data.stream;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Commands that give a replica the same streams and groups, at any time. */
public final class StreamEffects {

    private static final List<Bytes> NO_FIELDS = List.of(Bytes.EMPTY, Bytes.EMPTY);

    private static final Bytes CLAIM = Bytes.of("XCLAIM");
    private static final int CLAIM_WORDS_BEFORE_OPTIONS = 6;

    private StreamEffects() {}

    /** {@return the command that gives a pending entry the same consumer, time and number of deliveries} */
    public static List<Bytes> claim(Bytes key, ConsumerGroup group, PendingEntry entry) {
        return Call.command(
                CLAIM,
                key,
                group.name(),
                entry.consumer(),
                0,
                entry.id(),
                "TIME",
                entry.deliveredMillis(),
                "RETRYCOUNT",
                entry.deliveries(),
                "FORCE",
                "JUSTID",
                "LASTID",
                group.lastId());
    }

    /**
     * Returns the part of a command that is the same on a master and its replicas. If a consumer reads a pending entry again, Redis changes
     * the time and the number of deliveries only on the master.
     */
    public static List<Bytes> replicatedPart(List<Bytes> command) {
        return command.get(0).equals(CLAIM) ? command.subList(0, CLAIM_WORDS_BEFORE_OPTIONS) : command;
    }

    /** {@return the command that lets a group continue after the same entry} */
    public static List<Bytes> move(Bytes key, ConsumerGroup group) {
        return Call.command("XGROUP", "SETID", key, group.name(), group.lastId(), "ENTRIESREAD", readCount(group));
    }

    private static long readCount(ConsumerGroup group) {
        return group.readCount().orElse(-1);
    }

    /** {@return the command that adds a consumer} */
    public static List<Bytes> addConsumer(Bytes key, ConsumerGroup group, Bytes consumer) {
        // Reference redis#single-commands: `XINFO CONSUMERS` on a replica | a consumer's idle time starts when the
        // replica copies the stream
        return Call.command("XGROUP", "CREATECONSUMER", key, group.name(), consumer);
    }

    /** {@return the commands that make a stream} */
    static List<List<Bytes>> all(Bytes key, StreamValue stream) {
        List<List<Bytes>> commands = new ArrayList<>();
        // A deleted entry can still be pending. So the replica first gets it without fields, and deletes it again.
        Map<StreamId, StreamEntry> entries = new TreeMap<>();
        stream.groups().values().stream()
                .flatMap(group -> group.pending().keySet().stream())
                .forEach(id -> entries.put(id, new StreamEntry(id, NO_FIELDS)));
        stream.after(StreamId.MIN).forEach(entry -> entries.put(entry.id(), entry));
        if (entries.isEmpty()) {
            commands.add(Call.command("XADD", key, "MAXLEN", 0, "0-1", "", ""));
        }
        for (StreamEntry entry : entries.values()) {
            List<Bytes> command = Call.command("XADD", key, entry.id());
            command.addAll(entry.fields());
            commands.add(command);
        }
        stream.groups().values().forEach(group -> addGroup(key, group, commands));
        entries.keySet().removeIf(id -> stream.find(id).isPresent());
        if (!entries.isEmpty()) {
            commands.add(remove(key, stream, entries.keySet()));
        }
        commands.add(Call.command(
                "XSETID",
                key,
                stream.lastId(),
                "ENTRIESADDED",
                stream.addedCount(),
                "MAXDELETEDID",
                stream.highestDeletedId()));
        return commands;
    }

    private static List<Bytes> remove(Bytes key, StreamValue stream, Set<StreamId> ids) {
        if (stream.highestDeletedId().equals(StreamId.MIN)) {
            return Call.command("XTRIM", key, "MAXLEN", stream.length());
        }
        List<Bytes> command = Call.command("XDEL", key);
        ids.forEach(id -> command.add(Bytes.of(id.toString())));
        return command;
    }

    private static void addGroup(Bytes key, ConsumerGroup group, List<List<Bytes>> commands) {
        commands.add(
                Call.command("XGROUP", "CREATE", key, group.name(), group.lastId(), "ENTRIESREAD", readCount(group)));
        group.consumers().forEach(consumer -> commands.add(addConsumer(key, group, consumer.name())));
        group.pending().values().forEach(entry -> commands.add(claim(key, group, entry)));
    }
}
