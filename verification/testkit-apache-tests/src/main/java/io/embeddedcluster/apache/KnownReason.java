package io.embeddedcluster.apache;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Why some tests do not pass, from {@code reasons.txt}.
 *
 * @param isSkipped whether these tests do not run at all
 * @param tests finds the names of the tests, as {@link TestName} builds them
 * @param text the reason, for users
 */
record KnownReason(boolean isSkipped, Pattern tests, String text) {

    static final List<KnownReason> ALL = read();

    private static List<KnownReason> read() {
        try (InputStream file = KnownReason.class.getResourceAsStream("reasons.txt")) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(KnownReason::parse)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static KnownReason parse(String line) {
        String[] parts = line.split(" \\| ", 3);
        if (parts.length != 3 || !List.of("fail", "skip").contains(parts[0])) {
            throw new IllegalArgumentException("reasons.txt: " + line + " (expected: fail or skip | tests | reason)");
        }
        return new KnownReason(parts[0].equals("skip"), Pattern.compile(parts[1]), parts[2]);
    }

    /** {@return the first reason for a test} */
    static Optional<KnownReason> of(String test, boolean isSkipped) {
        return ALL.stream()
                .filter(reason -> reason.isSkipped == isSkipped
                        && reason.tests.matcher(test).find())
                .findFirst();
    }

    boolean isAbout(String test) {
        return tests.matcher(test).find();
    }
}
