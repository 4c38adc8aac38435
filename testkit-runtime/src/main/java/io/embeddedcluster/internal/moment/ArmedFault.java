package io.embeddedcluster.internal.moment;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.LongFaults;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.effect.CauseCheck;
import io.embeddedcluster.internal.engine.DurationText;
import io.embeddedcluster.internal.engine.InjectedFault;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.fault.UnfiredFaults;
import io.embeddedcluster.internal.host.UninterruptibleWait;
import io.embeddedcluster.internal.journal.FaultStep;
import io.embeddedcluster.internal.journal.Wakeups;
import io.embeddedcluster.internal.source.TestStack;
import io.embeddedcluster.internal.text.Shown;
import java.io.Serializable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One fault that waits for one occurrence of a moment. Threading: any thread but an event loop. */
public final class ArmedFault implements Moments.Listener {

    private static final Duration ACTION_LIMIT = Duration.ofMinutes(2);
    private static final Duration BETWEEN_CHECKS = Duration.ofMillis(250);

    private final Moments moments;
    private final Aim aim;
    private final Map<ClusterParts, List<FaultType>> ofRequests = new ConcurrentHashMap<>();
    private final List<FaultType> ofEffects;
    private final @Nullable ThreadGroup group = Thread.currentThread().getThreadGroup();
    private final TestStack test = new TestStack();
    private final AtomicLong count = new AtomicLong();
    private final CountDownLatch ended = new CountDownLatch(1);
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
    private volatile @Nullable Hit hit;
    private volatile boolean isArmed = true;
    private volatile boolean hadTarget = true;
    private volatile Runnable withoutTarget = () -> {};
    private volatile Runnable whenFired = () -> {};
    private volatile boolean keepsEffects;
    private volatile boolean wasCutShort;
    private volatile OptionalLong recoveredNanos = OptionalLong.empty();
    private volatile boolean wasCheckedEarly;
    private volatile int population;
    private volatile @Nullable RuntimeException problem;

    /**
     * One fault at one occurrence of a moment.
     *
     * @param call the number of the occurrence, from 1
     */
    public record Aim(String moment, int call, String fault) implements Serializable {
        /**
         * Reads a text as {@link #toString} writes it.
         *
         * @throws IllegalArgumentException if the text has another form
         */
        public static Aim parse(String text) {
            Matcher parts = Pattern.compile("(\\S+) at (.+), call (\\d{1,9})").matcher(text);
            if (!parts.matches()) {
                throw new IllegalArgumentException("fault: \"" + text
                        + "\" (expected: a text such as \"lose-answer at INCR of key count, call 1\")");
            }
            return new Aim(parts.group(2), Integer.parseInt(parts.group(3)), parts.group(1));
        }

        /** {@return an expression that injects the fault, if a variable {@code world} has the world} */
        public String code() {
            return "world.faults().at(" + Shown.literal(moment) + ").onCall(" + call + ").inject(\"" + fault + "\")";
        }

        @Override
        public String toString() {
            return fault + " at " + moment + ", call " + call;
        }
    }

    /** Prepares a fault. */
    public ArmedFault(Moments moments, Aim aim) {
        this.moments = moments;
        this.aim = aim;
        moments.lookForDeployments();
        this.ofEffects = FaultCatalog.ofEffects(moments);
        moments.members().forEach(member -> ofRequests.put(member, FaultCatalog.ofRequests(moments, member)));
    }

    /** {@return the names of the faults that the world has now} */
    public SortedSet<String> knownFaultTypes() {
        return Stream.concat(ofEffects.stream(), ofRequests.values().stream().flatMap(List::stream))
                .filter(faultType -> !faultType.traits().contains(FaultType.Trait.ONLY_IN_SCHEDULES))
                .map(FaultType::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Begins to wait for the moment. Closing the fault ends its waits, and returns when the fault is undone. */
    public Fault arm() {
        Runnable removal = moments.listen(this);
        Runnable endOfLooks = ClientState.show(state -> aim.moment().startsWith(state.name()), this, moments);
        Runnable endOfCalls = StalledThread.showCalls(aim, this, moments);
        Runnable endOfSends = LateInput.showSends(aim, this, moments);
        return moments.members()
                .get(0)
                .active()
                .add(description(), FaultStep.Effect.PLAN, InjectedFault.of(() -> hit == null ? 0 : 1, () -> {
                    synchronized (this) {
                        closed.complete(true);
                    }
                    Wakeups.raise();
                    removal.run();
                    endOfLooks.run();
                    endOfCalls.run();
                    endOfSends.run();
                    if (hit != null && !UninterruptibleWait.on(ended, ACTION_LIMIT)) {
                        throw new IllegalStateException(aim + " has not ended within " + DurationText.of(ACTION_LIMIT));
                    }
                    Optional.ofNullable(problem).ifPresent(failure -> {
                        throw failure;
                    });
                }));
    }

    private String description() {
        return "wait for the moment of " + aim;
    }

    /** From now on, the fault does not come any more. A fault that has come goes on. */
    public void disarm() {
        isArmed = false;
    }

    /** Says whether an effect that production would keep, such as a read-only connection, outlasts the closed fault. */
    public void keepEffects(boolean keeps) {
        keepsEffects = keeps;
    }

    /** {@return the occurrence at which the fault has come} */
    public Optional<Hit> hit() {
        return Optional.ofNullable(hit);
    }

    /** {@return false if the fault has come, and has found nothing to act on} */
    public boolean hadTarget() {
        return hadTarget;
    }

    /** Runs a task on the thread of the fault if the fault finds nothing to act on. The caller must not have armed the fault yet. */
    void whenWithoutTarget(Runnable task) {
        withoutTarget = task;
    }

    /** Runs a task when the moment has come, before the fault acts. The caller must not have armed the fault yet. */
    public ArmedFault whenFired(Runnable task) {
        whenFired = task;
        return this;
    }

    /** {@return whether the end of the test has ended the fault early} The fault must be closed. */
    public boolean wasCutShort() {
        return wasCutShort;
    }

    /** {@return when the servers had recovered, as {@link System#nanoTime} has it; empty until then} */
    public OptionalLong recoveredNanos() {
        return recoveredNanos;
    }

    /** {@return how many members and sessions must come back after the fault} */
    public int population() {
        return population;
    }

    /** {@return whether a check of effects began after the fault, and before the clients were back} */
    public boolean wasCheckedEarly() {
        return wasCheckedEarly;
    }

    @Override
    public Optional<Verdict> at(Occurrence occurrence) {
        if (hit != null || !isArmed || !occurrence.isOf(aim.moment())) {
            return Optional.empty();
        }
        Optional<FaultType> found = occurrence
                .suitable(
                        !occurrence.hasNode()
                                ? ofEffects
                                : ofRequests.computeIfAbsent(
                                        occurrence.member(), member -> FaultCatalog.ofRequests(moments, member)))
                .filter(faultType -> faultType.name().equals(aim.fault()) && faultType.side() == occurrence.side())
                .filter(faultType ->
                        !faultType.has(FaultType.Trait.STALLS_THREAD) || StalledThread.countsAt(moments, occurrence))
                .findFirst();
        if (found.isEmpty() || count.incrementAndGet() != aim.call()) {
            return Optional.empty();
        }
        HeldMoment held = new HeldMoment(moments, occurrence, aim.toString(), closed, () -> keepsEffects);
        if (!begin(found.get(), occurrence, held)) {
            return Optional.empty();
        }
        if (!occurrence.hasNode()) {
            held.awaitRelease(ACTION_LIMIT.plus(LongFaults.LONGEST));
            return Optional.empty();
        }
        return Optional.of(found.get().verdict().orElse(held.hold(found.get())));
    }

    @Override
    public Optional<Verdict> besideWork(Occurrence occurrence) {
        return at(occurrence);
    }

    @Override
    public boolean awaitFaultOfStart(long sinceNanos) {
        boolean hasCome = hit().filter(known -> known.isAtStart() && known.nanos() - sinceNanos >= 0)
                .isPresent();
        if (hasCome) {
            awaitEnd();
        }
        return hasCome;
    }

    /** Waits until the fault, which must have come, is undone or has failed. */
    void awaitEnd() {
        Polling.awaitOpen("the fault is over", ACTION_LIMIT.plus(LongFaults.LONGEST), ended);
    }

    /** {@return whether the fault has come, and is undone or has failed} */
    public boolean hasEnded() {
        return ended.getCount() == 0;
    }

    private synchronized boolean begin(FaultType faultType, Occurrence occurrence, HeldMoment held) {
        if (closed.isDone()) {
            return false;
        }
        Hit now = Hit.now(faultType, occurrence, aim, moments, test);

        hit = now;
        whenFired.run();
        moments.members().forEach(member -> member.active().noteAction(ended));
        String title = aim.fault() + " at " + aim.moment().split("[ ,]", 2)[0];
        occurrence
                .member()
                .engine()
                .journal()
                .record("cluster", new FaultStep.Hit(description(), title, aim.toString(), now.story()));
        // The thread must not join the group of an instance, whose threads a kill interrupts.
        Thread thread = new Thread(
                group, () -> UnfiredFaults.runIgnoring(() -> act(faultType, held)), "embedded-cluster-fault");
        thread.setDaemon(true);
        thread.start();
        return true;
    }

    private void act(FaultType faultType, HeldMoment held) {
        try {
            boolean needsRecovery = !faultType.traits().contains(FaultType.Trait.LEAVES_NO_TRACE);
            population = needsRecovery ? moments.population() : 0;
            faultType.action().ifPresent(action -> action.accept(held));
            hadTarget = held.hasTarget();
            if (!hadTarget) {
                withoutTarget.run();
            }
            wasCutShort = held.wasCutShort();
            if (needsRecovery) {
                held.release();
                held.awaitRecovery();
            }
            held.awaitLaggingClients();
            held.release();
            recoveredNanos = OptionalLong.of(System.nanoTime());
            if (needsRecovery) {
                held.awaitClients(population);
            }
        } catch (RuntimeException | Error e) {
            problem = new IllegalStateException(aim + " has failed: " + e.getMessage(), e);
        } finally {
            held.release();
            ended.countDown();
            Wakeups.raise();
        }
    }

    /** Waits until the fault is over, the clients are back, and the application is quiet. It does nothing before the fault. */
    private void awaitQuiet() {
        if (hit != null) {
            awaitEnd();
            Quiet.await(
                    HeldMoment.QUIET_LIMIT,
                    recoveredNanos.orElseGet(System::nanoTime),
                    moments::sinceProgress,
                    () -> false);
        }
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }

    /** A test usually waits for a number of effects. After a fault, repeated effects can reach this number early, or can still come. */
    @Override
    public List<Finding> judge(Supplier<List<Finding>> check) {
        if (hit == null) {
            return check.get();
        }
        if (ended.getCount() > 0) {
            wasCheckedEarly = true;
        }
        awaitQuiet();
        long beginNanos =
                recoveredNanos.orElseGet(System::nanoTime) + (hit.lastsLong() ? LongFaults.AFTERMATH.toNanos() : 0);
        return Polling.askEvery(
                BETWEEN_CHECKS,
                "the missing effects have come",
                moments.members().get(0).engine().waitLimit().minus(since(beginNanos)),
                check,
                findings -> findings.isEmpty()
                        || !findings.stream().allMatch(finding -> finding.name().equals(CauseCheck.MISSING)));
    }
}
