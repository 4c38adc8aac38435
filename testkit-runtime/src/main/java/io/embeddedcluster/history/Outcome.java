package io.embeddedcluster.history;

/** What a client knows about the result of an operation. */
public enum Outcome {
    /** The operation has happened. */
    OK,
    /** The operation has not happened. */
    FAIL,
    /** The result is unknown: the client got no answer, or an error that does not exclude that the operation happens. */
    INFO
}
