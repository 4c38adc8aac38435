package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.config.SavedText;
import io.embeddedcluster.internal.moment.MomentNames;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The finds that a user has accepted. Each line of the file names a test, a fault and a moment, and gives a reason. {@code *} stands for any text.
 *
 * @param file how a hint names the file
 */
public record AcceptedFinds(String file, List<Pattern> lines) {
    /** The name of the file on the class path of the tests. */
    public static final String NAME = "accepted-finds.txt";

    /** No find is accepted. */
    public static final AcceptedFinds NONE = new AcceptedFinds("src/test/resources/" + NAME, List.of());

    private static final String BECAUSE = " because ";
    private static final String PLACEHOLDER = "<your reason>";

    /** A file without such a line has this version too. */
    private static final String VERSION = "version 1";

    /**
     * Reads and closes a file.
     *
     * @throws IllegalArgumentException if a line has no reason or another form, or if the file has a newer version
     */
    public static AcceptedFinds read(String file, InputStream bytes) throws IOException {
        List<Pattern> patterns = new ArrayList<>();
        try (BufferedReader text = new BufferedReader(SavedText.reader(bytes, StandardCharsets.UTF_8))) {
            int number = 0;
            for (String line = text.readLine(); line != null; line = text.readLine()) {
                number++;
                String stripped = line.replace('\u00a0', ' ').strip();
                if (!stripped.isEmpty() && !stripped.startsWith("#") && !stripped.equals(VERSION)) {
                    patterns.add(pattern(stripped, file + ", line " + number));
                }
            }
        }
        return new AcceptedFinds(file, List.copyOf(patterns));
    }

    private static Pattern pattern(String line, String place) {
        String[] parts = line.split(BECAUSE, 2);
        if (parts.length < 2 || parts[1].strip().equals(PLACEHOLDER) || !parts[0].matches(".+: .+ at .+")) {
            throw new IllegalArgumentException(
                    place + ": \"" + line + "\" (expected: \"" + VERSION + "\", or \"<test>: <fault> at <moment>"
                            + BECAUSE + PLACEHOLDER + "\", as a find prints it, with a reason)");
        }
        return Pattern.compile(
                Stream.of(MomentNames.comparable(parts[0].strip()).split("\\*", -1))
                        .map(Pattern::quote)
                        .collect(Collectors.joining(".*")));
    }

    private static String name(String test, Case planned) {
        return test + ": " + planned.faults() + " at " + planned.moment();
    }

    boolean has(String test, Case planned) {
        return lines.stream()
                .anyMatch(line -> line.matcher(MomentNames.comparable(name(test, planned)))
                        .matches());
    }

    String hint(String test, Case planned) {
        return "To accept this find, add this line to " + file + ":\n" + name(test, planned) + BECAUSE + PLACEHOLDER;
    }
}
