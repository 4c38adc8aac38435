package io.embeddedcluster.internal.explore.run.way;

import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.internal.explore.plan.Baselines;
import io.embeddedcluster.internal.explore.plan.SearchTime;
import io.embeddedcluster.internal.explore.plan.Timing;
import io.embeddedcluster.internal.explore.run.Dispatcher;
import io.embeddedcluster.internal.explore.run.Rehearsal;
import io.embeddedcluster.internal.explore.run.Runner;
import io.embeddedcluster.internal.explore.run.hold.Hold;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * How the runs of an exploration take place: in workers or in the JVM of the test, with skipped or real time, and how many at once.
 * {@link Calibration} chooses it once. All that differs between the ways is in this class and in {@link Timing}.
 *
 * <p>Threading: the thread of the exploration.
 */
public final class Way {
    private final Jvms jvms;
    private final Optional<Workers> home;
    private final Timing timing;
    private final Runner runner;
    private final int width;

    /**
     * The JVMs that can execute the runs of one exploration.
     *
     * @param workers empty if the settings forbid them
     * @param lendsWorkers whether other explorations can use the workers while the own JVM runs
     */
    public record Jvms(Dispatcher runs, Runner own, Optional<Workers> workers, boolean lendsWorkers) {}

    private Way(Jvms jvms, Optional<Workers> home, Timing timing, Runner runner, int width) {
        this.jvms = jvms;
        this.home = home;
        this.timing = timing;
        this.runner = runner;
        this.width = width;
    }

    static Way inWorkers(Jvms jvms, Timing timing) {
        Workers workers = jvms.workers().orElseThrow();
        return new Way(jvms, jvms.workers(), timing, workers.runner(timing == Timing.SKIPPED), workers.count());
    }

    static Way inOwnJvm(Jvms jvms, int width) {
        jvms.own().watchCalls();
        return new Way(jvms, Optional.empty(), Timing.REAL, jvms.own(), width);
    }

    Way oneAtATime() {
        return new Way(jvms, home, timing, runner, 1);
    }

    /** {@return what executes the runs} */
    public Runner runner() {
        return runner;
    }

    /** {@return how many cases run at the same time} */
    public int width() {
        return width;
    }

    /** {@return what a plan and a run may do with time} */
    public Timing timing() {
        return timing;
    }

    /** {@return the way in words, as in {@code in 2 workers, with skipped time}} */
    public String words() {
        String place = home.isEmpty()
                ? (width == 1 ? "one" : width) + " at a time"
                : width == 1 ? "in one worker" : "in " + width + " workers";
        return place + ", " + timing.words();
    }

    private boolean skipsTime() {
        return timing == Timing.SKIPPED;
    }

    /** {@return the same runs with the widest hold that the test bears} */
    public Baselines rehearse(Baselines baselines) {
        return baselines.with(timing.affordsRest() ? Rehearsal.findHold(jvms.runs(), runner, baselines) : Hold.NONE);
    }

    /** Lets the cases share an application context, if this way can restore it. */
    public void keepContexts() {
        home.filter(any -> skipsTime()).ifPresent(Workers::keepContexts);
    }

    /** {@return the time of the search} The start of the workers, and the ways that have failed, must not use up the time of the cases. */
    public SearchTime searchTime(Duration forCases, Supplier<Duration> clock) {
        return new SearchTime(forCases, jvms.workers().isPresent() ? clock.get() : Duration.ZERO, clock);
    }

    /** Gives the other cases the time of a confirmation. Without workers, all time counts. */
    public void giveBack(SearchTime time, Duration begin) {
        jvms.workers().ifPresent(any -> time.giveBack(begin));
    }

    /** {@return whether the share of the time that begins now is over} A few runs in real time would use up this share, so it never ends for them. */
    public BooleanSupplier beginShare(SearchTime time) {
        return skipsTime() ? time.beginShare() : () -> false;
    }

    /** {@return whether a confirmation must wait for the next build} */
    public boolean postponesConfirmation(SearchTime time) {
        return skipsTime() && time.postponesConfirmation();
    }

    /** {@return whether a run of this length has no room in real time} */
    public boolean isTooLongForRealTime(SearchTime time, Duration run) {
        return skipsTime() && !time.allows(run);
    }

    /** {@return whether the way itself can cause a failure, which a run in real time would not have} */
    public boolean canCauseFailure() {
        return skipsTime();
    }

    /** {@return the way for a case that cannot run in a worker} All open runs end first. */
    public Way withoutWorkers() {
        makeRoomForOwnJvm();
        return inOwnJvm(jvms, 1);
    }

    /** {@return what shows a find in real time} All open runs end first. A run in the own JVM must not meet the data of earlier tests. */
    public Runner runnerInRealTime() {
        makeRoomForOwnJvm();
        return home.filter(workers -> Bridge.data().hasLeftovers()
                        || workers.differFromOwnJvm()
                        || !jvms.own().canGuard())
                .map(workers -> workers.runner(false))
                .orElse(jvms.own());
    }

    /** {@return what executes the next run with the real clock, and in a new worker if this way has workers} No run must be open. */
    public Runner freshRunner() {
        home.ifPresent(Workers::discard);
        return home.map(workers -> workers.runner(false)).orElse(runner);
    }

    /** No other run must disturb a run whose failure the user sees. */
    private void makeRoomForOwnJvm() {
        jvms.runs().awaitAll();
        if (width == 1) {
            jvms.workers().ifPresent(Workers::discard);
        } else if (jvms.lendsWorkers()) {
            jvms.workers().ifPresent(Workers::keep);
        }
    }

    /** Leaves the workers to later explorations. But a test that cannot run side by side can have left a port or a file in its worker. */
    public void endSearch() {
        home.filter(any -> width > 1).ifPresent(Workers::keep);
    }

    /** {@return a sentence if the test bears less than the hold that this way allows} */
    public Optional<String> remarkOn(Hold hold) {
        return Optional.of("The test fails if it looks only at rest, so the testkit holds it "
                        + (hold.equals(Hold.NONE) ? "in no wait." : "only in its last wait."))
                .filter(any -> timing.affordsRest() && hold.scope() != Hold.Scope.EACH_WAIT);
    }

    /** {@return sentences about what the runs could not skip, keep, see or undo} */
    public List<String> remarks(Baselines baselines) {
        return Stream.of(
                        jvms.workers().stream().flatMap(workers -> workers.remarks().stream()),
                        jvms.own().remarks().stream(),
                        Bridge.data()
                                .remarkOnUnrestored(
                                        jvms.workers().map(Workers::unrestored).orElse(List.of()))
                                .stream(),
                        MisfitHooks.remarks(baselines.second().counts().clients(), timing.affordsRest()).stream())
                .flatMap(some -> some)
                .toList();
    }
}
