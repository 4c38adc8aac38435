package io.embeddedcluster.internal.explore.junit;

import io.embeddedcluster.internal.application.HostedApplication;
import io.embeddedcluster.internal.caller.CallWatch;
import io.embeddedcluster.internal.caller.RequestCallers;
import io.embeddedcluster.internal.explore.run.Run;
import io.embeddedcluster.internal.explore.run.SetUpPlace;
import io.embeddedcluster.internal.jvm.LoadedAgent;
import io.embeddedcluster.internal.source.TestCode;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Watches the time before the test method of one run, in which an application context or a {@code @BeforeEach} method can start the application.
 *
 * <p>Threading: any thread but an event loop.
 */
final class SetUp implements AutoCloseable {
    private final Run run;
    private final Optional<CallWatch> calls;
    private final AtomicBoolean hasWorld = new AtomicBoolean();

    SetUp(Run run, String testId, Optional<LoadedAgent> agent) {
        this.run = run;
        calls = TestCode.classOf(testId).map(test -> new CallWatch(TestCode.of(test), agent));
        HostedApplication.leave();
    }

    /** {@return the watch that has seen the calls of the setup} */
    Optional<CallWatch> calls() {
        return calls;
    }

    /** The setup has failed, and the cleanup of the test follows. So the faults of the setup end now. */
    void hasFailed() {
        run.endSetUp();
    }

    /** Gives the run a world, if it still waits for its first world. */
    void offer(SetUpPlace place, Supplier<JoinedWorld> world) {
        if (!hasWorld.getAndSet(true) && !run.outcome().hasBegun()) {
            JoinedWorld early = world.get();
            run.beginSetUp(place, early, RequestCallers.begin(early.moments(), calls, Set.of()));
        }
    }

    @Override
    public void close() {
        calls.ifPresent(CallWatch::close);
        run.endSetUp();
    }
}
