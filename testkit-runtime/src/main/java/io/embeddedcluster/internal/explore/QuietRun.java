package io.embeddedcluster.internal.explore;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.internal.application.ApplicationEngine;
import io.embeddedcluster.internal.application.HostedApplication;
import io.embeddedcluster.internal.catalog.SystemAdapter;
import io.embeddedcluster.internal.engine.Note;
import io.embeddedcluster.internal.explore.cause.UsualSteps;
import io.embeddedcluster.internal.explore.cause.UsualWays;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.moment.MomentCounter;
import io.embeddedcluster.internal.moment.MomentCounts;
import io.embeddedcluster.internal.moment.Step;
import io.embeddedcluster.internal.moment.StepLog;
import io.embeddedcluster.internal.report.Picture;
import io.embeddedcluster.internal.store.ForeignStore;
import io.embeddedcluster.internal.store.SeenStores;
import io.embeddedcluster.internal.store.StoreWatch;
import io.embeddedcluster.internal.worker.SkippedTime;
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

/** A run without faults. It shows the moments of the test, and how the application behaves if all goes well. */
public final class QuietRun extends Run {

    private static final long serialVersionUID = 1L;

    /** The name of the first such run. */
    public static final String NAME = "without faults";

    private static final String FLAKY =
            "The test fails now and then without any fault (expected: a test that always passes without an exploration; wait for conditions, not for times).";

    private static final String FAILING =
            "The test fails without any fault (expected: a test that passes without an exploration).";

    private static final Duration LIMIT = Duration.ofMinutes(10);

    /** A run with skipped time stays idle so long after its test, to learn the heartbeats of the application. */
    private static final Duration IDLE = Duration.ofSeconds(30);

    private static final Duration REAL_IDLE = Duration.ofSeconds(1);
    private static final int MOST_COMPARED = 4;

    /** Explains a failure. If it is empty, the run only tries a way to run the test, and its failure does not count. */
    private final String remark;

    /** The name of the test; empty if the run makes no page. */
    private final String title;

    private final boolean isBaseline;
    private transient @Nullable MomentCounter ofSetUp;

    private QuietRun(String name, String remark, String title, boolean isBaseline) {
        super(name);
        this.isBaseline = isBaseline;
        this.remark = remark;
        this.title = title;
    }

    static QuietRun first() {
        return new QuietRun(NAME, FAILING, "", true);
    }

    /** @param title of the page; empty for no page */
    static QuietRun second(String title) {
        return new QuietRun(NAME + ", again", FLAKY, title, true);
    }

    /** {@return a run whose failure only shows that the test cannot run in this way} */
    static QuietRun probe(String title) {
        return new QuietRun(NAME + ", on trial", "", title, true);
    }

    /** {@return a run that only shows whether the test fails by itself} */
    static QuietRun control() {
        return new QuietRun(NAME + ", to compare", "", "", false);
    }

    /** {@return the beginning of a failure in one line} */
    public static String inOneLine(Throwable failure) {
        return failure.toString().strip().lines().limit(3).map(String::strip).collect(Collectors.joining(" "));
    }

    /** {@return the same for the first cause of a failure, because a framework wraps the failure of a setup in long texts} */
    public static String causeInOneLine(Throwable failure) {
        return inOneLine(Causes.of(failure).reduce(failure, (outer, cause) -> cause));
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
    void beginSetUp(SetUp.Place place, JoinedWorld world) {
        if (isBaseline) {
            ofSetUp = MomentCounter.begin(world.moments());
        }
    }

    @Override
    void endSetUp() {
        if (ofSetUp != null) {
            ofSetUp.close();
            ofSetUp = null;
        }
    }

    @Override
    Execution prepare(Trial trial) {
        MomentCounts countsOfSetUp = ofSetUp == null ? null : ofSetUp.counts();
        endSetUp();
        JoinedWorld world = trial.world();
        MomentCounter counter = MomentCounter.begin(world.moments());
        StepLog log = StepLog.begin(world.moments());
        return new Execution() {
            @Override
            public JoinedWorld world() {
                return world;
            }

            @Override
            public void testHasEnded() {
                counter.close();
            }

            @Override
            public void finish(Optional<Throwable> failure) throws Throwable {
                try (log) {
                    if (failure.isPresent()) {
                        ofMembers(world, SystemAdapter::adviceOnData)
                                .map(Note::new)
                                .ifPresent(failure.get()::addSuppressed);
                        RunData.remarkOnUnrestored(List.of()).map(Note::new).ifPresent(failure.get()::addSuppressed);
                        throw failed(failure.get());
                    }
                    Baseline baseline = isBaseline ? baseline(trial, counter.counts(), countsOfSetUp, log) : null;
                    check(world);
                    Picture page = title.isEmpty() ? Picture.NONE : Picture.withoutFaults(title, world.timeline());
                    end(Outcome.passed(baseline, page).with(databases(world)));
                }
            }
        };
    }

    private static SeenStores databases(JoinedWorld world) {
        Stream<String> urls = Stream.concat(
                world.members().stream().flatMap(member -> member.adapter().unrestoredDatabase().stream()),
                HostedApplication.ofThisThread().stream().flatMap(application -> application.databaseUrls().stream()));
        return new SeenStores(
                urls.flatMap(url -> ForeignStore.database(url).stream()).collect(Collectors.toSet()), false);
    }

    private void check(JoinedWorld world) throws Throwable {
        try {
            world.check();
        } catch (CheckFailedError | ClusterStateException failure) {
            throw failed(failure);
        }
    }

    private Baseline baseline(Trial trial, MomentCounts counts, @Nullable MomentCounts countsOfSetUp, StepLog log) {
        JoinedWorld world = trial.world();
        Duration time = elapsed();
        Duration longestGap = world.moments().longestGap();
        Work atEnd = Work.of(world, log, System.nanoTime());
        int population = world.moments().population();
        Map<String, String> sources = sources(world, counts);
        Traces traces = Traces.of(world, log);
        if (trial.mayLeaveClients()) {
            new Rest(world.moments(), log).await(0);
        }
        Work atRest = Work.of(world, log, System.nanoTime());
        UsualSteps steps = UsualSteps.of(Step.inOrder(log.steps(), List.of()));
        UsualWays ways = UsualWays.of(Traces.stories(world));
        Set<String> background = SkippedTime.hasAgent() && !title.isEmpty() ? background(world, log, atRest) : null;
        List<String> untriedLinks = world.links().stream()
                .map(ClusterParts::of)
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
                sources,
                atEnd,
                population,
                atRest,
                background,
                traces,
                steps,
                ways,
                withoutKills,
                untriedLinks,
                ofMembers(world, SystemAdapter::adviceOnData).orElse(""),
                ofMembers(world, SystemAdapter::againstSkippedTime).orElse(""),
                world.seed());
    }

    private static Optional<String> ofMembers(JoinedWorld world, Function<SystemAdapter, Optional<String>> question) {
        return world.members().stream()
                .flatMap(member -> question.apply(member.adapter()).stream())
                .findFirst();
    }

    private static Optional<String> untried(ClusterParts link, StepLog log) {
        String name = "the link " + link.cluster().nodes().get(0).name() + ", because ";
        boolean hasSteps = log.kinds().stream().anyMatch(kind -> kind.member().equals(link));
        Optional<String> unread = link.adapter().unreadReason();
        return hasSteps
                ? unread.map(reason -> "a part of " + name + reason)
                : unread.or(() -> Optional.of("no client has used it")
                                .filter(any -> !link.engine().isAutomatic()))
                        .map(name::concat);
    }

    /** {@return the steps, topics and queues that still grow while the application is idle; null if the clock does not jump} */
    private static @Nullable Set<String> background(JoinedWorld world, StepLog log, Work atRest) {
        CoarseClock clock = new CoarseClock(world.moments()::sinceProgress);
        try (clock) {
            if (!Rest.idle(IDLE, REAL_IDLE)) {
                return null;
            }
        }
        Work later = Work.of(world, log, System.nanoTime());
        return Stream.concat(
                        later.steps().keySet().stream().filter(kind -> later.count(kind) > atRest.count(kind)),
                        later.messages().keySet().stream()
                                .filter(name -> later.messagesOf(name).storedCount()
                                        > atRest.messagesOf(name).storedCount()))
                .collect(Collectors.toSet());
    }

    private Throwable failed(Throwable failure) {
        end(Outcome.withoutResult(inOneLine(failure)));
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
