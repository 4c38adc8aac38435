package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.internal.bridge.Trial;
import io.embeddedcluster.internal.caller.RequestCallers;
import io.embeddedcluster.internal.explore.plan.Baselines;
import io.embeddedcluster.internal.explore.run.hold.HeldTest;
import io.embeddedcluster.internal.explore.run.hold.Hold;
import io.embeddedcluster.internal.explore.run.hold.TestWaits;
import io.embeddedcluster.internal.moment.ContextDeployments;
import io.embeddedcluster.internal.moment.LateInput;
import io.embeddedcluster.internal.moment.Progress;
import io.embeddedcluster.internal.rest.Rest;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.parallel.Execution;

/** A run without faults that holds the test as if a fault had come. A test that must see a state in between fails in this run. */
public final class Rehearsal extends RehearsalRun {

    private static final long serialVersionUID = 1L;

    private final Baselines baselines;
    private final Duration leastRest;
    private @Nullable String deployment;
    private int lateSendNumber;
    private Duration delayOfInput = Duration.ZERO;

    /** Holds the test for the usual rest, but at least for this time. */
    public Rehearsal(Baselines baselines, Duration leastRest) {
        super(", held until rest");
        this.baselines = baselines;
        this.leastRest = leastRest;
    }

    /** {@return a run whose application context has one of the {@link ContextDeployments} before the test method} */
    public static Rehearsal after(String deployment, Baselines baselines) {
        Rehearsal run = new Rehearsal(baselines, Duration.ZERO);
        run.deployment = deployment;
        return run;
    }

    /** {@return a run whose test stands still before its send with this number} */
    public static Rehearsal withLateInput(int sendNumber, Duration delay, Baselines baselines) {
        Rehearsal run = new Rehearsal(baselines, Duration.ZERO);
        run.lateSendNumber = sendNumber;
        run.delayOfInput = delay;
        return run;
    }

    /** {@return the widest hold with which the test passes} The runner must skip time. */
    public static Hold findHold(Dispatcher runs, Runner runner, Baselines baselines) {
        Hold hold = baselines.second().hold().widenedBy(baselines.first().hold());
        Function<Hold, Optional<Hold>> rehearse =
                tried -> runs.execute(runner, new Rehearsal(baselines.with(tried), Duration.ZERO))
                        .hold();
        for (; !hold.lastWait().isEmpty(); hold = hold.less()) {
            Optional<Hold> borne = rehearse.apply(hold);
            if (borne.isPresent()) {
                return withBorneRounds(borne.get(), rehearse);
            }
        }
        return hold;
    }

    /** The run that shows a loop has held only its first round. So a further run holds each round. */
    private static Hold withBorneRounds(Hold hold, Function<Hold, Optional<Hold>> rehearse) {
        boolean isBorne = hold.role() != Hold.Role.END_OF_ROUND
                || rehearse.apply(hold)
                        .filter(again -> again.role() != Hold.Role.OTHER)
                        .isPresent();
        return isBorne ? hold : hold.with(Hold.Role.OTHER);
    }

    @Override
    public Duration limit() {
        return BaselineRun.LIMIT.plus(delayOfInput);
    }

    @Override
    Execution prepare(Trial trial, RequestCallers callers) {
        JoinedWorld world = trial.world();
        Optional.ofNullable(deployment)
                .ifPresent(fault -> prepareOrDismiss(() -> ContextDeployments.rehearse(fault, world.moments())));
        Progress progress = Progress.begin(world.moments(), baselines.progressRule());
        Rest rest = new Rest(world.moments(), List.of(), progress);
        HeldTest held = HeldTest.rehearsal(
                rest, baselines.hold(), Collections.max(List.of(leastRest, Rest.usual(world.moments()))));
        CoarseClock clock = new CoarseClock(rest::quiet, rest::quiet);
        TestThread watchdog = new TestThread(
                world.members().get(0).engine(),
                () -> elapsed().minus(held.uncounted()).compareTo(limit()) > 0);
        TestWaits waits = TestWaits.holding(
                world.moments(),
                callers.code(),
                baselines.hold(),
                wait -> watchdog.hold(wait.line(), () -> held.after(wait)));
        AtomicInteger sendCount = new AtomicInteger();
        Runnable endOfSends = LateInput.beforeEachSend(world.moments(), () -> {
            if (sendCount.incrementAndGet() == lateSendNumber) {
                rest.sleep(delayOfInput);
            }
        });
        return holding(
                world,
                () -> {
                    endOfSends.run();
                    waits.close();
                    watchdog.close();
                    clock.close();
                    progress.close();
                },
                held::learned);
    }
}
