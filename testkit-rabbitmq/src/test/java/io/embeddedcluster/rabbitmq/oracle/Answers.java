package io.embeddedcluster.rabbitmq.oracle;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Shows the frames of a server as text, with the type of each value and in the order of the wire. */
final class Answers {
    /** The ids, the name, and the types of the fields as {@link Bytes#field} has them. */
    private static final Map<String, List<String>> METHODS = """
            10.10 start 11tSS
            10.30 tune 242
            10.41 open-ok s
            10.50 disconnect 2s22
            10.51 disconnect-ok -
            10.71 update-secret-ok -
            20.11 channel-ok S
            20.21 flow-ok 1
            20.40 close 2s22
            20.41 close-ok -
            30.11 access-ok 2
            40.11 exchange-ok -
            40.21 delete-exchange-ok -
            40.31 bind-exchange-ok -
            40.51 unbind-exchange-ok -
            50.11 queue-ok s44
            50.21 bind-ok -
            50.31 purge-ok 4
            50.41 delete-ok 4
            50.51 unbind-ok -
            60.11 qos-ok -
            60.21 consume-ok s
            60.30 cancel s1
            60.31 cancel-ok s
            60.50 return 2sss
            60.60 deliver s81ss
            60.71 get-ok 81ss4
            60.72 get-empty s
            60.80 ack 81
            60.111 recover-ok -
            60.120 nack 81
            85.11 confirm-ok -
            90.11 tx-ok -
            90.21 commit-ok -
            90.31 rollback-ok -
            """.lines()
            .map(line -> List.of(line.split(" ", -1)))
            .collect(Collectors.toMap(words -> words.get(0), words -> words.subList(1, 3)));

    /** These properties name the maker and the machine of a server. */
    private static final List<String> OWN_PROPERTIES = List.of("cluster_name", "copyright", "information", "platform");

    private static final long SECONDS_OF_NOW = 600;

    private final ByteBuffer in;

    Answers(ByteBuffer in) {
        this.in = in;
    }

    /** {@return the name and the fields of a method} */
    List<String> method() {
        String ids = number(2) + "." + number(2);
        List<String> known = METHODS.getOrDefault(ids, List.of(ids, "-"));
        List<String> words = new ArrayList<>(known.subList(0, 1));
        known.get(1).replace("-", "").chars().forEach(type -> words.add(field((char) type)));
        if (words.get(0).equals("start")) {
            // RabbitMQ names its mechanisms in any order.
            words.set(4, Arrays.stream(words.get(4).split(" ")).sorted().collect(Collectors.joining(" ")));
        }
        if (in.hasRemaining()) {
            words.add("and " + text(in.remaining()));
        }
        return words;
    }

    /** {@return the properties after the size in a header frame} */
    String properties() {
        long flags = number(2);
        StringJoiner all = new StringJoiner(",", "{", "}");
        for (int i = 0; i < Requests.PROPERTIES.size(); i++) {
            String property = Requests.PROPERTIES.get(i);
            if ((flags & (0x8000 >> i)) != 0) {
                all.add(property.substring(1) + "=" + field(property.charAt(0)));
            }
        }
        return all + text(in.remaining());
    }

    long number(int sizeBytes) {
        long value = 0;
        for (int i = 0; i < sizeBytes; i++) {
            value = (value << Byte.SIZE) | Byte.toUnsignedInt(in.get());
        }
        return value;
    }

    String text(long sizeBytes) {
        byte[] bytes = new byte[(int) sizeBytes];
        in.get(bytes);
        return new String(bytes, ISO_8859_1);
    }

    private String field(char type) {
        return switch (type) {
            case 's' -> text(number(1));
            case 'S' -> text(number(4));
            case 't' -> values(true);
            default -> Long.toString(number(type - '0'));
        };
    }

    private String values(boolean haveNames) {
        StringJoiner all = haveNames ? new StringJoiner(",", "{", "}") : new StringJoiner(",", "[", "]");
        for (long end = number(4) + in.position(); in.position() < end; ) {
            String name = haveNames ? field('s') : "";
            String value = value((char) in.get());
            all.add(haveNames ? name + "=" + (OWN_PROPERTIES.contains(name) ? "own" : value) : value);
        }
        return all.toString();
    }

    private String value(char type) {
        return type + ":"
                + switch (type) {
                    case 't', 'b', 'B' -> field('1');
                    case 's', 'u' -> field('2');
                    case 'I', 'i', 'f' -> field('4');
                    case 'D' -> field('5');
                    case 'l', 'L', 'd' -> field('8');
                    case 'T' -> time(number(8));
                    case 'A', 'F' -> values(type == 'F');
                    case 'V' -> "";
                    default -> field('S');
                };
    }

    private static String time(long seconds) {
        return Math.abs(Instant.now().getEpochSecond() - seconds) < SECONDS_OF_NOW ? "now" : Long.toString(seconds);
    }
}
