package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.moment.TestStack;

/** The application has recovered from a fault as far as the servers can see, but does no more work. Its stack trace shows where the test waited. */
final class NoProgressError extends AssertionError {

    private static final long serialVersionUID = 1L;

    NoProgressError(StackTraceElement[] place) {
        super("the application made no more progress"
                + TestStack.testMethod(place)
                        .map(line -> ", while the test waited in " + line.getFileName() + ":" + line.getLineNumber())
                        .orElse(""));
        setStackTrace(place);
    }
}
