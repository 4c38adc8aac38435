package io.embeddedcluster.internal.source;

/** The side that has made a call, from the surest call of the test to the surest call of the application. */
public enum Caller {
    TEST,
    /** The call can be the test's, but nothing proves it. */
    MAYBE_TEST,
    /** The call counts as the application's, although its stack does not show this. */
    UNKNOWN,
    APPLICATION;

    /** {@return whether the test has made the call, or may have made it} */
    public boolean mayBeTest() {
        return this == TEST || this == MAYBE_TEST;
    }
}
