package io.embeddedcluster.internal.moment;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.catalog.FaultContext;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.LongFaults;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.HeldRequests;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.host.UninterruptibleWait;
import io.embeddedcluster.internal.jvm.SkippedTime;
import io.embeddedcluster.world.Instance;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;

/** Holds one occurrence of a moment while the action of a fault runs, and lets the action wait for the application. Threading: any thread. */
final class HeldMoment implements FaultContext {

    static final Duration QUIET_LIMIT = Duration.ofMillis(2_300);

    /** The clients of a server learn of most faults with their next heartbeat, which comes after three seconds. */
    private static final Duration RECOVERY_LIMIT = Duration.ofSeconds(8);

    /** Two timers of half a minute can follow one another. */
    private static final Duration LAG_LIMIT = Duration.ofSeconds(70);

    private static final Duration REAL_TIME_OF_LONG_FAULT = Duration.ofSeconds(5);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

    /** After so many steps of the others, the work of a zombie is stale. */
    private static final int TAKEOVER_STEPS = 2;

    private final Moments moments;
    private final Occurrence occurrence;
    private final String fault;
    private final CompletableFuture<?> endOfTest;
    private final BooleanSupplier keepsEffects;
    private final long progressBefore;
    private final CompletableFuture<Boolean> disconnect = new CompletableFuture<>();
    private final HeldRequests held = new HeldRequests(() -> disconnect.complete(true));
    private final CountDownLatch released = new CountDownLatch(1);

    private volatile boolean hasTarget = true;
    private volatile boolean wasCutShort;

    HeldMoment(
            Moments moments,
            Occurrence occurrence,
            String fault,
            CompletableFuture<?> endOfTest,
            BooleanSupplier keepsEffects) {
        this.keepsEffects = keepsEffects;
        this.moments = moments;
        this.occurrence = occurrence;
        this.fault = fault;
        this.endOfTest = endOfTest;
        this.progressBefore = moments.progressCount();
    }

    /** {@return the verdict that lets a request or a response wait for {@link #release}} */
    Verdict hold(FaultType faultType) {
        return faultType.has(FaultType.Trait.HOLDS_COMMIT) ? new Verdict.HoldCommit(held) : new Verdict.Hold(held);
    }

    /** Lets the thread of an effect wait for {@link #release}. */
    void awaitRelease(Duration limit) {
        boolean unusedIsReleased = UninterruptibleWait.on(released, limit);
    }

    /** Waits until the servers have recovered. */
    void awaitRecovery() {
        await(LAG_LIMIT, this::haveServersRecovered);
    }

    /** Waits for some seconds until this many members and sessions are back. */
    void awaitClients(int population) {
        await(RECOVERY_LIMIT, () -> moments.areBack(population));
    }

    private boolean haveServersRecovered() {
        return moments.members().stream().allMatch(member -> member.target().hasRecovered());
    }

    /** Waits until the timers of the client libraries have let them catch up with the fault. */
    void awaitLaggingClients() {
        if (hasLaggingClient()) {
            release();
            await(LAG_LIMIT, () -> !hasLaggingClient());
        }
    }

    private boolean hasLaggingClient() {
        return moments.members().stream().anyMatch(member -> member.recovery().hasLaggingClient());
    }

    @Override
    public void reportTarget(boolean isFound) {
        hasTarget = isFound;
    }

    /** {@return false if the action has found nothing to act on} */
    boolean hasTarget() {
        return hasTarget;
    }

    @Override
    public EdgeRequest request() {
        return occurrence.request();
    }

    @Override
    public ClusterNode node() {
        return occurrence.server();
    }

    @Override
    public Instance instance() {
        return occurrence.instance().orElseThrow();
    }

    @Override
    public boolean hasSeveralWritingThreads() {
        return moments.callers()
                .threads()
                .filter(threads -> threads.haveSeveralWritten(occurrence))
                .isPresent();
    }

    @Override
    public void release() {
        held.release();
        released.countDown();
    }

    @Override
    public void sleep(Duration time) {
        sleepUntil(endOfTest, time);
        noteEndOfTest();
    }

    private void sleepUntil(CompletableFuture<?> end, Duration time) {
        if (SkippedTime.isOn() && time.compareTo(LongFaults.ABSENCE) >= 0) {
            skip(end, time);
        } else {
            Polling.awaitAny(fault, time, end);
        }
    }

    /** An application that tries again without a pause would make a long fault last its real time. */
    private void skip(CompletableFuture<?> end, Duration time) {
        BooleanSupplier isTooSlow = SkippedTime.failsToJumpFor(REAL_TIME_OF_LONG_FAULT);
        if (Polling.askEvery(
                        BETWEEN_LOOKS, fault, time, () -> end.isDone() || isTooSlow.getAsBoolean(), isOver -> isOver)
                && !end.isDone()) {
            throw new IllegalStateException("the worker could not skip the time of this long fault");
        }
    }

    @Override
    public void sleepWhileConnected(Duration time) {
        sleepUntil(CompletableFuture.anyOf(endOfTest, disconnect), time);
        if (!disconnect.isDone()) {
            noteEndOfTest();
        }
    }

    @Override
    public boolean isDisconnected() {
        return disconnect.isDone();
    }

    @Override
    public boolean isClosed() {
        return endOfTest.isDone() && !keepsEffects.getAsBoolean();
    }

    private void noteEndOfTest() {
        if (endOfTest.isDone()) {
            wasCutShort = true;
        }
    }

    /** {@return whether the end of the test has ended a sleep of the action, or its wait for a takeover} */
    boolean wasCutShort() {
        return wasCutShort;
    }

    @Override
    public void await(Duration limit, BooleanSupplier condition) {
        Polling.await(fault, limit, () -> endOfTest.isDone() || condition.getAsBoolean());
    }

    @Override
    public void awaitOthers() {
        awaitQuiet(() -> false);
    }

    @Override
    public void awaitTakeover() {
        awaitQuiet(() -> moments.progressCount() >= progressBefore + TAKEOVER_STEPS);
        noteEndOfTest();
    }

    private void awaitQuiet(BooleanSupplier isEnough) {
        await(RECOVERY_LIMIT, moments::isCalm);
        Quiet.await(
                QUIET_LIMIT,
                System.nanoTime(),
                moments::sinceProgress,
                () -> endOfTest.isDone() || isEnough.getAsBoolean());
    }
}
