package io.embeddedcluster.dropin.internal.command;

import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The small programs that stand around a client in a line of the shell. */
final class TextTools {
    static final Map<String, Program> ALL = Map.of(
            "true",
            call -> Output.NONE,
            "false",
            call -> new Output(1, "", ""),
            "echo",
            call -> Output.of(String.join(" ", new Options(call.arguments(), "", "").words()) + "\n"),
            "cat",
            call -> Output.of(
                    call.file(new Options(call.arguments(), "", "").words(1).get(0))),
            "grep",
            TextTools::grep,
            "wc",
            TextTools::countLines,
            "head",
            call -> Output.ofLines(call.input().lines().limit(lineCount(call))),
            "tail",
            call -> Output.ofLines(
                    call.input().lines().skip(Math.max(0, call.input().lines().count() - lineCount(call)))));

    private TextTools() {}

    private static Output grep(Invocation call) {
        Options options = new Options(call.arguments(), "-q|-i|-v|-o|-c|-E|-F", "");
        String text = options.words(1).get(0);
        Pattern pattern = Pattern.compile(
                options.has("-F") ? Pattern.quote(text) : options.has("-E") ? text : extended(text),
                options.has("-i") ? Pattern.CASE_INSENSITIVE : 0);
        List<String> lines = call.input()
                .lines()
                .filter(line -> pattern.matcher(line).find() != options.has("-v"))
                .toList();
        Stream<String> shown = options.has("-c")
                ? Stream.of(Integer.toString(lines.size()))
                : options.has("-o")
                        ? lines.stream()
                                .flatMap(line -> pattern.matcher(line).results().map(MatchResult::group))
                        : lines.stream();
        return new Output(
                lines.isEmpty() ? 1 : 0,
                options.has("-q") ? "" : Output.ofLines(shown).out(),
                "");
    }

    /** In a basic expression, these signs are special only behind a backslash. */
    private static String extended(String basic) {
        return Pattern.compile("(\\\\?)([(){}|+?])")
                .matcher(basic)
                .replaceAll(sign -> sign.group(1).isEmpty() ? "\\\\$2" : "$2");
    }

    private static Output countLines(Invocation call) {
        if (!call.arguments().equals(List.of("-l"))) {
            throw new IllegalArgumentException("its arguments (expected: -l)");
        }
        return Output.of(call.input().lines().count() + "\n");
    }

    private static long lineCount(Invocation call) {
        String option = String.join("", call.arguments());
        if (!option.matches("-n?\\d+")) {
            throw new IllegalArgumentException("its arguments (expected: -n with a number)");
        }
        return Long.parseLong(option.replaceAll("\\D", ""));
    }
}
