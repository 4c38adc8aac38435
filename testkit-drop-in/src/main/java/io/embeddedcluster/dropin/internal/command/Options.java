package io.embeddedcluster.dropin.internal.command;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The options and the other words of a command. Each argument for names is a pattern, such as {@code -U|--username}. */
final class Options {
    private final List<Map.Entry<String, String>> given = new ArrayList<>();
    private final List<String> words = new ArrayList<>();

    // Reference drop-in#commands: In `execInContainer`, the testkit refuses each program or option that it does not
    // imitate, such as the program `ls`.
    /** @throws IllegalArgumentException if an option is unknown, or lacks its value */
    Options(List<String> arguments, String flags, String withValue) {
        Deque<String> rest = new ArrayDeque<>(arguments);
        while (!rest.isEmpty()) {
            String word = rest.remove();
            if (!word.matches("(?s)--?[a-zA-Z].*")) {
                words.add(word);
                continue;
            }
            boolean isLong = word.startsWith("--");
            String name = isLong ? word.split("=", 2)[0] : word.substring(0, 2);
            String attached = word.substring(name.length());
            if (name.matches(withValue) && !(attached.isEmpty() && rest.isEmpty())) {
                given.add(Map.entry(name, attached.isEmpty() ? rest.remove() : attached.substring(isLong ? 1 : 0)));
            } else if (name.matches(flags) && (!isLong || attached.isEmpty())) {
                given.add(Map.entry(name, ""));
                if (!attached.isEmpty()) {
                    rest.addFirst("-" + attached);
                }
            } else {
                throw new IllegalArgumentException("the option " + name + " (expected: one of [" + flags
                        + "], or with a value one of [" + withValue + "])");
            }
        }
    }

    List<Map.Entry<String, String>> all(String names) {
        return given.stream().filter(option -> option.getKey().matches(names)).toList();
    }

    boolean has(String names) {
        return !all(names).isEmpty();
    }

    Optional<String> value(String names) {
        return all(names).stream().map(Map.Entry::getValue).reduce((earlier, later) -> later);
    }

    List<String> words() {
        return words;
    }

    /** @throws IllegalArgumentException if the command has fewer or more words */
    List<String> words(int count) {
        if (words.size() != count) {
            throw new IllegalArgumentException(words.size() + " arguments (expected: " + count + ")");
        }
        return words;
    }
}
