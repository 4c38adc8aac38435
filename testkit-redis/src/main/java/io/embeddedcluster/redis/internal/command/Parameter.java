package io.embeddedcluster.redis.internal.command;

import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Numbers;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/** A parameter of a server's configuration. */
public record Parameter(String name, Kind kind) {

    private static final Set<String> IMMUTABLE = Set.of("cluster-enabled", "databases", "replicaof");

    private static final int MOST_PORT = 65_535;

    private static final Map<String, Long> UNITS = Map.of(
            "",
            1L,
            "b",
            1L,
            "k",
            1_000L,
            "kb",
            1L << 10,
            "m",
            1_000_000L,
            "mb",
            1L << 20,
            "g",
            1_000_000_000L,
            "gb",
            1L << 30);

    /** {@return whether only the start of a server can set the parameter} */
    public boolean isImmutable() {
        return IMMUTABLE.contains(name);
    }

    /** {@return why the parameter does not take this value; empty if it does} */
    public String problemOf(String value) {
        return kind.problemOf(value);
    }

    /** {@return whether Redis also refuses a value that has a problem here} Redis takes other hosts, larger numbers and further limits. */
    boolean isWrongForRedis(String value) {
        return !kind.name().matches("host|output") && !(kind.name().equals("number") && value.matches("\\d{10,}"));
    }

    /** {@return the value as the server shows it} */
    String normal(String value, String former) {
        if (name.equals(OutputLimit.SETTING)) {
            return OutputLimit.normal(former + " " + value.strip());
        }
        if (kind.name().equals("events")) {
            return EventTypes.sorted(value);
        }
        return kind.name().equals("memory")
                ? Long.toString(bytes(value).orElseThrow())
                : kind.words().isEmpty() ? value : value.toLowerCase(Locale.ROOT);
    }

    static OptionalLong bytes(String value) {
        String text = value.toLowerCase(Locale.ROOT);
        int end = 0;
        while (end < text.length() && Character.isDigit(text.charAt(end))) {
            end++;
        }
        Long unit = UNITS.get(text.substring(end));
        OptionalLong number = Numbers.whole(Bytes.of(text.substring(0, end)));
        return unit == null || number.isEmpty() ? OptionalLong.empty() : OptionalLong.of(number.getAsLong() * unit);
    }

    /**
     * The values that a parameter takes.
     *
     * @param words the possible values; empty if any number is possible
     * @param least the least number
     */
    record Kind(String name, List<String> words, long least) {

        static final Kind YES_NO = new Kind("boolean", List.of("yes", "no"), 0);
        static final Kind MEMORY = new Kind("memory", List.of(), 0);

        static final Kind PORT = new Kind("port", List.of(), 0);
        static final Kind EVENTS = new Kind("events", List.of(), 0);
        static final Kind SAVE_POINTS = new Kind("save", List.of(), 0);
        static final Kind OUTPUT_LIMITS = new Kind("output", List.of(), 0);
        static final Kind OWN_HOST = new Kind("host", List.of("", HostNames.IP, HostNames.NAME), 0);
        static final Kind TEXT = new Kind("text", List.of(), 0);

        static Kind oneOf(String... words) {
            return new Kind("enumeration", List.of(words), 0);
        }

        static Kind from(long least) {
            return new Kind("number", List.of(), least);
        }

        private String problemOf(String value) {
            return switch (name) {
                case "boolean" -> isWord(value) ? "" : "argument must be 'yes' or 'no'";
                case "memory" -> bytes(value).isPresent() ? "" : "argument must be a memory value";
                case "enumeration" ->
                    isWord(value) ? "" : "argument(s) must be one of the following: " + String.join(", ", words);
                case "events" ->
                    EventTypes.areKnown(value) ? "" : "Invalid event class character. Use 'Ag$lshzxeKEtmdn'.";
                case "host" ->
                    isWord(value)
                            ? ""
                            : "argument must be 127.0.0.1 or localhost, because all nodes of the testkit run there";
                case "port" -> problemOfNumber(value, MOST_PORT);
                case "text" -> "";
                case "save" -> value.matches("([1-9]\\d{0,9} \\d{1,10}( (?=.)|$))*") ? "" : "Invalid save parameters";
                case "output" -> problemOfLimits(value);
                default -> problemOfNumber(value, Integer.MAX_VALUE);
            };
        }

        private static String problemOfLimits(String value) {
            try {
                OutputLimit.parse(value);
                return "";
            } catch (IllegalArgumentException wrong) {
                return String.valueOf(wrong.getMessage());
            }
        }

        private boolean isWord(String value) {
            return words.contains(value.toLowerCase(Locale.ROOT));
        }

        private String problemOfNumber(String value, int most) {
            OptionalLong number = Numbers.whole(Bytes.of(value));
            if (number.isEmpty()) {
                return "argument couldn't be parsed into an integer";
            }
            return number.getAsLong() < least || number.getAsLong() > most
                    ? "argument must be between " + least + " and " + most + " inclusive"
                    : "";
        }
    }
}
