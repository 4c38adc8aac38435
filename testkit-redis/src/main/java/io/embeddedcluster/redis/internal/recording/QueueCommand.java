package io.embeddedcluster.redis.internal.recording;

import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.queue.QueueEvent;
import io.embeddedcluster.internal.queue.QueueEvent.Kind;
import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.data.ListValue;
import io.embeddedcluster.redis.internal.data.stream.StreamValue;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Turns one command and its reply into events of queues. An element of a list has no id, so its text is its id. A move to another list is a delivery, and
 * the removal from this other list acknowledges it.
 */
record QueueCommand(QueueRecording recording, Call call, Consumer<QueueEvent> events) {

    private static final Set<String> ONLY_DISCARDING =
            Set.of("del", "unlink", "ltrim", "xtrim", "xdel", "expire", "pexpire", "expireat", "pexpireat");

    void read(CommandTable.Entry command, Reply reply) {
        List<Reply> parts = parts(reply);
        switch (command.spec().name()) {
            case "lpush", "rpush", "lpushx", "rpushx" -> pushed(reply);
            case "lpop", "rpop" ->
                (reply instanceof Reply.Bulk ? List.of(reply) : parts)
                        .forEach(element -> popped(call.argument(1), element));
            case "blpop", "brpop" -> pairs(parts, (key, element) -> popped(bytes(key), element));
            case "lmpop", "blmpop" ->
                pairs(parts, (key, elements) -> parts(elements).forEach(element -> popped(bytes(key), element)));
            case "lmove", "blmove", "rpoplpush", "brpoplpush" -> moved(reply);
            case "lrem" -> removed(reply);
            case "xadd" -> added(reply);
            case "xgroup|create" -> gotGroup(call.argument(2));
            case "xread", "xreadgroup" -> pairs(parts, (key, entries) -> delivered(bytes(key), entries));
            case "xclaim" -> claimed(reply);
            case "xautoclaim" -> claimed(parts.get(1));
            case "xack" ->
                call.argumentsFrom(3)
                        .forEach(id -> tell(
                                Kind.ACKNOWLEDGED,
                                queue(call.argument(1)),
                                id.text(),
                                call.argument(2).text()));
            case "flushall", "flushdb", "swapdb" ->
                recording.names().forEach(queue -> changed(queue, call.name().equals("swapdb")));
            default -> changedOtherwise(command);
        }
    }

    private void pushed(Reply length) {
        List<Bytes> elements = call.argumentsFrom(2);
        if (!length.equals(Reply.of(0))) {
            String queue = queue(call.argument(1), length.equals(Reply.of(elements.size())));
            elements.forEach(element -> sent(queue, element, ""));
        }
    }

    private void sent(String queue, Bytes element, String group) {
        send(queue, id(element), Map.of("value", RecordText.whole(element.toBuffer())), group);
    }

    private void popped(Bytes key, Reply element) {
        String queue = queue(key);
        tell(Kind.TAKEN, queue, id(bytes(element)), "");
        acknowledgeAtOrigin(queue, id(bytes(element)));
    }

    private void moved(Reply reply) {
        if (reply instanceof Reply.Bulk element) {
            String id = id(element.bytes());
            String from = queue(call.argument(1));
            String to = queue(
                    call.argument(2),
                    call.keys()
                            .find(call.argument(2), ListValue.class)
                            .filter(list -> list.size() == 1)
                            .isPresent());
            tell(Kind.DELIVERED, from, id, "");
            sent(to, element.bytes(), QueueEvent.MOVED);
            if (!recording.takeOrigin(from, id).equals(Optional.of(to))
                    && !from.equals(to)) { // else the element goes back
                recording.moved(id, from, to);
            }
        }
    }

    private void removed(Reply count) {
        if (!count.equals(Reply.of(0))) {
            String queue = queue(call.argument(1));
            tell(Kind.ACKNOWLEDGED, queue, id(call.argument(3)), "");
            acknowledgeAtOrigin(queue, id(call.argument(3)));
        }
    }

    private void acknowledgeAtOrigin(String list, String id) {
        recording.takeOrigin(list, id).ifPresent(origin -> tell(Kind.ACKNOWLEDGED, origin, id, ""));
    }

    private void added(Reply reply) {
        if (reply instanceof Reply.Bulk id) {
            String queue = queue(call.argument(1), true); // each entry has its own id, so older entries do not matter
            call.keys()
                    .find(call.argument(1), StreamValue.class)
                    .flatMap(StreamValue::last)
                    .ifPresent(entry -> {
                        Map<String, String> fields = new LinkedHashMap<>();
                        pairs(
                                entry.fields(),
                                (name, value) -> fields.put(
                                        RecordText.whole(name.toBuffer()), RecordText.whole(value.toBuffer())));
                        send(queue, id.bytes().text(), fields, "");
                    });
            if (hasWord("maxlen") || hasWord("minid")) {
                changed(queue, false);
            }
        }
    }

    /** A stream can exist without an entry, and a check must then know its name. */
    private void gotGroup(Bytes key) {
        if (call.keys()
                .find(key, StreamValue.class)
                .filter(stream -> stream.last().isEmpty())
                .isPresent()) {
            recording.add(place(key));
        }
    }

    /** A reader without a group is a group of its own. */
    private void delivered(Bytes key, Reply entries) {
        List<Bytes> words = call.argumentsFrom(0);
        String group = call.name().equals("xread")
                ? ""
                : IntStream.range(1, words.size())
                        .filter(i -> words.get(i - 1).isWord("group"))
                        .mapToObj(i -> words.get(i).text())
                        .findFirst()
                        .orElse("");
        entryIds(entries)
                .forEach(id -> tell(hasWord("noack") ? Kind.TAKEN : Kind.DELIVERED, queue(key, true), id, group));
    }

    private void claimed(Reply entries) {
        entryIds(entries)
                .forEach(id -> tell(
                        Kind.DELIVERED,
                        queue(call.argument(1), true),
                        id,
                        call.argument(2).text()));
    }

    /** With {@code JUSTID}, the reply has the ids alone. */
    private static List<String> entryIds(Reply entries) {
        return parts(entries).stream()
                .map(entry -> parts(entry).stream().findFirst().orElse(entry))
                .filter(Reply.Bulk.class::isInstance)
                .map(id -> bytes(id).text())
                .toList();
    }

    private void changedOtherwise(CommandTable.Entry command) {
        String name = command.spec().name();
        if (command.spec().flags().contains("write")
                && !name.startsWith("xgroup")
                && !name.equals("xsetid")
                && !name.equals("persist")) {
            command.keys().apply(call.argumentsFrom(0)).stream()
                    .map(key -> place(key).name())
                    .filter(queue -> recording.place(queue).isPresent())
                    .forEach(queue -> changed(queue, !ONLY_DISCARDING.contains(name)));
        }
    }

    private void changed(String queue, boolean mayHaveGrown) {
        tell(Kind.DISCARDED, queue, "", "");
        if (mayHaveGrown) {
            tell(Kind.UNSEEN, queue, "", "");
        }
    }

    private String queue(Bytes key) {
        return queue(key, false);
    }

    /** @param wasEmpty whether the queue had no messages before this command */
    private String queue(Bytes key, boolean wasEmpty) {
        QueueRecording.Place place = place(key);
        if (recording.add(place) && !wasEmpty) {
            tell(Kind.UNSEEN, place.name(), "", "");
        }
        return place.name();
    }

    private QueueRecording.Place place(Bytes key) {
        return new QueueRecording.Place(call.client().database(), key);
    }

    private void send(String queue, String id, Map<String, String> fields, String group) {
        events.accept(new QueueEvent(
                Kind.SENT,
                queue,
                id,
                fields,
                group,
                "",
                QueueEvent.Answer.WAITING,
                recording.log().tick()));
    }

    private void tell(Kind kind, String queue, String id, String group) {
        events.accept(new QueueEvent(
                kind,
                queue,
                id,
                Map.of(),
                group,
                "",
                QueueEvent.Answer.WAITING,
                recording.log().tick()));
    }

    private boolean hasWord(String word) {
        return call.argumentsFrom(1).stream().anyMatch(argument -> argument.isWord(word));
    }

    private static String id(Bytes element) {
        return RecordText.of(element.toBuffer());
    }

    private static Bytes bytes(Reply bulk) {
        return ((Reply.Bulk) bulk).bytes();
    }

    private static List<Reply> parts(Reply reply) {
        if (reply instanceof Reply.ByKey byKey) {
            return byKey.flat();
        }
        return reply instanceof Reply.Many many ? many.elements() : List.of();
    }

    private static <T> void pairs(List<T> flat, BiConsumer<T, T> action) {
        for (int i = 0; i + 1 < flat.size(); i += 2) {
            action.accept(flat.get(i), flat.get(i + 1));
        }
    }
}
