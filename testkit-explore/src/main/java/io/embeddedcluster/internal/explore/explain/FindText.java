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

    /** The beginnings of the further lines. */
    public enum Label {
        FAULT("Fault"),
        LINE("Line"),
        THEN("Then"),
        LOG("Log"),
        TEST("Test"),
        CURE("Cure"),
        AGAIN("Again"),
        PAGE("Page"),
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
