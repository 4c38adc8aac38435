package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.internal.application.HostedApplication;
import io.embeddedcluster.internal.explore.trial.Trial;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.moment.RequestCallers;
import io.embeddedcluster.internal.source.CallWatch;
import io.embeddedcluster.internal.source.TestCode;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.world.World;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * The time before the test method, in which an application context or a {@code @BeforeEach} method can start the application. Only a worker watches
 * this time, and it has one run at a time.
 *
 * <p>Threading: any thread but an event loop.
 */
public final class SetUp {

    /** The property of an application context that aims a fault at its start. */
    public static final String FAULT_OF_CONTEXT = "embeddedcluster.fault-at-start";

    private static final AtomicReference<Optional<Run>> WAITING = new AtomicReference<>(Optional.empty());

    private static volatile Optional<Run> watched = Optional.empty();
    private static volatile Optional<CallWatch> calls = Optional.empty();

    /** Where the first cluster of a run has appeared. */
    public enum Place {
        CONTEXT,
        BEFORE_EACH,
        /** A builder or a container has started the cluster. */
        UNDECLARED
    }

    private SetUp() {}

    /** Lets a run watch the setup during an execution of its test. */
    public static <T> T watch(Run run, String testId, Supplier<T> execution) {
        calls = TestCode.classOf(testId).map(TestCode::of).map(CallWatch::new);
        HostedApplication.leave();
        WAITING.set(Optional.of(run));
        watched = Optional.of(run);
        try {
            return execution.get();
        } finally {
            WAITING.set(Optional.empty());
            watched = Optional.empty();
            calls.ifPresent(CallWatch::close);
            calls = Optional.empty();
            run.endSetUp();
        }
    }

    /** {@return the watch that has seen the calls of the setup, now with the whole code of the test} Outside of a worker, a watch sees nothing. */
    public static CallWatch callWatch(TestCode code) {
        CallWatch watch = calls.orElseGet(() -> new CallWatch(code));
        watch.use(code);
        return watch;
    }

    /** The setup has failed, and the cleanup of the test follows. So the faults of the setup end now. */
    public static void hasFailed() {
        watched.ifPresent(Run::endSetUp);
    }

    /** Gives a world to the run that still waits for its first world, if there is such a run. */
    public static void offer(Place place, Supplier<JoinedWorld> world) {
        WAITING.getAndSet(Optional.empty())
                .filter(run -> !run.outcome().hasBegun())
                .ifPresent(run -> {
                    JoinedWorld early = world.get();
                    early.moments().use(new RequestCallers(calls, Set.of()));
                    run.beginSetUp(place, early);
                });
    }

    /** {@return the lines that show a user how to repeat a find whose fault has come before the test method} */
    static String repetition(Place place, Trial trial, List<ArmedFault.Aim> aims, boolean needsCheck) {
        return switch (place) {
            case CONTEXT ->
                "To repeat it, use @Test, and add this line to the class:\n\n@TestPropertySource(properties = \""
                        + FAULT_OF_CONTEXT + "=" + aims.get(0) + "\")\n" + Trial.code(List.of(), needsCheck);
            case BEFORE_EACH ->
                "To repeat it, use @Test, import " + World.class.getName()
                        + ", give the first @BeforeEach method a parameter World world, and begin this method with:\n\n"
                        + Trial.code(aims, needsCheck);
            case UNDECLARED -> trial.repetition(aims, needsCheck);
        };
    }
}
