package io.embeddedcluster.internal.source;

/** The sources from which a class comes, as one test sees them. */
enum Origin {
    /** The sources of the test, or a module of the project that serves tests. */
    TEST,
    /** The main sources of a module of the project. */
    MAIN,
    LIBRARY
}
