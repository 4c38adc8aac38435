package io.embeddedcluster.internal.explore;

/** How a case has ended. The file of an exploration has these names. */
public enum Result {
    PASSED("passed"),
    FOUND("failed"),
    SAME_FAILURE("failed like an earlier case"),
    NOT_REPEATED("failed, but not again"),
    REACHED_THE_TEST("the fault reached the test's own call"),
    JUDGED_EARLY("the test judged before the application had finished"),
    UNKNOWN("no result"),
    NOT_REACHED("not reached"),
    NOT_TRIED("not tried"),
    SPARED(
            "left out, because the test itself seems to send this message; if the application sends it, use world.application");

    final String words;

    Result(String words) {
        this.words = words;
    }
}
