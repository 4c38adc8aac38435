package io.embeddedcluster.rabbitmq.oracle;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Encodes the methods and the messages of a {@link Script}. */
final class Requests {
    /**
     * The verb, the two ids, and the fields. A type of {@link Bytes#field} takes the next word, and {@code 0} is the reserved ticket.
     * The flags of one octet have commas after them.
     */
    private static final Map<String, List<String>> METHODS = """
            start-ok 10 11 t s S s
            secure-ok 10 21 S
            tune-ok 10 31 2 4 2
            open 10 40 s s insist,
            disconnect 10 50 2 s 2 2
            disconnect-ok 10 51
            update-secret 10 70 S s
            channel 20 10 s
            flow 20 20 active,
            flow-ok 20 21 active,
            close 20 40 2 s 2 2
            close-ok 20 41
            access 30 10 s exclusive,
            exchange 40 10 0 s s passive,durable,auto-delete,internal,nowait, t
            delete-exchange 40 20 0 s if-unused,nowait,
            bind-exchange 40 30 0 s s s nowait, t
            unbind-exchange 40 40 0 s s s nowait, t
            queue 50 10 0 s passive,durable,exclusive,auto-delete,nowait, t
            bind 50 20 0 s s s nowait, t
            purge 50 30 0 s nowait,
            delete 50 40 0 s if-unused,if-empty,nowait,
            unbind 50 50 0 s s s t
            qos 60 10 4 2 global,
            consume 60 20 0 s s no-local,no-ack,exclusive,nowait, t
            cancel 60 30 s nowait,
            cancel-ok 60 31 s
            publish-method 60 40 0 s s mandatory,immediate,
            get 60 70 0 s no-ack,
            ack 60 80 8 multiple,
            reject 60 90 8 requeue,
            recover-async 60 100 requeue,
            recover 60 110 requeue,
            nack 60 120 8 multiple,requeue,
            confirm 85 10 nowait,
            tx 90 10
            commit 90 20
            rollback 90 30
            """.lines()
            .map(line -> List.of(line.split(" ", -1)))
            .collect(Collectors.toMap(words -> words.get(0), words -> words.subList(1, words.size())));

    /** The properties of a message in the order of their flags, each with its type before its name. */
    static final List<String> PROPERTIES = List.of(
            "scontent-type",
            "scontent-encoding",
            "theaders",
            "1delivery-mode",
            "1priority",
            "scorrelation-id",
            "sreply-to",
            "sexpiration",
            "smessage-id",
            "8timestamp",
            "stype",
            "suser-id",
            "sapp-id",
            "scluster-id");

    private Requests() {}

    /** {@return the payload of a method frame} A missing word stands for 0, an empty string or an empty table. */
    static String method(String verb, List<String> arguments) {
        List<String> fields = METHODS.get(verb);
        if (fields == null) {
            throw new IllegalArgumentException("verb: " + verb + " (expected: one of " + METHODS.keySet() + ")");
        }
        Deque<String> words = new ArrayDeque<>(arguments);
        String table = table(arguments);
        words.remove(table);
        List<String> flags = fields.stream()
                .filter(field -> field.endsWith(","))
                .flatMap(field -> Arrays.stream(field.split(",")))
                .toList();
        words.removeAll(flags);
        Bytes out = new Bytes().field('2', fields.get(0)).field('2', fields.get(1));
        for (String field : fields.subList(2, fields.size())) {
            if (field.endsWith(",")) {
                out.number(
                        flags.stream()
                                .filter(arguments::contains)
                                .mapToInt(flag -> 1 << flags.indexOf(flag))
                                .sum(),
                        1);
            } else if (field.equals("0")) {
                out.number(0, 2);
            } else {
                out.field(field.charAt(0), field.equals("t") ? table : words.isEmpty() ? "" : words.removeFirst());
            }
        }
        if (!words.isEmpty()) {
            throw new IllegalArgumentException(verb + " does not take " + words);
        }
        return out.toString();
    }

    static String table(List<String> arguments) {
        return arguments.stream()
                .filter(word -> word.startsWith("{"))
                .findFirst()
                .orElse("{}");
    }

    /** {@return the payload of a header frame} */
    static String header(int bodyBytes, String properties) {
        Map<String, String> given = Bytes.fields(properties);
        Bytes values = new Bytes();
        int flags = 0;
        for (int i = 0; i < PROPERTIES.size(); i++) {
            String word = given.remove(PROPERTIES.get(i).substring(1));
            if (word != null) {
                flags |= 0x8000 >> i;
                values.field(PROPERTIES.get(i).charAt(0), word);
            }
        }
        if (!given.isEmpty()) {
            throw new IllegalArgumentException("no message has the properties " + given.keySet());
        }
        return new Bytes()
                        .number(60, 2)
                        .number(0, 2)
                        .number(bodyBytes, 8)
                        .number(flags, 2)
                        .toString()
                + values;
    }
}
