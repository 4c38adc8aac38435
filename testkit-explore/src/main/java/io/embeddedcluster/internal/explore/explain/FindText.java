package io.embeddedcluster.internal.explore.explain;

import io.embeddedcluster.internal.explore.judge.FindKind;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the text of a {@link Find}. The files for tools keep this text, so it can come from an earlier release. */
public final class FindText {

    private static final String TEST = "  Test   ";
    private static final String PAGE = "  Page   ";

    /** The words with which the sentences of the testkit begin. Each other word can be the name of a queue or of a client. */
    private static final Pattern FIRST_WORD =
            Pattern.compile("(an?|the|no|not|only|it|at|after|before|during|just|since|while|"
                    + "table|topic|queue|key|list|znode|endpoint|message|producer|consumers?|client|group|session) ");

    private FindText() {}

    /** {@return whether a text is the whole report of a find} */
    public static boolean isWhole(String text) {
        return text.contains("\n  Fault  ") && text.contains("\n" + TEST);
    }

    /** {@return one line with the harm and the failure of a report, and then the lines with which the pages explain it} */
    public static String brief(String report) {
        return Stream.concat(
                        Stream.of(firstLine(report)),
                        report.lines().filter(each -> each.matches(" {2}(Fault|Line|Then|Log|Cure) .*")))
                .collect(Collectors.joining("\n"));
    }

    /** {@return the harm and the failure of a whole or a brief report, in one line} */
    public static String firstLine(String report) {
        return Stream.concat(report.lines().limit(1), labelled(report, TEST)).collect(Collectors.joining(" | "));
    }

    /** {@return the first line without the failure of the test} */
    public static String harm(String report) {
        return report.lines().findFirst().orElse("").replaceFirst(" \\| \\S+:\\d+ .*", "");
    }

    /** {@return the harm and the page of a whole report, in one line} */
    public static String listed(String report) {
        return harm(report) + " The whole find stands above"
                + labelled(report, PAGE)
                        .map(page -> ", and in " + page)
                        .findFirst()
                        .orElse(".");
    }

    /** {@return the kind of a whole or a brief report; empty if an early release has written it} */
    public static Optional<FindKind> kindOf(String report) {
        return Stream.of(FindKind.values())
                .filter(kind -> report.startsWith(kind + "  "))
                .findFirst();
    }

    /** {@return a text that begins with a capital, unless it begins with a name such as {@code orders}} */
    public static String sentence(String words) {
        return FIRST_WORD.matcher(words).lookingAt()
                ? Character.toUpperCase(words.charAt(0)) + words.substring(1)
                : words;
    }

    private static Stream<String> labelled(String report, String label) {
        return report.lines().filter(each -> each.startsWith(label)).map(each -> each.substring(label.length()));
    }
}
