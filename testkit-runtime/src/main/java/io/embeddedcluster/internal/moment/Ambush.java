package io.embeddedcluster.internal.moment;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.HeldRequests;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.effect.CauseCheck;
import io.embeddedcluster.internal.engine.Disturbance;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.hazard.Hazard;
import io.embeddedcluster.internal.hazard.RequestRole;
import io.embeddedcluster.internal.hazard.Scene;
import io.embeddedcluster.internal.host.UninterruptibleWait;
import io.embeddedcluster.internal.journal.FaultEntries;
import io.embeddedcluster.world.Instance;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One hazard that waits for one occurrence of a moment. Threading: any thread but an event loop. */
public final class Ambush implements Moments.Listener {

    /** The clients of a server learn of most faults with their next heartbeat, which comes after three seconds. */
    private static final Duration RECOVERY_LIMIT = Duration.ofSeconds(8);

    /** An application that makes no progress for this time has done its present work. */
    private static final Duration QUIET = Duration.ofMillis(300);

    /** After so many steps of the others, the work of a zombie is stale. */
    private static final int TAKEOVER_STEPS = 2;

    private static final Duration QUIET_LIMIT = Duration.ofSeconds(2);
    private static final Duration ACTION_LIMIT = Duration.ofMinutes(2);
    private static final Duration BETWEEN_CHECKS = Duration.ofMillis(100);

    private final Moments moments;
    private final Aim aim;
    private final Duration patience;
    private final Map<ClusterParts, List<Hazard>> ofRequests = new ConcurrentHashMap<>();
    private final List<Hazard> ofEffects;
    private final @Nullable ThreadGroup group = Thread.currentThread().getThreadGroup();
    private final AtomicLong count = new AtomicLong();
    private final HeldRequests held = new HeldRequests();
    private final CountDownLatch released = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile @Nullable String story;
    private volatile @Nullable Occurrence hit;
    private volatile long firedMicros;
    private volatile OptionalLong overNanos = OptionalLong.empty();
    private volatile boolean isAnswerWithheld;
    private volatile boolean wasJudgedEarly;
    private volatile boolean isJudging;
    private volatile boolean isClosed;
    private volatile @Nullable RuntimeException problem;

    /**
     * Where a fault comes.
     *
     * @param call the number of the occurrence, from 1
     */
    public record Aim(String moment, int call, String hazard) {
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
            return "world.faults().at(\"" + moment + "\").onCall(" + call + ").inject(\"" + hazard + "\")";
        }

        @Override
        public String toString() {
            return hazard + " at " + moment + ", call " + call;
        }
    }

    /**
     * Prepares a fault.
     *
     * @param patience how long a check gives a missing effect after the last progress
     */
    public Ambush(Moments moments, Aim aim, Duration patience) {
        this.moments = moments;
        this.aim = aim;
        this.patience = patience;
        this.ofEffects = Hazards.ofEffects(moments.members());
        moments.members().forEach(member -> ofRequests.put(member, Hazards.ofRequests(member)));
    }

    /** {@return the names of the hazards that the world has now} */
    public SortedSet<String> knownHazards() {
        return Stream.concat(ofEffects.stream(), ofRequests.values().stream().flatMap(List::stream))
                .map(Hazard::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Begins to wait for the moment. Closing the fault ends its waits, and returns when the fault is undone. */
    public Fault arm() {
        Runnable removal = moments.listen(this);
        return moments.members()
                .get(0)
                .active()
                .add(FaultEntries.AIM + aim, Disturbance.of(() -> story == null ? 0 : 1, () -> {
                    synchronized (this) {
                        isClosed = true;
                    }
                    removal.run();
                    if (story != null && !UninterruptibleWait.on(ended, ACTION_LIMIT)) {
                        throw new IllegalStateException(aim + " has not ended within " + ACTION_LIMIT);
                    }
                    Optional.ofNullable(problem).ifPresent(failure -> {
                        throw failure;
                    });
                }));
    }

    /** {@return what has happened, in one sentence; empty if the moment has not come} */
    public Optional<String> story() {
        return Optional.ofNullable(story);
    }

    /** {@return when the fault has come, on the clock of the world} */
    public long firedMicros() {
        return firedMicros;
    }

    Aim aim() {
        return aim;
    }

    /** {@return the occurrence at which the fault has come} */
    Optional<Occurrence> hit() {
        return Optional.ofNullable(hit);
    }

    /** {@return whether the fault has come between a request that has changed something and its answer} */
    boolean isAnswerWithheld() {
        return isAnswerWithheld;
    }

    /** {@return whether the fault has begun, and the servers and their clients have not recovered yet} */
    public boolean isLasting() {
        return story != null && overNanos.isEmpty();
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

    @Override
    public Optional<Verdict> at(Occurrence occurrence) {
        if (story != null || !occurrence.isOf(aim.moment())) {
            return Optional.empty();
        }
        Optional<Hazard> found = occurrence
                .suitable(
                        occurrence.isEffect()
                                ? ofEffects
                                : ofRequests.computeIfAbsent(occurrence.member(), Hazards::ofRequests))
                .filter(hazard -> hazard.name().equals(aim.hazard()) && hazard.side() == occurrence.side())
                .findFirst();
        if (found.isEmpty() || count.incrementAndGet() != aim.call() || !begin(found.get(), occurrence)) {
            return Optional.empty();
        }
        if (occurrence.isEffect()) {
            boolean unusedIsReleased = UninterruptibleWait.on(released, ACTION_LIMIT);
            return Optional.empty();
        }
        return Optional.of(found.get().verdict().orElse(new Verdict.Hold(held)));
    }

    private synchronized boolean begin(Hazard hazard, Occurrence occurrence) {
        if (isClosed) {
            return false;
        }
        String told = (hazard.side() == Hazard.Side.BEFORE ? "just before " : "just after ")
                + occurrence.describe(aim.call()) + ", "
                + hazard.story()
                        .replace("{node}", occurrence.node())
                        .replace(
                                "{instance}",
                                occurrence.instance().map(Instance::name).orElse(""));
        isAnswerWithheld =
                !occurrence.isEffect() && hazard.side() == Hazard.Side.AFTER && occurrence.role() != RequestRole.READS;
        hit = occurrence;
        firedMicros = moments.members().get(0).engine().journal().nowMicros();
        story = told;
        occurrence.member().engine().record("fault-fired", told);
        // The thread must not join the group of an instance, whose threads a kill interrupts.
        Thread thread = new Thread(group, () -> act(hazard, new Stage(occurrence)), "embedded-cluster-fault");
        thread.setDaemon(true);
        thread.start();
        return true;
    }

    private void act(Hazard hazard, Stage stage) {
        try {
            boolean needsRecovery = !hazard.traits().contains(Hazard.Trait.LEAVES_NO_TRACE);
            int population = needsRecovery ? population() : 0;
            hazard.action().ifPresent(action -> action.accept(stage));
            if (needsRecovery) {
                stage.release();
                stage.await(
                        RECOVERY_LIMIT,
                        () -> moments.members().stream()
                                        .allMatch(member -> member.target().hasRecovered())
                                && population() >= population
                                && isCalm());
            }
        } catch (RuntimeException e) {
            problem = new IllegalStateException(aim + " has failed: " + e.getMessage(), e);
        } finally {
            overNanos = OptionalLong.of(System.nanoTime());
            stage.release();
            ended.countDown();
        }
    }

    private int population() {
        return moments.members().stream()
                .mapToInt(member -> member.production().population())
                .sum();
    }

    private boolean isCalm() {
        return moments.members().stream().allMatch(member -> member.production().isCalm());
    }

    /** A test usually waits for a number of effects. After a fault, repeated effects can reach this number early, or can still come. */
    @Override
    public List<Finding> judge(Supplier<List<Finding>> check) {
        if (story == null) {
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
        Polling.await("the fault is over", ACTION_LIMIT, () -> !isLasting());
        Polling.await("the application is quiet", QUIET_LIMIT, () -> silence().compareTo(QUIET) >= 0);
        return Polling.ask(
                "the missing effects have come",
                ACTION_LIMIT,
                check,
                findings -> findings.isEmpty()
                        || !findings.stream().allMatch(finding -> finding.name().equals(CauseCheck.MISSING))
                        || Polling.await(
                                "the application is silent",
                                BETWEEN_CHECKS,
                                () -> silence().compareTo(patience) >= 0));
    }

    private final class Stage implements Scene {
        private final Occurrence occurrence;
        private final long progressBefore = moments.progressCount();

        Stage(Occurrence occurrence) {
            this.occurrence = occurrence;
        }

        @Override
        public EdgeRequest request() {
            return occurrence.request();
        }

        @Override
        public ClusterNode node() {
            return occurrence.member().cluster().nodes().stream()
                    .filter(node -> node.name().equals(occurrence.node()))
                    .findFirst()
                    .orElseThrow();
        }

        @Override
        public Instance instance() {
            return occurrence.instance().orElseThrow();
        }

        @Override
        public void release() {
            held.release();
            released.countDown();
        }

        @Override
        public void sleep(Duration time) {
            await(time, () -> false);
        }

        @Override
        public void await(Duration limit, BooleanSupplier condition) {
            Polling.await(aim.toString(), limit, () -> isClosed || condition.getAsBoolean());
        }

        @Override
        public void awaitOthers() {
            awaitQuiet(() -> false);
        }

        @Override
        public void awaitTakeover() {
            awaitQuiet(() -> moments.progressCount() >= progressBefore + TAKEOVER_STEPS);
        }

        private void awaitQuiet(BooleanSupplier isEnough) {
            await(RECOVERY_LIMIT, Ambush.this::isCalm);
            await(QUIET, isEnough);
            await(
                    QUIET_LIMIT,
                    () -> isEnough.getAsBoolean() || moments.sinceProgress().compareTo(QUIET) >= 0);
        }
    }
}
