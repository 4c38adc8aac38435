package io.embeddedcluster.dropin.internal.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Cuts a line for {@code sh -c} into commands. It knows quotes, variables, ranges of numbers, lists, pipes, and redirections that drop or join the output. */
final class Script {
    private static final Pattern TOKEN = Pattern.compile(
            "\\G[ \\t]*+(?:(?<end>&&|\\|\\||[|;\\n])|(?<redirection>2>&1|[12&]?> *+/dev/null)"
                    + "|(?<range>\\$\\(seq \\d{1,5} \\d{1,5}\\)|\\{\\d{1,5}\\.\\.\\d{1,5}})(?=[\\s|;&])"
                    + "|(?<word>(?:'[^']*+'|\"(?:[^\"\\\\`]++|\\\\.)*+\"|\\\\.|[^\\s'\"\\\\|&;<>()`]++)++))",
            Pattern.DOTALL);
    private static final String VARIABLE = "\\$(?<name>\\{\\w+}|[a-zA-Z_]\\w*)|(?<other>\\$[\\d({?$#@*!])";
    private static final Pattern IN_QUOTES = Pattern.compile("\\\\(?<escaped>[$`\"\\\\\\n])|" + VARIABLE);
    private static final Pattern IN_WORD =
            Pattern.compile("'[^']*+'|\"(?:[^\"\\\\]++|\\\\.)*+\"|\\\\(?<escaped>.)|" + VARIABLE, Pattern.DOTALL);

    /** @param after the operator before this command */
    record Step(String after, List<String> words, List<String> redirections) {}

    private Script() {}

    /** @throws IllegalArgumentException if the line has other syntax */
    static List<Step> parse(String line, Map<String, String> variables, boolean isBash) {
        List<Step> steps = new ArrayList<>();
        Step step = new Step(";", new ArrayList<>(), new ArrayList<>());
        Matcher token = TOKEN.matcher(line + "\n");
        for (int end = 0; end <= line.length(); end = token.end()) {
            if (!token.find()) {
                throw unknownSyntax();
            }
            if (token.group("redirection") != null) {
                step.redirections().add(token.group("redirection"));
            } else if (token.group("range") != null) {
                step.words().addAll(numbers(token.group("range"), isBash));
            } else if (token.group("word") != null) {
                step.words().addAll(fields(token.group("word"), variables));
            } else if (!step.words().isEmpty()) {
                steps.add(step);
                step = new Step(token.group("end"), new ArrayList<>(), new ArrayList<>());
            }
        }
        return steps;
    }

    /** A variable without quotes gives one field for each of its words. */
    private static List<String> fields(String word, Map<String, String> variables) {
        String text = expand(IN_WORD, word, variables);
        return word.matches("\\$\\{?\\w+}?|\\\\\n")
                ? Stream.of(text.split("\\s+", -1))
                        .filter(field -> !field.isEmpty())
                        .toList()
                : List.of(text);
    }

    /** A test gives the slots to a node of Redis with {@code $(seq 0 16383)} or {@code {0..16383}}. Only bash knows the braces. */
    private static List<String> numbers(String range, boolean isBash) {
        String[] ends = range.replaceFirst("\\D+", "").split("\\D+", -1);
        int first = Integer.parseInt(ends[0]);
        int last = Integer.parseInt(ends[1]);
        if (first > last) {
            throw unknownSyntax();
        }
        return range.startsWith("{") && !isBash
                ? List.of(range)
                : IntStream.rangeClosed(first, last).mapToObj(Integer::toString).toList();
    }

    private static String expand(Pattern special, String text, Map<String, String> variables) {
        Matcher part = special.matcher(text);
        return part.replaceAll(found -> Matcher.quoteReplacement(meaning(part, variables)));
    }

    private static String meaning(Matcher part, Map<String, String> variables) {
        if (part.group("other") != null) {
            throw unknownSyntax();
        } else if (part.group("name") != null) {
            return variables.getOrDefault(part.group("name").replaceAll("[{}]", ""), "");
        } else if (part.group("escaped") != null) {
            return part.group("escaped").replace("\n", "");
        }
        String quoted = part.group().substring(1, part.group().length() - 1);
        return part.group().startsWith("'") ? quoted : expand(IN_QUOTES, quoted, variables);
    }

    private static IllegalArgumentException unknownSyntax() {
        return new IllegalArgumentException(
                "its syntax (expected: only quotes, variables, $(seq 1 9), &&, ||, semicolons, pipes, 2>&1 and >/dev/null)");
    }
}
