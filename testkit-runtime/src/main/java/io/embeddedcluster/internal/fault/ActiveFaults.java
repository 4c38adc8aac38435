package io.embeddedcluster.internal.fault;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.fault.Event;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.effect.NothingComparedException;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.InjectedFault;
import io.embeddedcluster.internal.journal.FaultStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The active faults of one cluster. Threading: any thread but an event loop. */
public final class ActiveFaults {

    private final Engine engine;
    private final List<ActiveFault> active;
    private final UnfiredFaults unfired;
    private final List<CountDownLatch> actions = new CopyOnWriteArrayList<>();
    private volatile boolean needsLastCall;
    private volatile boolean allowsEmptyChecks;

    /** Begins without faults. */
    public ActiveFaults(Engine engine) {
        this(engine, new ArrayList<>(), new UnfiredFaults());
    }

    private ActiveFaults(Engine engine, List<ActiveFault> active, UnfiredFaults unfired) {
        this.engine = engine;
        this.active = active;
        this.unfired = unfired;
    }

    /**
     * Returns the same faults for a chain of calls that has only selected a target so far. The last call of the chain must call {@link #require},
     * {@link #add} or {@link #endChain} on the result. Otherwise the user gets a line, and after {@link #demandLastCall} the test fails.
     *
     * @param selection as in {@code the disk of broker-1}
     * @param lastCall an example, such as {@code full()}
     */
    public ActiveFaults beginChain(String selection, String lastCall) {
        ActiveFaults chain = new ActiveFaults(engine, active, unfired);
        String line = "The test has selected " + selection
                + ", but has injected no fault (expected: a last call such as " + lastCall + ")";
        unfired.add(chain, () -> {
            if (!chain.needsLastCall) {
                unfired.printNow(line);
            }
            return chain.needsLastCall ? Optional.of(line) : Optional.empty();
        });
        return chain;
    }

    /**
     * Notes that the chain of {@link #beginChain} has begun to describe its fault, as {@code once()} does. A mere target, such as a link in a
     * field, can serve other tests, and need not get a fault.
     */
    public void demandLastCall() {
        needsLastCall = true;
    }

    /** Notes that the chain of {@link #beginChain} has got its last call. */
    public void endChain() {
        unfired.remove(this);
    }

    /**
     * Checks, before a fault begins, that the engine supports it.
     *
     * @throws IllegalStateException if the cluster is closed
     * @throws UnsupportedOperationException if the engine lacks the capability
     */
    public void require(Capability capability, String description) {
        endChain();
        engine.requireOpen(capability, description);
        TestTurn.beforeFault(engine, description);
    }

    /**
     * Adds a steady fault that has begun already.
     *
     * @param injected what the engine does; it is ended only once
     */
    public Fault add(String description, InjectedFault injected) {
        return add(description, FaultStep.Effect.STEADY, injected);
    }

    /** Adds a fault that has begun already, and says how it acts. */
    public Fault add(String description, FaultStep.Effect effect, InjectedFault injected) {
        return add(new ActiveFault(description, injected, true), effect);
    }

    /** As {@link #add}, but {@link #all} leaves the fault out. */
    public Fault addUnlisted(String description, InjectedFault injected) {
        return add(new ActiveFault(description, injected, false), FaultStep.Effect.STEADY);
    }

    private Fault add(ActiveFault fault, FaultStep.Effect effect) {
        synchronized (active) {
            active.add(fault);
        }
        endChain();
        unfired.add(fault, fault::complaint);
        engine.journal().record("cluster", new FaultStep.Begin(fault.description, effect));
        return fault;
    }

    /**
     * Adds to a fault what its engine does not know.
     *
     * @param fault a result of {@link #add}
     * @param explanation says why the fault has not fired
     * @param whenClosed runs after the fault has ended
     */
    public void explain(Fault fault, Supplier<String> explanation, Runnable whenClosed) {
        ((ActiveFault) fault).explanation = explanation;
        ((ActiveFault) fault).whenClosed = whenClosed;
    }

    /** Notes that a test has injected this result of {@link #add} at a moment. */
    public void noteAtMoment(Fault fault) {
        ((ActiveFault) fault).isAtMoment = true;
    }

    /** Ends each fault of {@link #noteAtMoment} that has fired, unless the thread of another test has injected it. Returns their number. */
    int endFiredAtMoments() {
        List<ActiveFault> fired;
        synchronized (active) {
            fired = active.stream()
                    .filter(fault -> fault.isAtMoment)
                    .filter(fault -> fault.thread.equals(Thread.currentThread()) || !fault.thread.isAlive())
                    .filter(fault -> fault.injected.timesFired() > 0)
                    .toList();
        }
        fired.forEach(Fault::close);
        return fired.size();
    }

    /** Notes that a fault at a moment acts until a latch opens. */
    public void noteAction(CountDownLatch end) {
        actions.removeIf(earlier -> earlier.getCount() == 0);
        actions.add(end);
    }

    /**
     * Says whether the checks of the present test may compare nothing. This holds only after the fault of an exploration: a correct application
     * can refuse its only order, and the runs without faults have shown that the checks compare something.
     */
    public void allowEmptyChecks(boolean isAllowed) {
        allowsEmptyChecks = isAllowed;
    }

    /** Runs a check that the test has asked for. */
    public CheckResult check(Supplier<CheckResult> check) {
        try {
            return check.get();
        } catch (NothingComparedException nothing) {
            if (allowsEmptyChecks) {
                return nothing.asResult();
            }
            throw nothing;
        }
    }

    /** {@return whether a fault at a moment acts at present} */
    public boolean hasAction() {
        return actions.stream().anyMatch(end -> end.getCount() > 0);
    }

    /**
     * Closes the cluster of these faults.
     *
     * @throws AssertionError if a fault has never fired, and no end of a test reports it
     */
    public void closeCluster(Runnable closing) {
        RunningClusters.close(engine, () -> closeNow(closing));
    }

    private void closeNow(Runnable closing) {
        Optional<AssertionError> failure;
        try {
            failure = UnfiredFaults.failure(unfired.takeUnlessTestRuns());
        } finally {
            closing.run();
        }
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    /** {@return the faults and chains that have tested nothing so far} */
    public UnfiredFaults unfired() {
        return unfired;
    }

    /** {@return all active faults, oldest first} */
    public List<Fault> all() {
        synchronized (active) {
            return active.stream()
                    .filter(fault -> fault.isListed)
                    .map(Fault.class::cast)
                    .toList();
        }
    }

    private final class ActiveFault implements Fault {

        private final String description;
        private final InjectedFault injected;
        private final boolean isListed;
        private final Thread thread = Thread.currentThread();
        /** Each function stops a wait that belongs to this fault, such as the wait for an event that would end the fault. */
        private final List<Runnable> waits = new CopyOnWriteArrayList<>();

        private volatile @Nullable Supplier<String> explanation;
        private volatile Runnable whenClosed = () -> {};
        private volatile boolean isAtMoment;

        ActiveFault(String description, InjectedFault injected, boolean isListed) {
            this.description = description;
            this.injected = injected;
            this.isListed = isListed;
        }

        @Override
        public String description() {
            return description;
        }

        @Override
        public long timesFired() {
            unfired.remove(this);
            return injected.timesFired();
        }

        @Override
        public Fault mayNotFire() {
            unfired.remove(this);
            return this;
        }

        /** The end of a fault that has given up fails with a better reason. */
        private Optional<String> complaint() {
            if (injected.wasReached() || injected.hasGivenUp()) {
                return Optional.empty();
            }
            Optional<String> reason = injected.whyNotReached()
                    .or(() -> Optional.ofNullable(explanation).map(Supplier::get));
            return Optional.of("A fault never fired: " + description + "."
                    + reason.map(" "::concat).orElse("")
                    + " If a fault may stay unused, call mayNotFire() on it, or read timesFired().");
        }

        @Override
        public boolean isActive() {
            synchronized (active) {
                return active.contains(this) && !injected.hasGivenUp();
            }
        }

        @Override
        public Fault until(Event event) {
            return endedBy(EventWatch.begin(engine, event, entry -> close()));
        }

        @Override
        public Fault lastFor(Duration time) {
            Durations.requirePositive("time", time);
            return endedBy(engine.repeat("fault", time, this::close));
        }

        private Fault endedBy(Runnable wait) {
            waits.add(wait);
            if (!isActive()) {
                wait.run(); // the fault has ended already
            }
            return this;
        }

        @Override
        public void close() {
            synchronized (active) {
                if (!active.remove(this)) {
                    return;
                }
            }
            waits.forEach(Runnable::run);
            try {
                injected.end();
            } finally {
                whenClosed.run();
            }
            long count = injected.timesFired();
            engine.journal().record("cluster", new FaultStep.End(description, count));
            if (count > 0) {
                unfired.remove(this);
            }
        }

        @Override
        public String toString() {
            return description + " (fired " + injected.timesFired() + " times)";
        }
    }
}
