package io.embeddedcluster.internal.config;

import io.embeddedcluster.internal.text.Secrets;
import io.embeddedcluster.internal.text.Shown;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Shows the configs of a user in messages, without their secrets. Users copy configs from production, and messages end in the logs of builds. */
public final class ShownConfigs {

    private ShownConfigs() {}

    /** {@return the value of a config, or {@code [hidden]} if the value may be a secret} */
    public static String value(String name, String value) {
        return Secrets.isConfig(name, value) ? Secrets.HIDDEN : Shown.line(value);
    }

    /** {@return the names and values, sorted by name} */
    public static String all(Map<String, String> configs) {
        Map<String, String> shown = new TreeMap<>(configs);
        shown.replaceAll((name, value) -> value(name, String.valueOf(value)));
        return shown.toString();
    }

    /** {@return a message of a foreign library, without those values of the configs that may be secrets} */
    public static String message(String message, Map<String, String> configs) {
        String shown = message;
        for (Map.Entry<String, String> config : configs.entrySet()) {
            if (!config.getValue().isBlank() && Secrets.isConfig(config.getKey(), config.getValue())) {
                shown = shown.replaceAll("(?<!\\w)" + Pattern.quote(config.getValue()) + "(?!\\w)", Secrets.HIDDEN);
            }
        }
        return shown;
    }

    /** {@return the program of a command and its first argument} Any further word, and a whole script in one word, can have a password. */
    public static String command(List<String> words) {
        List<String> shown = words.stream()
                .limit(2)
                .takeWhile(word -> word.matches("-\\w|[\\w./][\\w./-]*"))
                .toList();
        return (shown.equals(words)
                        ? words
                        : Stream.concat(shown.stream(), Stream.of(Secrets.HIDDEN))
                                .toList())
                .toString();
    }
}
