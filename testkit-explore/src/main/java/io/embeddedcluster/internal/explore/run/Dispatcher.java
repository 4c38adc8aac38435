package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.internal.engine.DurationText;
import io.embeddedcluster.internal.explore.plan.Baseline;
import io.embeddedcluster.internal.explore.run.store.ForeignStore.Kind;
import io.embeddedcluster.internal.explore.run.store.NamedServers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Begins and counts the runs of one exploration, and gives all of them the seed of the first run that has passed. Threading: one thread. */
public final class Dispatcher {

    /** A run ends by its own deadlines long before this time. */
    private static final Duration LIMIT = Duration.ofHours(1);

    private final Runner own;
    private final List<CompletableFuture<Outcome>> openInOwnJvm = new ArrayList<>();
    private final List<CompletableFuture<Outcome>> open = new ArrayList<>();
    private final NamedServers named;
    private final AtomicReference<@Nullable String> stop = new AtomicReference<>();
    private volatile boolean guardsStores;
    private volatile boolean hasOtherClock;
    private long seed;
    private int count;

    /**
     * Begins to count.
     *
     * @param own executes runs in the JVM of the test
     * @param seed 0 for a random seed
     */
    public Dispatcher(Runner own, long seed, NamedServers named) {
        this.own = own;
        this.named = named;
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

    /** {@return whether a run that has skipped time has called another process} The clock of this process has not jumped. */
    public boolean haveMetOtherClock() {
        return hasOtherClock;
    }

    /** From now on, no run begins after a run whose cleanup may have failed. The next setup would overwrite what the cleanup has not put back. */
    public void guardStores() {
        guardsStores = true;
    }

    /** {@return why no further run begins, as a text that can follow the word "because"} */
    public Optional<String> reasonToStop() {
        return Optional.ofNullable(stop.get());
    }

    /** Begins a run, unless the exploration has stopped. */
    public CompletableFuture<Outcome> begin(Runner runner, Run run) {
        if (reasonToStop().isPresent()) {
            return CompletableFuture.completedFuture(Outcome.NOT_BEGUN);
        }
        count++;
        return noted(runner, runner.begin(run, seed).thenApply(outcome -> checked(run, outcome)));
    }

    /** A run that has lacked a server says nothing about the application, so it counts as a run that has not begun. */
    private Outcome checked(Run run, Outcome outcome) {
        if (outcome.stores().hasOtherClock()) {
            hasOtherClock = true;
        }
        List<String> forbidden = outcome.stores().places(Kind.FORBIDDEN);
        if (!forbidden.isEmpty()) {
            stop("the run \"" + run.name() + "\" has tried to reach " + String.join(" and ", forbidden)
                    + ", which neither the testkit nor the test has started. Add "
                    + own.outsideOption() + named.with(forbidden) + " if each repeat of the test may do this");
            return outcome.isReported() ? outcome : Outcome.NOT_BEGUN;
        }
        // Reference exploration#your-own-stores: If a cleanup fails, or if the JVM of a run dies, wrong data may remain
        // in your store. The exploration then stops, and fails the build.
        if (outcome.mayHaveLeftData()
                && (guardsStores || (run.hasFaults() && outcome.stores().have(Kind.SERVER)))) {
            stop("the cleanup of the test may not have finished in the run \"" + run.name()
                    + "\". Check the data in the stores that the testkit does not restore");
        }
        return outcome;
    }

    private void stop(String reason) {
        stop.compareAndSet(null, reason);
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
    public List<Outcome> executeTogether(Runner runner, List<BaselineRun> runs) {
        count += runs.size();
        List<CompletableFuture<Outcome>> ends = runner.beginTogether(runs, seed);
        return IntStream.range(0, runs.size())
                .mapToObj(index -> learnSeed(checked(runs.get(index), await(noted(runner, ends.get(index))))))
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
