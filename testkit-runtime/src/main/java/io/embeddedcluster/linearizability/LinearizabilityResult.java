package io.embeddedcluster.linearizability;

/**
 * The result of the check of a {@link CallHistory}.
 *
 * @param status whether the calls are linearizable
 * @param story what was checked; or the call that fits nowhere, with the state before it and the calls around it; or why the result is
 *     unknown
 */
public record LinearizabilityResult(Status status, String story) {

    /** Whether the calls are linearizable. */
    public enum Status {
        /** An order of the calls explains all results. */
        VALID,
        /** No order of the calls explains all results. */
        INVALID,
        /** The check has reached a limit, or no call has returned a result. */
        UNKNOWN
    }

    @Override
    public String toString() {
        return status + ": " + story;
    }
}
