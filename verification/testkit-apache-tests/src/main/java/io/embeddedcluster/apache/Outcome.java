package io.embeddedcluster.apache;

import java.util.Objects;

/**
 * The result of one test.
 *
 * @param className the simple name of its class
 * @param test its name, as {@link TestName} builds it
 * @param reason the reason if the test did not pass; empty if it passed, or if {@code reasons.txt} has no reason for it
 */
record Outcome(String className, String test, Kind kind, String reason) {

    enum Kind {
        PASSED,
        FAILED,
        SKIPPED
    }

    Outcome {
        Objects.requireNonNull(kind);
    }

    boolean is(Kind other) {
        return kind == other;
    }
}
