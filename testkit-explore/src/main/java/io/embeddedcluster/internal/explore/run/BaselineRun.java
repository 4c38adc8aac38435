package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.internal.application.ApplicationEngine;
import io.embeddedcluster.internal.application.HostedApplication;
import io.embeddedcluster.internal.bridge.AddedDurability;
import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.internal.bridge.Trial;
import io.embeddedcluster.internal.caller.RequestCallers;
import io.embeddedcluster.internal.catalog.ExplorationLimits;
import io.embeddedcluster.internal.catalog.WorkKind;
import io.embeddedcluster.internal.engine.Note;
import io.embeddedcluster.internal.explore.plan.Baseline;
import io.embeddedcluster.internal.explore.plan.Timing;
import io.embeddedcluster.internal.explore.plan.count.MomentCounter;
import io.embeddedcluster.internal.explore.plan.count.MomentCounts;
import io.embeddedcluster.internal.explore.record.CalledMethods;
import io.embeddedcluster.internal.explore.record.State;
import io.embeddedcluster.internal.explore.record.StateReader;
import io.embeddedcluster.internal.explore.record.StepLog;
import io.embeddedcluster.internal.explore.record.TestReads;
import io.embeddedcluster.internal.explore.record.Traces;
import io.embeddedcluster.internal.explore.record.Work;
import io.embeddedcluster.internal.explore.run.hold.LastWait;
import io.embeddedcluster.internal.explore.run.hold.TestWaits;
import io.embeddedcluster.internal.explore.run.store.ForeignStore;
import io.embeddedcluster.internal.explore.run.store.SeenStores;
import io.embeddedcluster.internal.explore.run.store.StoreWatch;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.moment.Progress;
import io.embeddedcluster.internal.report.Picture;
import io.embeddedcluster.internal.rest.Rest;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.world.ClusterStateException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.parallel.Execution;

/** A run without faults. It shows the moments of the test, and how the application behaves if all goes well. */
public final class BaselineRun extends Run {

    private static final long serialVersionUID = 1L;

    /** The name of the first such run. */
    public static final String NAME = "without faults";

    private static final String FLAKY =
            "The test fails now and then without any fault. The cause can be a race of the application, or a test that waits for a time and not for a condition.";

    private static final String FAILING =
            "The test fails without any fault (expected: a test that passes without an exploration).";

    static final Duration LIMIT = Duration.ofMinutes(10);

    /** A run with skipped time stays idle so long after its test, to learn the heartbeats of the application. */
    private static final Duration IDLE = Duration.ofSeconds(30);

    /** The other run needs only the heartbeats that could pass for late work. */
    private static final Duration SHORT_IDLE = Duration.ofSeconds(12);

    private static final int MOST_COMPARED = 4;

    /** Explains a failure. If it is empty, the run only tries a way to run the test, and its failure does not count. */
    private final String remark;

    /** The name of the test; empty if the run makes no page. */
    private final String title;

    private final boolean isBaseline;
    private transient @Nullable MomentCounter ofSetUp;

    private BaselineRun(String name, String remark, String title, boolean isBaseline) {
        super(name);
        this.isBaseline = isBaseline;
        this.remark = remark;
        this.title = title;
    }

    /** {@return the first run in the JVM of the test} */
    public static BaselineRun first() {
        return new BaselineRun(NAME, FAILING, "", true);
    }

    /**
     * Returns the second run in the JVM of the test.
     *
     * @param title of the page; empty for no page
     */
    public static BaselineRun second(String title) {
        return new BaselineRun(NAME + ", again", FLAKY, title, true);
    }

    /** {@return a run whose failure only shows that the test cannot run in this way} */
    public static BaselineRun probe(String title) {
        return new BaselineRun(NAME + ", on trial", "", title, true);
    }

    /** {@return a run that only shows whether the test fails by itself} */
    public static BaselineRun control() {
        return new BaselineRun(NAME + ", to compare", "", "", false);
    }

    @Override
    public boolean hasFaults() {
        return false;
    }

    @Override
    public Supplier<SeenStores> watchStores(StoreWatch watch) {
        return isBaseline ? watch.begin() : super.watchStores(watch);
    }

    @Override
    public Duration limit() {
        return LIMIT;
    }

    @Override
    public void beginSetUp(SetUpPlace place, JoinedWorld world, RequestCallers callers) {
        if (isBaseline) {
            ofSetUp = MomentCounter.begin(world.moments(), callers);
        }
    }

    @Override
    public void endSetUp() {
        if (ofSetUp != null) {
            ofSetUp.close();
            ofSetUp = null;
        }
    }

    @Override
    Execution prepare(Trial trial, RequestCallers callers) {
        MomentCounts countsOfSetUp = ofSetUp == null ? null : ofSetUp.counts();
        endSetUp();
        JoinedWorld world = trial.world();
        MomentCounter counter = MomentCounter.begin(world.moments(), callers);
        StepLog log = StepLog.begin(world.moments());
        CalledMethods called = CalledMethods.begin(
                world.moments(),
                callers.code().filter(any -> isBaseline && Timing.ofThisJvm().affordsRest()));
        TestReads reads = TestReads.begin(world.moments(), _ -> false);
        LastWait lastWait = new LastWait(world.moments());
        TestWaits waits = TestWaits.learning(world.moments(), callers.code(), lastWait);
        return new Execution() {
            @Override
            public JoinedWorld world() {
                return world;
            }

            @Override
            public void testHasEnded() {
                waits.close();
                called.close();
                reads.close();
                counter.testHasEnded();
            }

            @Override
            public void finish(Optional<Throwable> failure) throws Throwable {
                try (log;
                        counter) {
                    if (failure.isPresent()) {
                        ofMembers(world, ExplorationLimits::adviceOnData)
                                .map(Note::new)
                                .ifPresent(failure.get()::addSuppressed);
                        Bridge.data()
                                .remarkOnUnrestored(List.of())
                                .map(Note::new)
                                .ifPresent(failure.get()::addSuppressed);
                        throw failed(failure.get());
                    }
                    Baseline baseline = isBaseline
                            ? baseline(trial, counter, countsOfSetUp, log, called.methods(), reads.names(), lastWait)
                            : null;
                    check(world);
                    Picture page = title.isEmpty() ? Picture.NONE : Picture.withoutFaults(title, world.timeline());
                    end(Outcome.passed(baseline, page).with(databases(world)).withRemarks(remarks(world, callers)));
                }
            }
        };
    }

    private static List<String> remarks(JoinedWorld world, RequestCallers callers) {
        return Stream.concat(
                        callers.code().stream().flatMap(code -> code.remarks().stream()),
                        world.members().stream()
                                .flatMap(member -> Bridge.lasting().durabilityOf(member.cluster()).stream())
                                .map(AddedDurability::remark))
                .distinct()
                .toList();
    }

    private static SeenStores databases(JoinedWorld world) {
        Stream<String> urls = Stream.concat(
                world.members().stream().flatMap(member -> member.limits().unrestoredDatabase().stream()),
                HostedApplication.ofThisThread().stream().flatMap(application -> application.databaseUrls().stream()));
        return new SeenStores(
                urls.flatMap(url -> ForeignStore.database(url).stream()).collect(Collectors.toSet()), false);
    }

    private void check(JoinedWorld world) throws Throwable {
        try {
            world.checkEvenIfIdle();
        } catch (CheckFailedError | ClusterStateException failure) {
            throw failed(failure);
        }
    }

    private Baseline baseline(
            Trial trial,
            MomentCounter counter,
            @Nullable MomentCounts countsOfSetUp,
            StepLog log,
            Set<String> calledMethods,
            Set<String> reads,
            LastWait lastWait) {
        JoinedWorld world = trial.world();
        Timing timing = Timing.ofThisJvm();
        Duration time = elapsed();
        Duration longestGap = world.moments().longestGap();
        Work atEnd = Work.of(world, log);
        int population = world.moments().population();
        if (trial.mayLeaveClients()) {
            try (Progress progress = Progress.begin(world.moments(), Rest.anyWorkFor(timing.longestLateWork()))) {
                new Rest(world.moments(), List.of(), progress).awaitAfterTest();
            }
        }
        counter.close();
        Traces traces = Traces.of(world, log);
        Work atRest = Work.of(world, log);
        State state = StateReader.read(world, log);
        Set<WorkKind> background = timing.affordsRest() ? background(world, log, atRest) : null;
        List<State> states = background == null ? List.of(state) : List.of(state, StateReader.read(world, log));
        // Only a test that waits can judge late work.
        Duration lateWork = background == null || lastWait.beginNanos().isEmpty()
                ? Duration.ZERO
                : counter.countLateWork(background, lastWait.beginNanos().getAsLong());
        MomentCounts counts = counter.counts();
        List<String> untriedLinks = world.members().stream()
                .filter(member -> world.links().contains(member.cluster())
                        || member.limits().unreadReason().isPresent())
                .filter(link -> !(link.engine() instanceof ApplicationEngine))
                .flatMap(link -> untried(link, log).stream())
                .toList();
        String withoutKills = !world.moments().applications().isEmpty()
                        || world.moments().killableContext().isPresent()
                ? ""
                : trial.withoutKills();
        return new Baseline(
                counts,
                countsOfSetUp,
                longestGap,
                time,
                sources(world, counts),
                atEnd,
                population,
                log.hasOneClient(),
                atRest,
                background,
                traces,
                states,
                lastWait.firstHold(lateWork),
                withoutKills,
                untriedLinks,
                ofMembers(world, ExplorationLimits::adviceOnData).orElse(""),
                ofMembers(world, ExplorationLimits::againstSkippedTime).orElse(""),
                calledMethods,
                reads,
                world.seed());
    }

    private static Optional<String> ofMembers(
            JoinedWorld world, Function<ExplorationLimits, Optional<String>> question) {
        return world.members().stream()
                .flatMap(member -> question.apply(member.limits()).stream())
                .findFirst();
    }

    private static Optional<String> untried(ClusterParts link, StepLog log) {
        String name = "the link " + link.name() + ", because ";
        boolean hasSteps = log.kinds().stream().anyMatch(kind -> kind.system().equals(link.name()));
        Optional<String> unread = link.limits().unreadReason();
        return hasSteps
                ? unread.map(reason -> "a part of " + name + reason)
                : unread.or(() -> Optional.of("no client has used it")
                                .filter(any -> !link.engine().isAutomatic()))
                        .map(name::concat);
    }

    /** {@return the steps, topics and queues that still grow while the application is idle; null if the clock does not jump} */
    private @Nullable Set<WorkKind> background(JoinedWorld world, StepLog log, Work atRest) {
        CoarseClock clock = new CoarseClock(world.moments()::sinceProgress, world.moments()::sinceProgress);
        try (clock) {
            if (!Rest.idle(title.isEmpty() ? SHORT_IDLE : IDLE)) {
                return null;
            }
        }
        Work later = Work.of(world, log);
        return later.counts().keySet().stream()
                .filter(kind -> later.count(kind) > atRest.count(kind))
                .collect(Collectors.toSet());
    }

    private Throwable failed(Throwable failure) {
        end(Outcome.withoutResult(isBaseline ? FailureText.beginning(failure) : FailureText.consequence(failure)));
        if (remark.isEmpty()) {
            return new Dismissal(
                    "the test has failed without a fault: " + outcome().text());
        }
        failure.addSuppressed(new Note(remark));
        return failure;
    }

    @Override
    public Throwable afterFailedCleanup(Throwable failure) {
        return remark.isEmpty() ? failed(failure) : failure;
    }

    private static Map<String, String> sources(JoinedWorld world, MomentCounts counts) {
        Map<String, String> sources = new LinkedHashMap<>();
        world.members()
                .get(0)
                .engine()
                .effects()
                .withoutFindings(() -> counts.lists().stream()
                        .limit(MOST_COMPARED)
                        .forEach(list -> counts.sources().stream()
                                .limit(MOST_COMPARED)
                                .filter(source ->
                                        Coverage.of(world, list, source).isComplete())
                                .findFirst()
                                .ifPresent(source -> sources.put(list, source))));
        return sources;
    }
}
