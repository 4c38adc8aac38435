package io.embeddedcluster.redis.internal.command;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * How many bytes may wait for a client that does not read; 0 for no limit.
 *
 * @param softBytes may wait only for {@code softSeconds}
 */
public record OutputLimit(long hardBytes, long softBytes, long softSeconds) {

    /** The name of the setting. */
    public static final String SETTING = "client-output-buffer-limit";

    static final String OF_REPLICAS = "268435456 67108864 60";

    /**
     * Returns the limits in a value of the setting, by the class of clients. A later limit of a class replaces an earlier limit.
     *
     * @throws IllegalArgumentException with the reason of Redis, if the value is wrong
     */
    public static Map<String, OutputLimit> parse(String value) {
        String[] words = value.strip()
                .toLowerCase(Locale.ROOT)
                .replace("replica", "slave")
                .split(" ", -1);
        if (words.length % 4 != 0) {
            throw new IllegalArgumentException("Wrong number of arguments in buffer limit configuration.");
        }
        Map<String, OutputLimit> limits = new LinkedHashMap<>();
        for (int i = 0; i < words.length; i += 4) {
            if (!List.of("normal", "slave", "pubsub").contains(words[i])) {
                throw new IllegalArgumentException("Invalid client class specified in buffer limit configuration.");
            }
            limits.put(words[i], new OutputLimit(number(words[i + 1]), number(words[i + 2]), number(words[i + 3])));
        }
        if (limits.containsKey("slave") && !limits.get("slave").text().equals(OF_REPLICAS)) {
            throw new IllegalArgumentException("this server only supports the default limit for replicas");
        }
        return limits;
    }

    private static long number(String word) {
        return Parameter.bytes(word)
                .orElseThrow(() -> new IllegalArgumentException(
                        "Error in hard, soft or soft_seconds setting in buffer limit configuration."));
    }

    /** {@return the value as the server shows it} */
    static String normal(String value) {
        return parse(value).entrySet().stream()
                .map(each -> each.getKey() + " " + each.getValue().text())
                .collect(Collectors.joining(" "));
    }

    private String text() {
        return hardBytes + " " + softBytes + " " + softSeconds;
    }
}
