package io.embeddedcluster.rabbitmq.internal.engine;

import io.embeddedcluster.rabbitmq.internal.cluster.RabbitConfig;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The settings in a {@code rabbitmq.conf}. Its errors show no line, because a line can have a password.
 *
 * @spec https://www.rabbitmq.com/docs/configure#config-file The main configuration file
 */
public record ConfigFile(Map<String, String> settings) {

    /** Observed with 4.2.5: {@code #} begins a comment, also within double quotes. Single quotes have no escapes, and can hold several lines. */
    private static final Pattern LINE = Pattern.compile(
            "\\G\\x{FEFF}?[ \\t]*(?:([\\w-]+(?:\\\\?\\.[\\w-]+)*)[ \\t]*=[ \\t]*"
                    + "(?>'''\\s*(.*?)\\s*'''|'([^']*)'|([^#'\\s](?:[^#\\r\\n]*[^#\\s])?)))?[ \\t]*(?:#[^\\n]*)?\\r?\\n",
            Pattern.DOTALL);

    private static final List<String> PATHS_OF_DEFINITIONS =
            List.of("load_definitions", "management.load_definitions", "definitions.local.path");

    /**
     * Reads a resource of the class path, or else a file.
     *
     * @throws IllegalArgumentException if the file is missing or malformed
     */
    public static ConfigFile read(String location) {
        return parse(location, InputFile.read("configFile", location));
    }

    /**
     * Reads the text of a file. Of two lines with one name, the later line counts.
     *
     * @throws IllegalArgumentException if a line is malformed
     */
    public static ConfigFile parse(String location, String text) {
        Map<String, String> settings = new TreeMap<>();
        Matcher line = LINE.matcher(text + "\n");
        for (int end = 0; end <= text.length(); end = line.end()) {
            if (!line.find()) {
                long number = text.substring(0, end).lines().count() + 1;
                throw new IllegalArgumentException(
                        "configFile: line " + number + " of " + location + " (expected: name = value)");
            }
            Stream.of(line.group(2), line.group(3), line.group(4))
                    .filter(Objects::nonNull)
                    .forEach(value -> settings.put(line.group(1), value));
        }
        return new ConfigFile(settings);
    }

    /**
     * Returns the settings that the nodes have, with some other settings that replace those of the file.
     *
     * @throws IllegalArgumentException if a value of the file has a variable
     */
    public Map<String, String> with(Map<String, String> others) {
        Map<String, String> all = new TreeMap<>(others);
        settings.forEach((name, value) -> {
            if (RabbitConfig.has(name) && all.putIfAbsent(name, value) == null && value.contains("$(")) {
                throw new IllegalArgumentException(
                        "configFile: " + name + " has a variable (expected: a plain value, in the file or in config)");
            }
        });
        return all;
    }

    /** {@return the file of definitions, as a path on the machine of a real node} */
    public Optional<String> pathOfDefinitions() {
        return PATHS_OF_DEFINITIONS.stream()
                .flatMap(name -> Stream.ofNullable(settings.get(name)))
                .findFirst();
    }

    /** {@return the names of the settings that the nodes lack} */
    public List<String> unsupportedNames() {
        return settings.keySet().stream()
                .filter(name -> !RabbitConfig.has(name) && !PATHS_OF_DEFINITIONS.contains(name))
                .toList();
    }
}
