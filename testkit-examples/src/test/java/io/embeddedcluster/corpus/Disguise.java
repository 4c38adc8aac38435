package io.embeddedcluster.corpus;

import io.embeddedcluster.world.Await;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.awaitility.Awaitility;

/**
 * The traits of an entry that have nothing to do with its mistake.
 *
 * @param heartbeat zero for none
 */
public record Disguise(Library library, Thrown thrown, String threadName, Duration heartbeat, Duration retryPause) {
    /** The configuration parameter with the seed of a disguise. */
    static final String SEED = "corpus.disguise";

    static final Disguise NONE =
            new Disguise(Library.TESTKIT, Thrown.ASSERTION, "worker", Duration.ZERO, Duration.ofMillis(50));

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(50);

    /** The threads and clients of an entry read it. A JVM runs only one disguised entry at a time. */
    private static volatile Disguise present = NONE;

    /** How the test waits. */
    enum Library {
        TESTKIT,
        AWAITILITY,
        FUTURE,
        LOOP
    }

    /** How the test fails. */
    enum Thrown {
        ASSERTION(AssertionError::new),
        ILLEGAL_STATE(IllegalStateException::new),
        NULL_POINTER(NullPointerException::new),
        UNSUPPORTED(message -> new UnsupportedOperationException("connection timed out: " + message));

        @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
        private final Function<String, Throwable> maker;

        Thrown(Function<String, Throwable> maker) {
            this.maker = maker;
        }
    }

    static Disguise of(long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        return new Disguise(
                oneOf(random, List.of(Library.values())),
                oneOf(random, List.of(Thrown.values())),
                oneOf(random, List.of("worker-1", "worker-1-orders", "Thread-7", "awaitility-thread")),
                Duration.ofMillis(oneOf(random, List.of(0, 200, 2_000, 7_000))),
                Duration.ofMillis(oneOf(random, List.of(50, 1_000, 8_000))));
    }

    private static <T> T oneOf(RandomGenerator random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    public static Disguise present() {
        return present;
    }

    void putOn() {
        present = this;
    }

    public void await(Await ofTestkit, String what, BooleanSupplier condition) throws Throwable {
        switch (library) {
            case TESTKIT -> ofTestkit.until(what, condition);
            case AWAITILITY -> Awaitility.await(what).atMost(LIMIT).until(condition::getAsBoolean);
            case FUTURE -> awaitFuture(condition);
            case LOOP -> {
                long endNanos = System.nanoTime() + LIMIT.toNanos();
                while (!condition.getAsBoolean()) {
                    if (System.nanoTime() - endNanos > 0) {
                        throw thrown.maker.apply(what);
                    }
                    LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
                }
            }
        }
    }

    private static void awaitFuture(BooleanSupplier condition)
            throws ExecutionException, InterruptedException, TimeoutException {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        Runnable stop = repeat(BETWEEN_LOOKS, () -> {
            if (condition.getAsBoolean()) {
                done.complete(true);
            }
        });
        try {
            done.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        } finally {
            stop.run();
        }
    }

    public void verify(Runnable assertion) throws Throwable {
        try {
            assertion.run();
        } catch (AssertionError failure) {
            throw thrown == Thrown.ASSERTION ? failure : thrown.maker.apply(failure.getMessage());
        }
    }

    /** {@return a function that ends the heartbeat} */
    Runnable beat(Runnable write) {
        return heartbeat.isZero()
                ? () -> {}
                : repeat(heartbeat, () -> {
                    System.out.println("ERROR connection refused, timeout, exception");
                    write.run();
                });
    }

    /** {@return a function that ends the rounds} */
    static Runnable repeat(Duration pause, Runnable step) {
        ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
        Runnable attempt = () -> {
            try {
                step.run();
            } catch (RuntimeException failed) {
                // The next round tries again.
            }
        };
        Future<?> unusedRounds = thread.scheduleWithFixedDelay(attempt, 0, pause.toMillis(), TimeUnit.MILLISECONDS);
        return thread::shutdownNow;
    }
}
