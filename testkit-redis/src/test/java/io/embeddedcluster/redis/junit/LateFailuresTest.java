package io.embeddedcluster.redis.junit;

import static io.embeddedcluster.redis.junit.Explorations.WITHOUT_WORKERS;
import static io.embeddedcluster.redis.junit.Explorations.failures;
import static io.embeddedcluster.redis.junit.Explorations.file;
import static io.embeddedcluster.redis.junit.Explorations.run;
import static io.embeddedcluster.redis.junit.Explorations.summary;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.testkit.engine.EngineExecutionResults;

/** An instance fails after the testkit has observed a run, and before the world has closed. */
@Timeout(300)
@Tag("explores")
@Tag("comparison")
class LateFailuresTest {

    @ParameterizedTest
    @ValueSource(strings = {WITHOUT_WORKERS, "embeddedcluster.explore.workers=1"})
    void lateDeathAfterAFaultMakesTheCaseUnknown(String workers) throws IOException {
        assertUnknown(run(RestartedDiesTestCase.class, workers), "mailer-1's thread reader has died of");
    }

    @Test
    void lateDeathInANestedRunMakesTheCaseUnknown() throws IOException {
        assertUnknown(
                run(NestedTestCase.class, "embeddedcluster.explore.workers=1"), "mailer-1's thread reader has died of");
    }

    @Test
    void closeThatHangsAfterAFaultMakesTheCaseUnknown() throws IOException {
        assertUnknown(run(RestartedHangsTestCase.class), "close() of mailer-1 has not returned within");
    }

    @Test
    void lateDeathWithoutAFaultFailsTheTest() {
        assertThat(failures(run(EachDiesTestCase.class)))
                .isNotEmpty()
                .first()
                .satisfies(failure -> assertThat(failure).hasStackTraceContaining("the store is closed"));
    }

    private static void assertUnknown(EngineExecutionResults results, String reason) throws IOException {
        assertThat(failures(results)).isEmpty();
        assertThat(summary(results))
                .contains(" 0 with a bug, ", "no result: ")
                .doesNotContain("outside of the test method");
        assertThat(file(results).toString()).contains("an instance has failed after the test: ", reason);
    }

    /** Each start of the instance sends one mail. */
    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    abstract static class Mailer {
        private final AtomicInteger starts = new AtomicInteger();

        /** {@return what closes this start of the instance} */
        abstract AutoCloseable start(boolean isRestart);

        @ExploreTest(except = {"START", "then", "add-instance", "long-"})
        void test(World world) {
            Effects<String> mailed = world.effects("mailed");
            CompletableFuture<String> order = new CompletableFuture<>();
            world.application("mailer", 1, instance -> {
                new Thread(() -> mailed.by(instance).add(order.join())).start();
                return start(starts.incrementAndGet() > 1);
            });
            order.complete("coat");
            world.await().until("the mail is sent", () -> mailed.count() > 0);
        }
    }

    static class RestartedDiesTestCase extends Mailer {
        private final CompletableFuture<Boolean> storeIsClosed = new CompletableFuture<>();
        private final List<Thread> readers = new CopyOnWriteArrayList<>();

        @Override
        AutoCloseable start(boolean isRestart) {
            if (isRestart) {
                Thread reader = new Thread(this::read, "reader");
                readers.add(reader);
                reader.start();
            }
            return () -> {};
        }

        private void read() {
            storeIsClosed.join();
            throw new IllegalStateException("the store is closed");
        }

        @AfterEach
        void closeStore() throws InterruptedException {
            storeIsClosed.complete(true);
            for (Thread reader : readers) {
                reader.join();
            }
        }
    }

    static class NestedTestCase extends RestartedDiesTestCase {
        @AfterAll
        static void postponesTheExploration() {}
    }

    static class EachDiesTestCase extends RestartedDiesTestCase {
        @Override
        AutoCloseable start(boolean isRestart) {
            return super.start(true);
        }
    }

    static class RestartedHangsTestCase extends Mailer {
        @Override
        AutoCloseable start(boolean isRestart) {
            return isRestart ? new CompletableFuture<>()::join : () -> {};
        }
    }
}
