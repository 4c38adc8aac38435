package io.embeddedcluster.redis.internal.command;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** What {@code INFO} tells about a server, in sections. */
public final class Information {

    private static final Set<String> ALL = Set.of("all", "everything");

    private final Map<String, Supplier<Map<String, ?>>> sections = new LinkedHashMap<>();

    /**
     * Adds a section.
     *
     * @param title as in {@code Replication}
     * @param fields returns the present values by their names
     */
    public void add(String title, Supplier<Map<String, ?>> fields) {
        sections.put(title, fields);
    }

    /** {@return a new section} Each name stands before its value. */
    public static Map<String, Object> fields(Object... namesAndValues) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            fields.put(String.valueOf(namesAndValues[i]), namesAndValues[i + 1]);
        }
        return fields;
    }

    /** {@return the fields in a reply to {@code INFO}} */
    public static Map<String, String> read(String text) {
        Map<String, String> fields = new LinkedHashMap<>();
        text.lines()
                .map(line -> line.split(":", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> fields.put(parts[0], parts[1]));
        return fields;
    }

    /**
     * Returns the text of these sections.
     *
     * @param wanted the titles in lower case; empty for the usual sections
     */
    public String text(Set<String> wanted) {
        StringBuilder text = new StringBuilder();
        sections.forEach((title, fields) -> {
            if (((wanted.isEmpty() || wanted.contains("default")) && !title.equals("Commandstats"))
                    || wanted.contains(title.toLowerCase(Locale.ROOT))
                    || wanted.stream().anyMatch(ALL::contains)) {
                text.append(text.isEmpty() ? "# " : "\r\n# ").append(title).append("\r\n");
                fields.get()
                        .forEach((name, value) ->
                                text.append(name).append(':').append(value).append("\r\n"));
            }
        });
        return text.toString();
    }
}
