package io.embeddedcluster.internal.explore.setting;

import io.embeddedcluster.internal.bridge.Explorer;
import io.embeddedcluster.internal.config.SavedText;
import io.embeddedcluster.internal.explore.judge.FindKind;
import io.embeddedcluster.internal.explore.plan.Case;
import io.embeddedcluster.internal.moment.MomentNames;
import io.embeddedcluster.internal.moment.Wildcards;
import io.embeddedcluster.internal.text.Secrets;
import io.embeddedcluster.internal.text.Shown;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The finds that a user has accepted. Each line of the file names a test, and a fault or a {@link FindKind} at a moment, and gives a reason. {@code *} stands for any text.
 *
 * @param file how a hint names the file
 * @param project empty for a program, which knows only the test that it explores
 */
public record AcceptedFinds(String file, List<Line> lines, Optional<Project> project) {
    /** The name of the file on the class path of the tests. */
    public static final String NAME = Explorer.ACCEPTED_FINDS;

    /** No find is accepted. */
    public static final AcceptedFinds NONE = new AcceptedFinds("src/test/resources/" + NAME, List.of());

    private static final String BECAUSE = " because ";
    private static final String PLACEHOLDER = "<your reason>";

    /** A file without such a line has this version too. */
    private static final String VERSION = "version 1";

    private static final Pattern WITH_KIND = Pattern.compile(Stream.of(FindKind.values())
            .map(FindKind::word)
            .collect(Collectors.joining("|", "(.+?): (", ")( at .+)?")));

    /**
     * The tests that share the file.
     *
     * @param lacks whether a test with this name cannot exist; the name can have stars
     */
    public record Project(Predicate<String> lacks, LinesOfSeveralTests shared) {}

    /**
     * One line of the file.
     *
     * @param number from 1
     * @param text without the reason
     */
    public record Line(int number, String text) {
        /** {@return the test as the line names it} */
        public String test() {
            return text.substring(0, text.indexOf(": "));
        }

        /** {@return whether the line can name this test} */
        public boolean mayName(String test) {
            return matches(test(), test);
        }

        /** {@return whether the line accepts a find of this case, with some harm} */
        public boolean accepts(String test, Case planned) {
            return matches(withFault(), name(test, planned));
        }

        /** A kind stands for each fault. */
        private String withFault() {
            Matcher parts = WITH_KIND.matcher(text);
            return parts.matches() ? parts.group(1) + ": *" + Objects.toString(parts.group(3), "") : text;
        }

        private boolean allows(FindKind kind) {
            Matcher parts = WITH_KIND.matcher(text);
            return !parts.matches() || kind.isAcceptedBy(parts.group(2));
        }

        /** {@return whether the line can accept a case that adds a second fault} An exploration chooses this fault only while it runs. */
        public boolean mayAcceptPairThatBeginsWith(String test, Case first) {
            return matches(withFault().replaceFirst(" then \\S+ at ", " at "), name(test, first));
        }

        /** A line without a method accepts the calls of each method. */
        private static boolean matches(String withStars, String name) {
            return matchesWhole(withStars, name) || matchesWhole(withStars, MomentNames.withoutMethod(name));
        }

        /** The line of an earlier release can have a secret that the name has lost. */
        private static boolean matchesWhole(String withStars, String name) {
            return Wildcards.matches(name, withStars)
                    || Wildcards.matches(MomentNames.withMaskedClient(name), withStars)
                    || Stream.of(withStars, Secrets.hide(withStars))
                            .anyMatch(line ->
                                    Wildcards.matches(MomentNames.comparable(name), MomentNames.comparable(line)));
        }
    }

    /** Makes the finds of a program. */
    public AcceptedFinds(String file, List<Line> lines) {
        this(file, lines, Optional.empty());
    }

    // Reference formats#accepted-findstxt: The line `version 1` is optional, and a line that begins with `#` is a
    // comment.
    // Reference formats#accepted-findstxt: A line that accepts a bug has the form `<test>: <fault> at <moment> because
    // <your reason>`. The [moment](faults-by-name.md#moments) is the request or event at which the fault comes. A star
    // stands for any text.
    /**
     * Reads and closes a file.
     *
     * @throws IllegalArgumentException if a line has no reason or another form, or if the file has a newer version
     */
    public static AcceptedFinds read(String file, InputStream bytes) throws IOException {
        List<Line> lines = new ArrayList<>();
        try (BufferedReader text = new BufferedReader(SavedText.reader(bytes, StandardCharsets.UTF_8))) {
            int number = 0;
            for (String line = text.readLine(); line != null; line = text.readLine()) {
                number++;
                String stripped = line.replace('\u00a0', ' ').strip();
                if (!stripped.isEmpty() && !stripped.startsWith("#") && !stripped.equals(VERSION)) {
                    lines.add(new Line(number, withoutReason(stripped, file + ", line " + number)));
                }
            }
        }
        return new AcceptedFinds(file, List.copyOf(lines));
    }

    private static String withoutReason(String line, String place) {
        String[] parts = line.split(BECAUSE, 2);
        if (parts.length < 2
                || parts[1].strip().equals(PLACEHOLDER)
                || !(parts[0].matches(".+: .+ at .+")
                        || WITH_KIND.matcher(parts[0].strip()).matches())) {
            throw new IllegalArgumentException(
                    place + ": \"" + line + "\" (expected: \"" + VERSION + "\", or \"<test>: <fault> at <moment>"
                            + BECAUSE + PLACEHOLDER + "\", as a bug report prints it, with a reason)");
        }
        return parts[0].strip();
    }

    /** {@return the same finds, for the tests of a project} */
    public AcceptedFinds of(Project tests) {
        return new AcceptedFinds(file, lines, Optional.of(tests));
    }

    private static String name(String test, Case planned) {
        return test + ": " + planned.faults() + " at " + planned.moment();
    }

    // Reference formats#accepted-findstxt: Instead of a fault, a line can name [a kind of
    // harm](reports.md#a-bug-on-the-console), such as `doubled`. It then accepts this harm from any fault, and need not
    // name a request with `at <moment>`.
    // Reference formats#accepted-findstxt: A line can accept all duplicates, with the word `doubled`. A run that both
    // doubles and loses data still counts as a new bug, so an accepted duplicate cannot hide a loss. A line that
    // accepts wrong results (`wrong`) also accepts a wrong order (`reordered`).
    /** {@return whether a line accepts this find} */
    public boolean has(String test, Case planned, FindKind kind) {
        return lines.stream().anyMatch(line -> line.accepts(test, planned) && line.allows(kind));
    }

    /** {@return the sentences that say how to accept this find} */
    public String hint(String test, Case planned, FindKind kind) {
        return "To accept this bug, add one of these lines to " + file
                + ". The second line accepts this harm at this moment in each test:\n" + Shown.line(name(test, planned))
                + BECAUSE
                + PLACEHOLDER
                + "\n*: " + kind.word() + " at "
                + Shown.line(MomentNames.withoutMethod(planned.moment())) + BECAUSE + PLACEHOLDER;
    }
}
