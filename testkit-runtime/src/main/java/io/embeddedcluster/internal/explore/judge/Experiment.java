package io.embeddedcluster.internal.explore.judge;

/** A further run of a case that has failed. */
public enum Experiment implements Decision {
    /** The client gets the same error, but the server has not served the request. A test that passes now can bear the error. */
    UNSERVED,
    /** The same fault ends sooner, so the test has more of its wait left. */
    SHORTER,
    /** The request only comes late, with no error, loss or repetition. A test that fails alike assumes an order of concurrent calls. */
    DELAYED,
    /** The same case, in turn with runs without faults. */
    REPEAT,
    /** As {@link #REPEAT}. After a failure, the testkit watches whether the application still works. */
    WATCHED_REPEAT,
    /** The thread of the test stands still after the fault, until the application has come to rest. The testkit also watches after a failure. */
    HELD_TEST
}
