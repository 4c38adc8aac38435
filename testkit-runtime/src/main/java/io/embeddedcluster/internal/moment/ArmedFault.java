package io.embeddedcluster.internal.moment;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.effect.CauseCheck;
import io.embeddedcluster.internal.engine.InjectedFault;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.host.UninterruptibleWait;
import io.embeddedcluster.internal.journal.FaultEntries;
import io.embeddedcluster.internal.journal.Wakeups;
import java.io.Serializable;
import java.time.Duration;
import java.util.Collections;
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
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One fault that waits for one occurrence of a moment. Threading: any thread but an event loop. */
public final class ArmedFault implements Moments.Listener {

    private static final Duration ACTION_LIMIT = Duration.ofMinutes(2);
    private static final Duration BETWEEN_CHECKS = Duration.ofMillis(100);

    private final Moments moments;
    private final Aim aim;
    private final Predicate<ArmedFault> hasWaitedEnough;
    private final Map<ClusterParts, List<FaultType>> ofRequests = new ConcurrentHashMap<>();
    private final List<FaultType> ofEffects;
    private final @Nullable ThreadGroup group = Thread.currentThread().getThreadGroup();
    private final TestStack test = new TestStack();
    private final AtomicLong count = new AtomicLong();
    private final CountDownLatch ended = new CountDownLatch(1);
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
    private volatile @Nullable Hit hit;
    private volatile OptionalLong overNanos = OptionalLong.empty();

    /** When a client that the fault has cut off has connected again at the latest; set before {@link #overNanos}. */
    private volatile long reconnectedNanos;

    private volatile boolean wasJudgedEarly;
    private volatile boolean isJudging;
    private volatile @Nullable RuntimeException problem;

    /**
     * Where a fault comes.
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
            return "world.faults().at(\"" + moment + "\").onCall(" + call + ").inject(\"" + fault + "\")";
        }

        @Override
        public String toString() {
            return fault + " at " + moment + ", call " + call;
        }
    }

    /**
     * Prepares a fault.
     *
     * @param hasWaitedEnough whether a check gives up a missing effect, after the {@link #stall} so far
     */
    public ArmedFault(Moments moments, Aim aim, Predicate<ArmedFault> hasWaitedEnough) {
        this.moments = moments;
        this.aim = aim;
        this.hasWaitedEnough = hasWaitedEnough;
        this.ofEffects = FaultCatalog.ofEffects(moments.members());
        moments.members().forEach(member -> ofRequests.put(member, FaultCatalog.ofRequests(member)));
    }

    /** {@return the names of the faults that the world has now} */
    public SortedSet<String> knownFaultTypes() {
        return Stream.concat(ofEffects.stream(), ofRequests.values().stream().flatMap(List::stream))
                .map(FaultType::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Begins to wait for the moment. Closing the fault ends its waits, and returns when the fault is undone. */
    public Fault arm() {
        Runnable removal = moments.listen(this);
        return moments.members()
                .get(0)
                .active()
                .add(FaultEntries.AIM + aim, InjectedFault.of(() -> hit == null ? 0 : 1, () -> {
                    synchronized (this) {
                        closed.complete(true);
                    }
                    Wakeups.raise();
                    removal.run();
                    if (hit != null && !UninterruptibleWait.on(ended, ACTION_LIMIT)) {
                        throw new IllegalStateException(aim + " has not ended within " + ACTION_LIMIT);
                    }
                    Optional.ofNullable(problem).ifPresent(failure -> {
                        throw failure;
                    });
                }));
    }

    /** {@return what has happened, in one sentence; empty if the moment has not come} */
    public Optional<String> story() {
        return hit().map(Hit::story);
    }

    /** {@return when the fault has come, on the clock of the world} The fault must have come. */
    public long firedMicros() {
        return hit().orElseThrow().micros();
    }

    /** {@return whether the fault has lost a write that the test method itself has made} */
    public boolean hasHitTheTest() {
        return hit().filter(Hit::isOfTheTest).isPresent();
    }

    /** {@return whether the fault has lasted at least this long, and had not been over for the aftermath at a time of {@link System#nanoTime}} */
    public boolean overshadows(long nanos, Duration leastLength, Duration aftermath) {
        long endNanos = overNanos.isEmpty() ? System.nanoTime() : Math.max(overNanos.getAsLong(), reconnectedNanos);
        return endNanos - hit().orElseThrow().nanos() >= leastLength.toNanos()
                && nanos - endNanos < aftermath.toNanos();
    }

    /** {@return whether the fault has withheld the answer to a request about this subject} */
    public boolean isAbout(String subject) {
        return hit().filter(Hit::isAnswerWithheld).stream()
                .flatMap(known -> known.occurrence().subjects().stream())
                .anyMatch(known -> known.name().equals(subject));
    }

    Aim aim() {
        return aim;
    }

    /** {@return the occurrence at which the fault has come} */
    Optional<Hit> hit() {
        return Optional.ofNullable(hit);
    }

    /** {@return whether the fault has begun, and the servers and their clients have not recovered yet} */
    public boolean isLasting() {
        return hit != null && overNanos.isEmpty();
    }

    /** {@return whether a check of effects began while the fault lasted} */
    public boolean wasJudgedEarly() {
        return wasJudgedEarly;
    }

    /** {@return how long the application has made no progress since the recovery; zero before the recovery} */
    public Duration silence() {
        OptionalLong over = overNanos;
        return over.isEmpty()
                ? Duration.ZERO
                : Collections.min(
                        List.of(moments.sinceProgress(), Duration.ofNanos(System.nanoTime() - over.getAsLong())));
    }

    /** {@return the part of the {@link #silence} in which no client can still be waiting to connect again} */
    public Duration stall() {
        Duration silence = silence();
        return silence.isZero()
                ? silence
                : Collections.min(
                        List.of(silence, Duration.ofNanos(Math.max(0, System.nanoTime() - reconnectedNanos))));
    }

    @Override
    public Optional<Verdict> at(Occurrence occurrence) {
        if (hit != null || !occurrence.isOf(aim.moment())) {
            return Optional.empty();
        }
        Optional<FaultType> found = occurrence
                .suitable(
                        occurrence.isEffect()
                                ? ofEffects
                                : ofRequests.computeIfAbsent(occurrence.member(), FaultCatalog::ofRequests))
                .filter(faultType -> faultType.name().equals(aim.fault()) && faultType.side() == occurrence.side())
                .findFirst();
        if (found.isEmpty() || count.incrementAndGet() != aim.call()) {
            return Optional.empty();
        }
        HeldMoment held = new HeldMoment(moments, occurrence, aim.toString(), closed);
        if (!begin(found.get(), occurrence, held)) {
            return Optional.empty();
        }
        if (occurrence.isEffect()) {
            held.awaitRelease(ACTION_LIMIT);
            return Optional.empty();
        }
        return Optional.of(found.get().verdict().orElse(held.hold()));
    }

    private synchronized boolean begin(FaultType faultType, Occurrence occurrence, HeldMoment held) {
        if (closed.isDone()) {
            return false;
        }
        Hit now = Hit.now(faultType, occurrence, aim.call(), moments, test);
        reconnectedNanos = now.nanos();
        hit = now;
        occurrence.member().engine().record("fault-fired", now.story());
        // The thread must not join the group of an instance, whose threads a kill interrupts.
        Thread thread = new Thread(group, () -> act(faultType, held), "embedded-cluster-fault");
        thread.setDaemon(true);
        thread.start();
        return true;
    }

    private void act(FaultType faultType, HeldMoment held) {
        try {
            boolean needsRecovery = !faultType.traits().contains(FaultType.Trait.LEAVES_NO_TRACE);
            int population = needsRecovery ? held.population() : 0;
            faultType.action().ifPresent(action -> action.accept(held));
            reconnectedNanos = System.nanoTime()
                    + (faultType.traits().contains(FaultType.Trait.NEEDS_NO_RECONNECT)
                            ? 0
                            : moments.reconnectPause().toNanos());
            if (needsRecovery) {
                held.release();
                held.awaitRecovery(population);
            }
            held.awaitLaggingClients();
        } catch (RuntimeException e) {
            problem = new IllegalStateException(aim + " has failed: " + e.getMessage(), e);
        } finally {
            overNanos = OptionalLong.of(System.nanoTime());
            held.release();
            ended.countDown();
            Wakeups.raise();
        }
    }

    /** A test usually waits for a number of effects. After a fault, repeated effects can reach this number early, or can still come. */
    @Override
    public List<Finding> judge(Supplier<List<Finding>> check) {
        if (hit == null) {
            return check.get();
        }
        if (isLasting()) {
            wasJudgedEarly = true;
        }
        isJudging = true;
        try {
            return judgeAfterRecovery(check);
        } finally {
            isJudging = false;
        }
    }

    /** {@return whether a check of effects waits at present} */
    public boolean isJudging() {
        return isJudging;
    }

    private List<Finding> judgeAfterRecovery(Supplier<List<Finding>> check) {
        Polling.awaitOpen("the fault is over", ACTION_LIMIT, ended);
        Polling.awaitCountdown("the application is quiet", HeldMoment.QUIET_LIMIT, () -> HeldMoment.QUIET.minus(silence()));
        return Polling.askEvery(
                BETWEEN_CHECKS,
                "the missing effects have come",
                ACTION_LIMIT,
                check,
                findings -> findings.isEmpty()
                        || !findings.stream().allMatch(finding -> finding.name().equals(CauseCheck.MISSING))
                        || hasWaitedEnough.test(this));
    }
}
