package io.embeddedcluster.internal.explore.explain;

import io.embeddedcluster.internal.explore.judge.FindKind;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The layout of the report of a {@link Find}: the kind and the harm in the first line, and one labelled line for each further fact. The field {@code failure}
 * of the files for tools has this layout, so it belongs to their format. This class reads only the layout, and never the words of a line.
 */
public final class FindText {

    // Reference reports#a-bug-on-the-console: the first line | the [kind of harm](#kinds-of-harm), and [how the data
    // differs](#the-difference-of-the-data) from a run without faults. If the data differs in several values, the
    // report prefers a value that the failure message of your test mentions
    /** The beginnings of the further lines. */
    public enum Label {
        // Reference reports#a-bug-on-the-console: `Fault` | the fault, and the request or event at which it was
        // injected
        FAULT("Fault"),
        // Reference reports#a-bug-on-the-console: `Line` | the line of your code, such as `Shipping.java:18`, that made
        // the request which the fault hit. If this line is unknown, the report shows the line of the last known request
        // before the fault, or else of the first request after it. The testkit knows lines only if the test has run in
        // [an extra JVM](exploration.md#slower-modes), which is the default
        LINE("Line"),
        // Reference reports#a-bug-on-the-console: `Then` | what happened after the fault, such as a second delivery of
        // a message, compared with a run without faults. The testkit follows only the first 200 messages of a run
        THEN("Then"),
        // Reference reports#a-bug-on-the-console: `Log` | the first warning or error that a class of your project has
        // logged to the console after the fault. If your classes have logged none, the report shows the first error
        // that a library has logged, or else the first warning. If the fault has killed the application, the testkit
        // ignores the entries of libraries
        LOG("Log"),
        // Reference reports#a-bug-on-the-console: `Test` | the failed assertion or wait
        TEST("Test"),
        // Reference reports#a-bug-on-the-console: `Cure` | the usual correction, if the run shows a [common
        // mistake](../mistakes.md). The line ends with a link to a local description of this mistake, which the testkit
        // writes next to the reports of the build
        CURE("Cure"),
        // Reference reports#a-bug-on-the-console: `Again` | Java code that injects the same fault in an ordinary test.
        // If needed, the report also says where the test must [wait until the application has finished its
        // work](exploration.md#the-hold), with `await().isAtRest()`
        AGAIN("Again"),
        // Reference reports#a-bug-on-the-console: `Page` | the address of [an HTML page about the
        // run](#the-page-of-a-run). In the same folder, a file `*.output.txt` contains the output of the application,
        // and a file `*.journal.txt` lists the events of the servers. If you [explore a
        // command](../ci.md#explore-a-command) such as `npm test`, the report has no `Page`
        PAGE("Page"),
        // Reference reports#a-bug-on-the-console: `Found` | the number of the run that first showed the bug, and how
        // long the testkit took to find and confirm it
        FOUND("Found"),
        NOTE("Note");

        private static final int WIDTH = 9;

        private final String word;

        Label(String word) {
            this.word = word;
        }

        /** {@return a text behind this label, with its further lines indented} */
        public String before(String text) {
            return beginning() + text.replace("\n", "\n" + " ".repeat(WIDTH));
        }

        private String beginning() {
            return "  " + word + " ".repeat(WIDTH - 2 - word.length());
        }

        @Override
        public String toString() {
            return word;
        }
    }

    /** One labelled line. */
    public record Fact(Label label, String text) {}

    private static final Set<Label> OF_CAUSE = Set.of(Label.FAULT, Label.LINE, Label.THEN, Label.LOG, Label.CURE);
    private static final String AFTER_KIND = "  ";

    private FindText() {}

    /** {@return the first line of a report} */
    static String head(FindKind kind, String harm) {
        return kind + AFTER_KIND + harm + ".";
    }

    /** {@return the lines of a whole or a brief report that explain the find} */
    public static Stream<Fact> cause(String report) {
        return facts(report).filter(fact -> OF_CAUSE.contains(fact.label()));
    }

    /** {@return whether a text is the whole report of a find} */
    public static boolean isWhole(String text) {
        return labelled(text, Label.FAULT).findAny().isPresent()
                && labelled(text, Label.TEST).findAny().isPresent();
    }

    /** {@return one line with the harm and the failure of a report, and then the lines with which the pages explain it} */
    public static String brief(String report) {
        return Stream.concat(
                        Stream.of(firstLine(report)),
                        cause(report).map(fact -> fact.label().before(fact.text())))
                .collect(Collectors.joining("\n"));
    }

    /** {@return the harm and the failure of a whole or a brief report, in one line} */
    public static String firstLine(String report) {
        return Stream.concat(report.lines().limit(1), labelled(report, Label.TEST))
                .collect(Collectors.joining(" | "));
    }

    /** {@return the first line without the failure of the test} */
    public static String harm(String report) {
        return report.lines().findFirst().orElse("").replaceFirst(" \\| \\S+:\\d+ .*", "");
    }

    // Reference reports#a-bug-on-the-console: With Maven, the message of the failed test contains only the first line
    // of the bug report and the address of its HTML page. Look further up in the console for the whole bug report. With
    // other build tools, the message contains the whole bug report.
    /** {@return the harm and the page of a whole report, in one line} */
    public static String listed(String report) {
        return harm(report) + " The whole bug report stands above"
                + labelled(report, Label.PAGE)
                        .map(page -> ", and in " + page)
                        .findFirst()
                        .orElse(".");
    }

    /** {@return the kind of a whole or a brief report; empty if an early release has written it} */
    public static Optional<FindKind> kindOf(String report) {
        return Stream.of(FindKind.values())
                .filter(kind -> report.startsWith(kind + AFTER_KIND))
                .findFirst();
    }

    /** {@return a text without the full stop at its end} */
    static String withoutFullStop(String text) {
        return text.replaceFirst("\\.$", "");
    }

    private static Stream<String> labelled(String report, Label label) {
        return facts(report).filter(fact -> fact.label() == label).map(Fact::text);
    }

    private static Stream<Fact> facts(String report) {
        return report.lines()
                .flatMap(line -> Stream.of(Label.values())
                        .filter(label -> line.startsWith(label.beginning()))
                        .map(label ->
                                new Fact(label, line.substring(label.beginning().length()))));
    }
}
