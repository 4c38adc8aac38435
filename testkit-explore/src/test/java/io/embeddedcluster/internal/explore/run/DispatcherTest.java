package io.embeddedcluster.internal.explore.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.internal.explore.run.store.NamedServers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The pool stands for JUnit with a parallelism of one. */
class DispatcherTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final ForkJoinPool junit = new ForkJoinPool(1);
    private final Runner own = (run, seed) -> CompletableFuture.supplyAsync(() -> Outcome.NOT_BEGUN, junit);
    private final Dispatcher runs = new Dispatcher(own, 1, NamedServers.NONE);

    @AfterEach
    void endPool() {
        junit.shutdownNow();
    }

    @Test
    void waitForAWorkerLetsNoFurtherTestBegin() {
        CompletableFuture<Outcome> inWorker = new CompletableFuture<>();
        AtomicReference<Thread> exploring = new AtomicReference<>(Thread.currentThread());
        Future<Outcome> exploration = junit.submit(() -> {
            exploring.set(Thread.currentThread());
            return runs.execute((run, seed) -> inWorker, BaselineRun.control());
        });
        await("the exploration waits for its worker")
                .atMost(LIMIT)
                .until(() -> inWorker.getNumberOfDependents() > 0
                        && exploring.get().getState() == Thread.State.TIMED_WAITING);

        assertThat(junit.getPoolSize()).isOne();
        inWorker.complete(Outcome.NOT_BEGUN);
        assertThat(exploration).succeedsWithin(LIMIT);
    }

    @Test
    void endOfAnyOpenRunMakesRoomForTheNextRun() {
        CompletableFuture<Outcome> slow = runs.begin((run, seed) -> new CompletableFuture<>(), BaselineRun.control());
        CompletableFuture<Outcome> quick = runs.begin((run, seed) -> new CompletableFuture<>(), BaselineRun.control());
        Future<?> room = junit.submit(() -> runs.awaitRoom(2));
        await("the exploration waits for both runs").atMost(LIMIT).until(() -> quick.getNumberOfDependents() > 0);
        assertThat(room).isNotDone();

        quick.complete(Outcome.NOT_BEGUN);

        assertThat(room).succeedsWithin(LIMIT);
        assertThat(slow).isNotDone();
    }

    @Test
    void runInTheOwnJvmGetsAThread() {
        Future<Outcome> exploration = junit.submit(() -> runs.execute(own, BaselineRun.control()));

        assertThat(exploration).succeedsWithin(LIMIT).isSameAs(Outcome.NOT_BEGUN);
    }
}
