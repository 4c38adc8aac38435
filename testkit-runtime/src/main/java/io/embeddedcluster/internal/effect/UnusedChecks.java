package io.embeddedcluster.internal.effect;

import io.embeddedcluster.internal.text.Shown;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Remembers each call such as {@code shipped.check()} until the test runs one of the returned checks. The call alone checks nothing, and
 * would let a wrong application pass.
 *
 * <p>Threading: any thread.
 */
public final class UnusedChecks {

    private record Unused(Thread thread, AssertionError failure) {}

    private final List<Unused> unused = new CopyOnWriteArrayList<>();

    /** Remembers a call for these effects, and returns the action that marks it as used. */
    public Runnable add(String effects) {
        return add(
                "the effects " + effects, "check().happenedOnceFor(topic), atLeastOnce(topic) or inOrderPerKey(topic)");
    }

    /** As {@link #add(String)}, for any subject and its checks. */
    public Runnable add(String subject, String examples) {
        Unused call = new Unused(
                Thread.currentThread(),
                new AssertionError("check() of " + Shown.line(subject)
                        + " has checked nothing (expected: a call such as " + examples + ")"));
        unused.add(call);
        return () -> unused.remove(call);
    }

    /**
     * Fails for an unused call of this thread. Other threads may run other tests that share the cluster.
     *
     * @throws AssertionError with the stack trace of the first such call; each call fails only once
     */
    public void requireNoneOfThisThread() {
        fail(unused.stream()
                .filter(call -> call.thread().equals(Thread.currentThread()))
                .toList());
    }

    /** As {@link #requireNoneOfThisThread}, for all threads. */
    public void requireNone() {
        fail(List.copyOf(unused));
    }

    private void fail(List<Unused> calls) {
        if (unused.removeAll(calls)) {
            throw calls.get(0).failure();
        }
    }
}
