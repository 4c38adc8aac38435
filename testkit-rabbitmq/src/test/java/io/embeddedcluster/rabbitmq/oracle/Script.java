package io.embeddedcluster.rabbitmq.oracle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The steps of some clients, such as {@code quorum $q; send $q a b; 2: get $q; 2: nack 1 requeue}.
 *
 * <ul>
 *   <li>After each {@code ;} the server comes to rest, and the transcript gets its answers and the numbers of its queues. Steps with
 *       {@code &} between them follow each other at once.
 *   <li>{@code b2:} before a step selects the connection {@code b} and the channel 2; the defaults are {@code a} and 1. The client
 *       opens both if they are not open. With {@code 2!:} the client does not open the channel.
 *   <li>{@link Requests} lists the verbs of methods, and {@link Conversation} has the other verbs. Flags and a table can stand anywhere.
 *   <li>A table is {@code {a=1,b=text,c=[true,l:2]}}. A letter and a colon before a value give its type.
 *   <li>{@code $q} is a name that no other script has, {@code ''} is empty, {@code %0A} is a byte, and {@code x^9} is nine times x.
 *   <li>{@code @gen}, {@code @ctag} and {@code @reply} are the last names that the server has chosen. {@code @0} is the channel's oldest
 *       unacknowledged delivery, {@code @1} the next, and so on in a circle; without such a delivery, the client skips the step.
 *   <li>{@code <one|other>} makes two scripts.
 * </ul>
 */
record Script(String text) {
    private static final Pattern CHOICE = Pattern.compile("<([^<>]*)>");
    private static final Pattern STEP = Pattern.compile("(?:([a-z]?)(\\d*)(!?): )?(\\S+) ?(.*)");

    record Step(String connection, int channel, boolean opensChannel, String verb, List<String> arguments) {
        static Step of(String text) {
            Matcher parts = STEP.matcher(text.strip());
            if (!parts.matches()) {
                throw new IllegalArgumentException("step: " + text);
            }
            int channel = Integer.parseInt(group(parts, 2, "1"));
            return new Step(
                    group(parts, 1, "a"),
                    channel,
                    channel != 0 && group(parts, 3, "").isEmpty(),
                    parts.group(4),
                    Arrays.stream(parts.group(5).split(" "))
                            .filter(word -> !word.isEmpty())
                            .toList());
        }

        private static String group(Matcher parts, int index, String otherwise) {
            return parts.group(index) == null || parts.group(index).isEmpty() ? otherwise : parts.group(index);
        }
    }

    /** {@return the lines of a file} An indented line continues the line before it, and {@code #} begins a line of comment. */
    static List<String> lines(Path file) throws IOException {
        return Files.readString(file)
                .replaceAll("\\R +", " ")
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }

    /** {@return the scripts of a file, with all their choices} */
    static List<Script> allOf(Path file) throws IOException {
        List<Script> scripts = new ArrayList<>();
        lines(file).forEach(line -> expand(line, scripts));
        return scripts;
    }

    /** {@return a script with the first template, some random other templates, and the last template} Each choice is random. */
    static Script random(List<String> templates, int count, RandomGenerator random) {
        List<String> chosen = new ArrayList<>(templates.subList(0, 1));
        random.ints(count, 1, templates.size() - 1).forEach(index -> chosen.add(templates.get(index)));
        chosen.add(templates.get(templates.size() - 1));
        return new Script(CHOICE.matcher(String.join("; ", chosen)).replaceAll(choice -> {
            String[] words = choice.group(1).split("\\|", -1);
            return Matcher.quoteReplacement(words[random.nextInt(words.length)]);
        }));
    }

    private static void expand(String text, List<Script> scripts) {
        Matcher choice = CHOICE.matcher(text);
        if (!choice.find()) {
            scripts.add(new Script(text));
            return;
        }
        // Equal choices in one script get the same word.
        for (String word : choice.group(1).split("\\|", -1)) {
            expand(text.replace(choice.group(), word), scripts);
        }
    }

    /** {@return the parts after which the server comes to rest} The last round shows the late effects of the round before it. */
    List<String> rounds() {
        return Arrays.stream((text + "; purge-all").split(";"))
                .map(String::strip)
                .toList();
    }
}
