package io.embeddedcluster.internal.source;

/** The code of the project that a thread executes. */
public enum Caller {
    /** Only the main sources. */
    MAIN_SOURCES,
    /** Also the test sources, but not the class of the test. */
    BESIDE_THE_TEST,
    /** The class of the test, or only libraries, which can work for the test. */
    MAYBE_THE_TEST
}
