package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.internal.engine.DurationText;
import io.embeddedcluster.internal.explore.plan.Baseline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Begins and counts the runs of one exploration, and gives all of them the seed of the first run that has passed. Threading: one thread. */
public final class Runs {

    /** A run ends by its own deadlines long before this time. */
    private static final Duration LIMIT = Duration.ofHours(1);

    private final Runner own;
    private final List<CompletableFuture<Outcome>> openInOwnJvm = new ArrayList<>();
    private final List<CompletableFuture<Outcome>> open = new ArrayList<>();
    private final List<String> withoutCleanup = new CopyOnWriteArrayList<>();
    private volatile boolean guardsStores;
    private long seed;
    private int count;

    /**
     * Begins to count.
     *
     * @param own executes runs in the JVM of the test
     * @param seed 0 for a random seed
     */
    public Runs(Runner own, long seed) {
        this.own = own;
        this.seed = seed;
    }

    /** {@return how many runs have begun} */
    public int count() {
        return count;
    }

    /** {@return the seed of the runs; 0 until it is known} */
    public long seed() {
        return seed;
    }

    /** From now on, no run begins after a run whose cleanup may have failed. The next setup would overwrite what the cleanup has not put back. */
    public void guardStores() {
        guardsStores = true;
    }

    /** {@return a sentence that says why no further run begins} */
    public Optional<String> reasonToStop() {
        return withoutCleanup.stream()
                .findFirst()
                .map(name ->
                        "The exploration has stopped, because the cleanup of the test may not have finished in the run \""
                                + name + "\". Check the data in these stores.");
    }

    /** Begins a run, unless the exploration has stopped. */
    public CompletableFuture<Outcome> begin(Runner runner, Run run) {
        if (!withoutCleanup.isEmpty()) {
            return CompletableFuture.completedFuture(Outcome.NOT_BEGUN);
        }
        count++;
        return noted(runner, runner.begin(run, seed).thenApply(outcome -> {
            if (guardsStores && outcome.mayHaveLeftData()) {
                withoutCleanup.add(run.name());
            }
            return outcome;
        }));
    }

    /** Begins a run, and waits for its end. */
    public Outcome execute(Runner runner, Run run) {
        return learnSeed(await(begin(runner, run)));
    }

    /** Waits until all runs have ended. */
    public void awaitAll() {
        open.forEach(this::await);
    }

    /** Waits until fewer than so many runs are open. */
    public void awaitRoom(int width) {
        for (open.removeIf(CompletableFuture::isDone); open.size() >= width; open.removeIf(CompletableFuture::isDone)) {
            await(CompletableFuture.anyOf(open.toArray(CompletableFuture<?>[]::new)));
        }
    }

    /** Executes runs side by side. */
    public List<Outcome> executeTogether(Runner runner, List<QuietRun> runs) {
        count += runs.size();
        return runner.beginTogether(runs, seed).stream()
                .map(end -> learnSeed(await(noted(runner, end))))
                .toList();
    }

    private CompletableFuture<Outcome> noted(Runner runner, CompletableFuture<Outcome> end) {
        open.removeIf(CompletableFuture::isDone);
        open.add(end);
        if (runner.equals(own)) {
            openInOwnJvm.add(end);
        }
        return end;
    }

    private Outcome learnSeed(Outcome outcome) {
        if (seed == 0) {
            seed = outcome.baseline().map(Baseline::seed).orElse(0L);
        }
        return outcome;
    }

    /**
     * Waits for a run. If a thread of JUnit waits in a future, its pool starts a further thread. Only a run in the own JVM can need this thread.
     * Otherwise the thread would begin the next test, until all explorations of a build and their workers run at once.
     */
    public <T> T await(CompletableFuture<T> end) {
        openInOwnJvm.removeIf(CompletableFuture::isDone);
        try {
            if (openInOwnJvm.isEmpty()) {
                keepThreadUntil(end);
            }
            return end.get(LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for a run of the exploration", e);
        } catch (TimeoutException e) {
            throw new IllegalStateException(
                    "a run of the exploration has not ended within " + DurationText.of(LIMIT), e);
        } catch (ExecutionException e) {
            throw new IllegalStateException(
                    Objects.requireNonNullElse(e.getCause(), e).getMessage(), e.getCause());
        }
    }

    private static void keepThreadUntil(CompletableFuture<?> end) throws InterruptedException, TimeoutException {
        CountDownLatch ended = new CountDownLatch(1);
        end.whenComplete((result, problem) -> ended.countDown());
        if (!ended.await(LIMIT.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new TimeoutException();
        }
    }
}
