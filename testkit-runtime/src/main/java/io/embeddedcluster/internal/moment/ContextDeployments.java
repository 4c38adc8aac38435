package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.application.HostedApplication;
import io.embeddedcluster.internal.catalog.FaultContext;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.LongFaults;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.SystemTraffic;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.source.OwnWait;
import io.embeddedcluster.internal.source.TestStack;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The faults that a deployment brings to a {@link HostedApplication}: an orderly restart, a second replica, and a new process after a crash.
 *
 * <p>Threading: created on the thread of the test; then any thread.
 */
public final class ContextDeployments {

    // Reference faults-by-name#faults-of-a-spring-application: at a delivery or a write | `restart-context` | [the
    // beans stop as in a normal shutdown](spring.md#restarts), and start again
    /** The name of the restart. */
    public static final String RESTART = "restart-context";

    // Reference faults-by-name#faults-of-a-spring-application: at a write | `second-replica`, only if you [ask for it
    // with `also`](../explore.md#choose-the-faults) | [a second copy of the application
    // starts](spring.md#the-second-replica) on the same servers, while the testkit delays this write of the first copy
    /** The name of the fault that runs the application twice. */
    public static final String SECOND_REPLICA = "second-replica";

    // Reference faults-by-name#faults-of-a-spring-application: at a write, commit or acknowledgement |
    // `replace-context`, only if you [ask for it with `also`](../explore.md#choose-the-faults) | [the application
    // crashes and loses all state in its memory](spring.md#a-new-context). It then starts in a new Spring context
    /** The name of the fault after which a new context runs the application. */
    public static final String REPLACEMENT = "replace-context";

    /** The request before a replacement waits so long. Meanwhile, the application takes more work, and Kafka's consumer commits by itself. */
    private static final Duration HANG = Duration.ofSeconds(6);

    /** A restart holds its moment so long for each of its steps. The usual clients give a call more time. */
    private static final Duration STEP_LIMIT = Duration.ofSeconds(1);

    private static final Duration LIMIT = Duration.ofSeconds(30);

    /** A message needs less time to reach its listener. A buffer usually keeps the message longer. */
    private static final Duration ARRIVAL = Duration.ofMillis(200);

    /** In production, no thread outlives its process. So the usual polls must end before the application starts again. */
    private static final Duration DOWNTIME = Duration.ofSeconds(3);

    private static final Duration START_LIMIT = Duration.ofSeconds(20);
    private static final Duration OVERTAKING = Duration.ofSeconds(3);

    private final Moments moments;
    private final HostedApplication application;
    private final TestStack test = new TestStack();
    private final boolean canRestart;
    private final boolean hasOwnLifecycle;
    private final boolean canRunTwice;
    private final boolean canBeReplaced;

    ContextDeployments(Moments moments, HostedApplication application) {
        this.moments = moments;
        this.application = application;
        this.canRestart = application.canRestart();
        this.hasOwnLifecycle = application.hasOwnLifecycle();
        this.canRunTwice = application.canRunTwice();
        this.canBeReplaced = application.canBeReplaced();
    }

    /** Restarts or replaces the application of this thread's test while it has no work. A test that then fails cannot judge this fault. */
    public static void rehearse(String fault, Moments moments) {
        int population = moments.population();
        HostedApplication application = HostedApplication.ofThisThread().orElseThrow();
        Runnable start = fault.equals(REPLACEMENT) ? application.end(false) : application.stop(() -> {});
        try {
            Polling.awaitOpen("the application is down", DOWNTIME, new CountDownLatch(1));
        } finally {
            start.run();
        }
        Polling.await("the clients are back", LIMIT, () -> moments.areBack(population));
    }

    /** {@return the faults at the requests to one member} An application with instances gets its deployments there. */
    Stream<FaultType> all(SystemTraffic traffic) {
        Predicate<String> writes = api -> traffic.role(api).isWrite();
        FaultType replica = FaultType.before(
                        SECOND_REPLICA,
                        3,
                        "a second replica of the application ran while this request was late",
                        writes)
                .with(FaultType.Trait.HOLDS_COMMIT)
                .does(this::overtake);
        return Stream.of(
                        restarts(traffic, writes).filter(any -> canRestart),
                        Stream.of(replica).filter(any -> canRunTwice),
                        replacements(traffic, writes).filter(any -> canBeReplaced))
                .flatMap(some -> some)
                .map(faultType -> faultType
                        .onlyAt(any -> moments.applications().isEmpty() && !application.hasEnded())
                        .with(
                                FaultType.Trait.SPARES_INPUT,
                                FaultType.Trait.HITS_CONTEXT,
                                FaultType.Trait.NEEDS_NO_RECONNECT));
    }

    /** The parts of a framework rarely stop in a wrong order. So an application without parts of its own gets few and late cases. */
    private Stream<FaultType> restarts(SystemTraffic traffic, Predicate<String> writes) {
        String story = "the beans of the application context stopped in their order, and started again";
        int rank = hasOwnLifecycle ? 3 : 8;
        return Stream.of(
                        FaultType.after(RESTART, rank, story, api -> traffic.role(api) == RequestRole.RECEIVES),
                        FaultType.before(RESTART, rank, story, api -> traffic.role(api) == RequestRole.DELIVERS),
                        FaultType.before(RESTART, 6, story, writes.and(any -> hasOwnLifecycle)))
                .map(faultType -> faultType.does(this::restart));
    }

    private Stream<FaultType> replacements(SystemTraffic traffic, Predicate<String> writes) {
        String story = "the call hung for " + LongFaults.words(HANG)
                + "; then the application died with its memory, and started in a new context";
        return Stream.of(
                        FaultType.before(REPLACEMENT, 2, story, writes),
                        FaultType.after(REPLACEMENT, 2, story, api -> traffic.role(api) == RequestRole.CONFIRMS))
                .map(faultType -> faultType.does(this::replace));
    }

    private void replace(FaultContext context) {
        context.sleep(HANG);
        if (!testWaitsWithin(STEP_LIMIT, context)) {
            context.reportTarget(false);
            return;
        }
        new ContextFaults(moments, application).crash(context, dropsUnsentRecords -> {
            context.release();
            return application.end(dropsUnsentRecords);
        });
    }

    private void restart(FaultContext context) {
        if (!awaitWaitingTest(context)) {
            context.reportTarget(false);
            return;
        }
        CompletableFuture<Boolean> release = releaseWithin(STEP_LIMIT, context);
        Runnable start = application.stop(() -> {
            release.complete(true);
            context.sleep(ARRIVAL);
        });
        try {
            release.complete(true);
            context.sleep(DOWNTIME);
        } finally {
            start.run();
        }
    }

    /** In production, no caller reaches an application that has stopped. The test would reach it, so its calls must be over. */
    private boolean awaitWaitingTest(FaultContext context) {
        CompletableFuture<Boolean> release = releaseWithin(STEP_LIMIT.multipliedBy(2), context);
        Quiet.await(STEP_LIMIT, System.nanoTime(), moments::sinceProgress, context::isClosed);
        boolean waits = testWaitsWithin(LIMIT, context);
        release.cancel(false);
        return waits;
    }

    private boolean testWaitsWithin(Duration limit, FaultContext context) {
        List<String> polls = moments.members().stream()
                .flatMap(member -> member.traffic().clientCalls().polls().stream())
                .toList();
        CompletableFuture<Boolean> waits = new CompletableFuture<>();
        context.await(limit, () -> OwnWait.isOn(test, polls) && waits.complete(true));
        return waits.isDone();
    }

    private void overtake(FaultContext context) {
        CompletableFuture<Boolean> release = releaseWithin(START_LIMIT, context);
        Runnable closing = application.startReplica();
        try {
            context.sleep(OVERTAKING);
            release.complete(true);
            context.awaitOthers();
        } finally {
            closing.run();
        }
    }

    /** {@return a future whose completion releases the moment} The test or the application can wait for the held request, so it has a deadline. */
    private static CompletableFuture<Boolean> releaseWithin(Duration limit, FaultContext context) {
        CompletableFuture<Boolean> release = new CompletableFuture<>();
        CompletableFuture<?> unusedResult = release.completeOnTimeout(true, limit.toMillis(), TimeUnit.MILLISECONDS)
                .thenRun(context::release);
        return release;
    }
}
