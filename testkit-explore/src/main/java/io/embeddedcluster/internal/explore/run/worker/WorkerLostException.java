package io.embeddedcluster.internal.explore.run.worker;

/** A worker cannot start, has ended, or hangs. The message can follow the word "because". */
public final class WorkerLostException extends Exception {

    private static final long serialVersionUID = 1L;

    WorkerLostException(String reason) {
        super(reason, null, false, false);
    }
}
