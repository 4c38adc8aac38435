package io.embeddedcluster.linearizability;

import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.config.Limit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Puts the beginnings and ends of calls into one order. Threading: any thread; the lock is not held during a call. */
final class Recorder {

    /** The number of calls in one check of linearizability. With more calls, the check gives the result "unknown". */
    @Limit("Checks")
    static final int MAX_CALLS = 2_000_000;

    /**
     * The calls up to one moment, sorted by their beginning.
     *
     * @param isComplete false if later calls did not fit
     */
    record Snapshot(List<Call> calls, boolean isComplete) {}

    private final int maxCalls;
    private final List<Class<? extends Throwable>> refusals = new CopyOnWriteArrayList<>();
    private final List<Call> calls = new ArrayList<>();
    private int moment;
    private boolean isComplete = true;

    Recorder(int maxCalls) {
        this.maxCalls = maxCalls;
    }

    void addRefusal(Class<? extends Throwable> refusal) {
        refusals.add(Values.require("refusal", refusal));
    }

    <X extends Exception> void run(Object key, Object operation, ClientAction<X> client) throws X {
        call(key, operation, () -> {
            client.run();
            return Call.NO_RESULT;
        });
    }

    <R, X extends Exception> R call(Object key, Object operation, ClientCall<R, X> client) throws X {
        return call(key, operation, client, result -> false);
    }

    /** Runs and records a call. {@code isRefusal} selects the results which say that the call has had no effect. */
    <R, X extends Exception> R call(Object key, Object operation, ClientCall<R, X> client, Predicate<R> isRefusal)
            throws X {
        int index = begin(key, operation);
        try {
            R result = client.call();
            end(index, isRefusal.test(result) ? Outcome.FAIL : Outcome.OK, result);
            return result;
        } catch (Throwable thrown) {
            if (refusals.stream().anyMatch(refusal -> refusal.isInstance(thrown))) {
                end(index, Outcome.FAIL, Call.NO_RESULT);
            }
            throw thrown;
        }
    }

    /** Adds a call whose outcome is unknown so far, and returns its index for {@link #end}. */
    synchronized int begin(Object key, Object operation) {
        if (calls.size() == maxCalls) {
            isComplete = false;
        } else {
            String thread = Thread.currentThread().getName();
            calls.add(new Call(key, operation, thread, ++moment, Call.NEVER, Outcome.INFO, Call.NO_RESULT));
        }
        return calls.size() - 1;
    }

    /** Does nothing after a call did not fit, because the result may depend on the missing call. */
    synchronized void end(int index, Outcome outcome, @Nullable Object result) {
        if (isComplete) {
            calls.set(index, calls.get(index).ended(++moment, outcome, result));
        }
    }

    synchronized Snapshot snapshot() {
        return new Snapshot(List.copyOf(calls), isComplete);
    }
}
