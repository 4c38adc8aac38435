package io.embeddedcluster.internal.explore.judge;

/** Why a case is not judged, as a user reads it. Each doubt has one remedy in {@code docs/explore-results.md}. The file for tools has the exact {@link Result}. */
enum Doubt {
    NO_RULE("failed, and no rule shows a bug"),
    EARLY("the test did not wait for the whole result"),
    HIT_TEST("the fault hit the test or its input"),
    OTHER_CAUSE("the test also fails without this fault"),
    UNCONFIRMED("failed, but further runs did not confirm it"),
    NO_FAULT("the fault did not come, or had nothing to act on"),
    NO_RESULT("no result");

    private final String words;

    Doubt(String words) {
        this.words = words;
    }

    String words() {
        return words;
    }
}
