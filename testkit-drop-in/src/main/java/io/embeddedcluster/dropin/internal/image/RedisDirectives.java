package io.embeddedcluster.dropin.internal.image;

import io.embeddedcluster.internal.config.SavedText;
import io.embeddedcluster.internal.config.WrongInputException;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.InlineRequest;
import io.embeddedcluster.redis.internal.wire.RequestException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Cuts a {@code redis.conf} and the arguments of {@code redis-server} into directives. Observed with 7.4.7. Its errors show no value, which can be a password. */
final class RedisDirectives {
    private static final Pattern QUOTED = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:\\\\'|[^'])*+'");

    /** Redis cuts a single argument of these configs into words once more. */
    private static final String OF_SEVERAL_WORDS = "save|client-output-buffer-limit|(replica|slave)of";

    /** @param place names the line or the argument in an error */
    record Directive(String place, String name, List<String> values) {
        /** {@return the value as one text} */
        String value() {
            if (name.equals("rename-command")) {
                return count(2).get(0) + " " + (values.get(1).isEmpty() ? "''" : values.get(1));
            } else if (name.matches(OF_SEVERAL_WORDS)) {
                return String.join(" ", values.size() == 1 ? words(place, values.get(0)) : values);
            }
            return count(1).get(0);
        }

        private List<String> count(int expected) {
            if (values.size() != expected) {
                throw new WrongInputException(place + ": " + values.size() + " values for " + name + " (expected: "
                        + expected + "; a value with spaces needs quotes, and a comment needs its own line)");
            }
            return values;
        }
    }

    private RedisDirectives() {}

    // Reference drop-in#refusals-and-errors: a stray invisible character in `redis.conf` or `rabbitmq.conf` | The
    // testkit reports an error in the file. A carriage return without a line feed is an error anywhere. A character
    // such as a no-break space is an error only outside of quotes and comments
    /** Only a line feed ends a line, and only a whole line is a comment. */
    static List<Directive> ofFile(String path, String text) {
        List<Directive> directives = new ArrayList<>();
        List<String> lines = List.of(text.split("\n", -1));
        for (int index = 0; index < lines.size(); index++) {
            String place = path + ", line " + (index + 1);
            String line = lines.get(index).replaceAll("^[ \\t\\r]+|[ \\t\\r]+\\z", "");
            boolean isComment = line.startsWith("#");
            SavedText.requireVisible(
                    place,
                    isComment
                            ? line.replaceAll("[^\\r]", "")
                            : QUOTED.matcher(line).replaceAll(""));
            if (!isComment && !line.isEmpty()) {
                directives.add(directive(place, words(place, line)));
            }
        }
        return directives;
    }

    /** Each argument is one value, with its quotes. The argument directly behind a name is a value even if it begins with two hyphens, except behind {@code --save}. */
    static List<Directive> ofArguments(List<String> arguments) {
        List<Directive> directives = new ArrayList<>();
        for (int begin = 0, end; begin < arguments.size(); begin = end) {
            String place = "the command";
            List<String> first = words(place, arguments.get(begin).replaceFirst("^--", ""));
            if (!arguments.get(begin).startsWith("--") || first.isEmpty()) {
                throw new WrongInputException(place + " (expected: a config file, and then configs as --name value)");
            }
            end = begin + (first.size() > 1 || first.get(0).equalsIgnoreCase("save") ? 1 : 2);
            while (end < arguments.size() && !arguments.get(end).startsWith("--")) {
                end++;
            }
            List<String> values = arguments.subList(begin + 1, Math.min(end, arguments.size()));
            directives.add(directive(
                    place, Stream.concat(first.stream(), values.stream()).toList()));
        }
        return directives;
    }

    private static Directive directive(String place, List<String> words) {
        return new Directive(place, words.get(0).toLowerCase(Locale.ROOT), words.subList(1, words.size()));
    }

    private static List<String> words(String place, String line) {
        try {
            return InlineRequest.words(Bytes.wrap(line.getBytes(StandardCharsets.UTF_8))).stream()
                    .map(word -> SavedText.utf8(place, word.toArray(), same -> same))
                    .toList();
        } catch (RequestException e) {
            throw new WrongInputException(place + ": unbalanced quotes", e);
        }
    }
}
