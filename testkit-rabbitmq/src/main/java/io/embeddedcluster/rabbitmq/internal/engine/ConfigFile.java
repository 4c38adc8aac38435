package io.embeddedcluster.rabbitmq.internal.engine;

import io.embeddedcluster.internal.config.SavedText;
import io.embeddedcluster.internal.config.WrongInputException;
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
            "\\G[ \\t]*(?:(?<name>[\\w-]+(?:\\\\?\\.[\\w-]+)*)[ \\t]*=[ \\t]*"
                    + "(?>'''[\\r\\n]*(?<long>.*?)[\\r\\n]*'''|'(?<quoted>[^']*)'|(?<plain>[^#'\\s](?:[^#\\r\\n]*[^#\\s])?)))?"
                    + "[ \\t]*(?:#[^\\r\\n]*)?\\r?\\n",
            Pattern.DOTALL);

    // Reference rabbitmq#times-and-behaviour: a `rabbitmq.conf` with `include` or `$(VARIABLE)` | works | is refused
    /** RabbitMQ also reads a line that includes a further file, and a value that begins with a single quote and has no second quote. */
    private static final Pattern ONLY_OF_RABBITMQ = Pattern.compile("\\s*include\\s[^=]*|[^=']+=\\s*'[^']*");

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
     * @throws IllegalArgumentException if a line is malformed, or if RabbitMQ would read it otherwise than an editor shows it
     */
    public static ConfigFile parse(String location, String text) {
        Map<String, String> settings = new TreeMap<>();
        // The added line feed must not hide a carriage return at the end.
        String lines = text.replaceFirst("\\A\\x{FEFF}", "") + (text.endsWith("\r") ? "#\n" : "\n");
        Matcher line = LINE.matcher(lines);
        long number = 1;
        for (int end = 0; end < lines.length(); end = line.end()) {
            String place = "configFile: line " + number + " of " + location;
            if (!line.find()) {
                throw malformed(place, lines.substring(end, lines.indexOf('\n', end)));
            }
            SavedText.requireVisible(place, Objects.toString(line.group("plain"), ""));
            Stream.of(line.group("long"), line.group("quoted"), line.group("plain"))
                    .filter(Objects::nonNull)
                    .forEach(value -> settings.put(line.group("name"), value));
            number += line.group().chars().filter(sign -> sign == '\n').count();
        }
        return new ConfigFile(settings);
    }

    private static IllegalArgumentException malformed(String place, String line) {
        SavedText.requireVisible(place, line.replaceFirst("\r\\z", ""));
        String message = place + " (expected: name = value)";
        return ONLY_OF_RABBITMQ.matcher(line).matches()
                ? new IllegalArgumentException(message)
                : new WrongInputException(message);
    }

    /**
     * Returns the settings that the nodes have, with some other settings that replace those of the file.
     *
     * @throws IllegalArgumentException if a value of the file has a variable
     */
    public Map<String, String> with(Map<String, String> others) {
        Map<String, String> all = new TreeMap<>(others);
        settings.forEach((name, value) -> {
            if (RabbitConfig.has(name, value) && all.putIfAbsent(name, value) == null && value.contains("$(")) {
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
        return settings.entrySet().stream()
                .filter(setting -> !RabbitConfig.has(setting.getKey(), setting.getValue()))
                .map(Map.Entry::getKey)
                .filter(name -> !PATHS_OF_DEFINITIONS.contains(name))
                .toList();
    }
}
