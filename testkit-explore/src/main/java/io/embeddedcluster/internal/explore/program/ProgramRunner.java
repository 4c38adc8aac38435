package io.embeddedcluster.internal.explore.program;

import io.embeddedcluster.internal.bridge.ProgramExplorer.Execution;
import io.embeddedcluster.internal.bridge.Trial;
import io.embeddedcluster.internal.engine.Causes;
import io.embeddedcluster.internal.engine.Note;
import io.embeddedcluster.internal.explore.run.Dismissal;
import io.embeddedcluster.internal.explore.run.Outcome;
import io.embeddedcluster.internal.explore.run.Run;
import io.embeddedcluster.internal.explore.run.Runner;
import io.embeddedcluster.internal.explore.run.store.SeenStores;
import io.embeddedcluster.internal.explore.run.store.StoreWatch;
import io.embeddedcluster.internal.host.UninterruptibleWait;
import io.embeddedcluster.internal.text.Shown;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Executes the runs of an exploration in a stand-alone program, and prints how each run ends. Threading: one thread for each run. */
final class ProgramRunner implements Runner, AutoCloseable {
    /** After Ctrl-C, the program has this time to print its summary and to write its files. */
    private static final Duration SUMMARY_LIMIT = Duration.ofSeconds(10);

    private final LongFunction<Execution> test;
    private final StoreWatch storeWatch;
    private final PrintWriter out;
    private final Set<Execution> running = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Outcome> interruption = new CompletableFuture<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile boolean hasFailed;
    private int runCount;

    /** @param test starts the clusters of one run with a seed */
    ProgramRunner(LongFunction<Execution> test, StoreWatch storeWatch, PrintWriter out) {
        this.storeWatch = storeWatch;
        this.test = test;
        this.out = out;
        Runtime.getRuntime().addShutdownHook(new Thread(this::interrupt, "testkit-close"));
    }

    // Reference programs#explorations: you press Ctrl-C | The program still prints the summary of the runs so far, and
    // writes its files
    /** An exploration ends at a run that has not taken place. */
    private void interrupt() {
        interruption.complete(Outcome.NOT_BEGUN);
        boolean unusedIsClosed = UninterruptibleWait.on(closed, SUMMARY_LIMIT);
        running.forEach(Execution::close);
    }

    /** {@return whether the JVM ends, as after Ctrl-C} */
    boolean isInterrupted() {
        return interruption.isDone();
    }

    /** The program has printed all that it must say. */
    @Override
    public void close() {
        closed.countDown();
    }

    /** {@return whether a run has printed a failure} */
    boolean hasFailed() {
        return hasFailed;
    }

    @Override
    public String outsideOption() {
        return "--outside ";
    }

    @Override
    public boolean printsFinds() {
        return true;
    }

    @Override
    public CompletableFuture<Outcome> begin(Run run, long seed) {
        if (isInterrupted()) {
            return interruption;
        }
        String title = "run " + ++runCount + ", " + run.name() + ": ";
        return CompletableFuture.supplyAsync(
                        () -> executeAndPrint(title, run, seed), work -> new Thread(work, "testkit-run").start())
                .applyToEither(interruption, outcome -> outcome);
    }

    private Outcome executeAndPrint(String title, Run run, long seed) {
        Supplier<SeenStores> watch = storeWatch.begin();
        SeenStores stores;
        try {
            print(title + execute(run, seed));
        } finally {
            stores = watch.get();
        }
        return run.outcome().with(stores);
    }

    private String execute(Run run, long seed) {
        Execution execution = test.apply(seed);
        running.add(execution);
        Optional<String> failure;
        try (execution) {
            failure = failureOf(run, execution);
        } finally {
            running.remove(execution);
        }
        return failure.orElseGet(() -> run.outcome().wordsOfPassedRun());
    }

    private Optional<String> failureOf(Run run, Trial trial) {
        try {
            run.execute(trial);
            return Optional.empty();
        } catch (Dismissal dismissal) {
            return Optional.of(String.valueOf(dismissal.getMessage()));
        } catch (Throwable failure) {
            hasFailed = true;
            Stream<Throwable> notes = Causes.of(failure)
                    .flatMap(each -> Stream.of(each.getSuppressed()))
                    .filter(Note.class::isInstance);
            return Optional.of(Stream.concat(Stream.of(failure), notes)
                    .map(each -> String.valueOf(each.getMessage()).strip())
                    .collect(Collectors.joining("\n\n", "failed\n\n", "\n")));
        }
    }

    private synchronized void print(String text) {
        Shown.text(text).lines().filter(line -> !isInterrupted()).forEach(out::println);
        out.flush();
    }
}
