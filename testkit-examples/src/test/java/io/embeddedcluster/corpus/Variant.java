package io.embeddedcluster.corpus;

/** Which twin of an application a test runs. */
enum Variant {
    WRONG,
    CORRECT
}
