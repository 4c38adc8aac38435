package io.embeddedcluster.linearizability;

import io.embeddedcluster.check.Anomaly;
import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.internal.fault.Durations;
import io.embeddedcluster.linearizability.LinearizabilityResult.Status;
import java.time.Duration;
import java.util.List;

/**
 * The calls that the clients of a test make to one register, map, lock, queue or other object. The test wraps each call in a method of a
 * subclass. This method runs the call in the same thread, and passes on its result or its exception. A call that throws an exception or
 * has not returned may take effect at any time after its beginning, or never. If your client is asynchronous, wait for
 * its answer inside the lambda that you pass to the history.
 *
 * <p>A history records the first 2,000,000 calls. It keeps their values and compares them with {@code equals}, so values must not change.
 *
 * <p>Threading: any thread, several at a time. A check sees the calls as they were when it began.
 */
public abstract sealed class CallHistory permits RegisterHistory, MapHistory, LockHistory, QueueHistory, ModelHistory {

    private static final Duration DEFAULT_LIMIT = Duration.ofSeconds(30);

    final Recorder recorder = new Recorder(Recorder.MAX_CALLS);

    CallHistory() {}

    /**
     * Declares that a call has certainly had no effect if it throws this exception, or a subclass of it. The check is then stricter and
     * faster. This applies to calls that end from now on.
     */
    public final void ignoreCallsThatThrow(Class<? extends Throwable> refusal) {
        recorder.addRefusal(refusal);
    }

    /** Does the same as {@link #check(Duration)}, with a limit of 30 seconds. */
    public final LinearizabilityResult check() {
        return check(DEFAULT_LIMIT);
    }

    /**
     * Checks that the calls are linearizable.
     *
     * <p>If the check fails, its message marks the first call whose result is impossible, such as a read of an outdated
     * value. The bug can be in an earlier call. The check also fails if it cannot decide: if no call has returned a
     * result, if the time is over, or if the calls exceed the limits of size.
     *
     * <p>The check searches for an order of the calls that explains all results, and keeps one state of the object for
     * each call. A million correct calls take some seconds. But the time can grow exponentially with the number of
     * calls that overlap or have thrown. The search takes longest if no such order exists.
     *
     * @param limit how long the search may take, in real time; more than zero
     * @return a valid result
     * @throws CheckFailedError if the result is invalid or unknown
     */
    public final LinearizabilityResult check(Duration limit) {
        LinearizabilityResult result = result(limit);
        if (result.status() != Status.VALID) {
            String name = result.status() == Status.INVALID ? "not-linearizable" : "unknown-linearizability";
            Anomaly anomaly = new Anomaly(name, result.story());
            throw new CheckFailedError(new CheckResult(List.of(anomaly), name), anomaly.toString());
        }
        return result;
    }

    /**
     * Does the same as {@link #check(Duration)}, but also returns an invalid or unknown result.
     *
     * @param limit how long the search may take, in real time; more than zero
     */
    public final LinearizabilityResult result(Duration limit) {
        Durations.requirePositive("limit", limit);
        return new Checker(this::model, limit, Search.MAX_PATH_BYTES).check(recorder.snapshot());
    }

    /** {@return the model for the calls with one key, which are sorted by their beginning} */
    abstract Model<?> model(List<Call> calls);
}
