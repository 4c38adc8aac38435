package io.embeddedcluster.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.jvm.SkippedTime;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.params.SetParams;

/** A call that comes late can do legal work, so the summary only shows such a failure. */
@Timeout(300)
@Tag("explores")
@Tag("comparison")
class ExploredLatenessTest {
    private static final String OTHER_FAULTS = "close-,outage,restart-,loading,then,";

    private static String summary(Class<?> testCase, String except) {
        return Build.of(
                        testCase,
                        Map.of(
                                "embeddedcluster.explore", "true",
                                "embeddedcluster.explore.fail", "none",
                                "embeddedcluster.explore.workers", "1",
                                "embeddedcluster.explore.seconds", "300",
                                "embeddedcluster.explore.except", OTHER_FAULTS + except))
                .summary();
    }

    @Test
    void retryThatTakesAFreeLockIsNoFind() {
        assertThat(summary(TwoCallersTestCase.class, "lose-answer,late-,DEL"))
                .contains(" 0 with a bug", "no rule shows a bug: lose-request");
    }

    @Test
    void lockThatExpiresDuringARetryIsShownWithItsDifference() {
        assertThat(summary(ShortLockTestCase.class, "lose-answer,late-,key lock"))
                .containsPattern("Not judged: .* key shipped has \"2\", and \"1\" without faults");
    }

    @Test
    void repetitionIsAFind() {
        assertThat(summary(RepeatingTestCase.class, "late-")).contains(" 1 with a bug, ");
    }

    @Test
    void warningMustComeInRealTimeToo() {
        assertThat(summary(OnlyInWorkerTestCase.class, "late-"))
                .contains(" 0 with a bug", "further runs did not confirm it");
    }

    @Testcontainers
    abstract static class Retrying {
        @Container
        final GenericContainer<?> redis = new GenericContainer<>("redis:7").withExposedPorts(6379);

        final AtomicInteger workCount = new AtomicInteger();
        Runnable pause = () -> after(1_200, () -> {}).join();

        <T> T call(Function<Jedis, T> command) {
            try (Jedis client = new Jedis(redis.getHost(), redis.getMappedPort(6379))) {
                return command.apply(client);
            } catch (JedisConnectionException lost) {
                pause.run();
                return call(command);
            }
        }

        boolean lock(long millis) {
            return call(client -> client.set(
                            "lock", "taken", SetParams.setParams().nx().px(millis)))
                    != null;
        }

        static CompletableFuture<Void> after(long millis, Runnable action) {
            return CompletableFuture.runAsync(
                    action,
                    CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, task -> new Thread(task).start()));
        }
    }

    static class TwoCallersTestCase extends Retrying {
        private void workUnlessLocked() {
            if (lock(60_000)) {
                after(700, workCount::incrementAndGet).join();
                call(client -> client.del("lock"));
            }
        }

        @Test
        void test() {
            CompletableFuture<?> first = after(0, this::workUnlessLocked);
            CompletableFuture<?> second = after(0, this::workUnlessLocked);
            CompletableFuture.allOf(first, second).join();
            assertThat(workCount).hasValue(1);
        }
    }

    static class ShortLockTestCase extends Retrying {
        private void workOnce() {
            if (lock(200) && !call(client -> client.exists("lock-done"))) {
                workCount.incrementAndGet();
                call(client -> client.incr("shipped"));
                call(client -> client.set("lock-done", "yes"));
            }
        }

        @Test
        void test() {
            call(Jedis::ping);
            CompletableFuture.allOf(after(0, this::workOnce), after(800, this::workOnce))
                    .join();
            assertThat(workCount).hasValue(1);
        }
    }

    static class RepeatingTestCase extends Retrying {
        @Test
        void test() {

            long count = call(client -> client.incr("count"));
            assertThat(count).isOne();
        }
    }

    static class OnlyInWorkerTestCase extends Retrying {
        @Test
        void test() {
            pause = () -> {};
            long count = call(client -> client.incr("count"));
            if (SkippedTime.isOn()) {
                assertThat(count).isOne();
            }
        }
    }
}
