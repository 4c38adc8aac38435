package io.embeddedcluster.redis.junit;

import static io.embeddedcluster.redis.junit.Explorations.ONLY_WARN;
import static io.embeddedcluster.redis.junit.Explorations.run;
import static io.embeddedcluster.redis.junit.Explorations.summary;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.verify;

import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import kotlin.coroutines.EmptyCoroutineContext;
import kotlinx.coroutines.BuildersKt;
import kotlinx.coroutines.CoroutineScopeKt;
import kotlinx.coroutines.TimeoutKt;
import kotlinx.coroutines.future.FutureKt;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;
import redis.clients.jedis.Jedis;

/** Neither the way in which a test waits nor the length of its wait changes a result. */
@Timeout(300)
@Tag("explores")
@Tag("comparison")
class WaitsUntilRestTest {

    private static final String ONLY_LOST_REQUESTS =
            "embeddedcluster.explore.except=answer,close,late,outage,restart,stall,then,SISMEMBER,BLPOP";

    enum Wait {
        AWAITILITY,
        MOCKITO,
        LATCH,
        FUTURE,
        SLEEP,
        POLL,
        STEP_VERIFIER,
        COROUTINE
    }

    @ParameterizedTest
    @Tag("comparison")
    @EnumSource
    void eachKindOfWaitLastsUntilRest(Wait wait) {
        slowRetryPassesAndForgottenWriteIsFound(wait, 2_000);
    }

    @ParameterizedTest
    @CsvSource({"AWAITILITY, 60000", "LATCH, 2000"})
    void slowRetryPassesAndForgottenWriteIsFound(Wait wait, int millis) {
        assertThat(summary(
                        run(WaitingTestCase.class, ONLY_WARN, ONLY_LOST_REQUESTS, "wait=" + wait, "millis=" + millis)))
                .contains(
                        "SADD of key paid\n  passed: lose-request [1]",
                        "SADD of key packed\n  bug: lose-request [1]",
                        "Key packed lacks \"coat\"");
    }

    abstract static class Configured extends Shop {
        ExtensionContext context;

        @RegisterExtension
        final BeforeEachCallback reader = given -> context = given;

        final String parameter(String name) {
            return context.getConfigurationParameter(name).orElseThrow();
        }
    }

    /** The worker repeats its first write after five seconds, and never repeats its second write. */
    static class WaitingTestCase extends Configured {
        private final CompletableFuture<String> future = new CompletableFuture<>();
        private final CountDownLatch latch = new CountDownLatch(1);
        private final Runnable mail = mock(Runnable.class);
        private final StepVerifier verifier =
                StepVerifier.create(Mono.fromFuture(future)).expectNext("coat").expectComplete();

        @ExploreTest(except = "RPUSH")
        void test() throws Exception {
            Wait wait = Wait.valueOf(parameter("wait"));
            long millis = Long.parseLong(parameter("millis"));
            every(Duration.ofSeconds(5), client -> ship(client, mail));
            switch (wait) {
                case AWAITILITY ->
                    Awaitility.await().atMost(Duration.ofMillis(millis)).until(future::isDone);
                case MOCKITO -> verify(mail, timeout(millis)).run();
                case LATCH ->
                    assertThat(latch.await(millis, TimeUnit.MILLISECONDS)).isTrue();
                case FUTURE -> future.get(millis, TimeUnit.MILLISECONDS);
                case SLEEP -> Thread.sleep(millis);
                case POLL -> {
                    try (Jedis reader = connect()) {
                        assertThat(reader.blpop(millis / 1_000.0, "parcels")).isNotNull();
                    }
                }
                case STEP_VERIFIER -> verifier.verify(Duration.ofMillis(millis));
                case COROUTINE ->
                    BuildersKt.<String>runBlocking(
                            EmptyCoroutineContext.INSTANCE,
                            (outer, afterBlock) -> TimeoutKt.<String>withTimeout(
                                    millis, (inner, afterWait) -> FutureKt.await(future, afterWait), afterBlock));
            }
            assertThat(future).isCompleted();
        }

        private void ship(Jedis client, Runnable mailer) {
            if (shipped.isEmpty()) {
                LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
                client.sadd("paid", "coat");
                shipped.add("coat");
                client.sadd("packed", "coat");
                future.complete("coat");
                latch.countDown();
                mailer.run();
                client.rpush("parcels", "coat");
            }
        }
    }

    @Test
    void faultAfterTheFirstSuccessIsFoundAlthoughAPlainTestWinsItsRace() {
        EngineExecutionResults results = run(LateWorkTestCase.class, ONLY_LOST_REQUESTS);

        assertThat(Explorations.failures(results))
                .as(summary(results))
                .singleElement()
                .asString()
                .contains("Just before SADD of key mailed", "world.await().isAtRest();");
    }

    @Test
    void printedCodeRepeatsALateFind() {
        assertThat(Explorations.failures(run(PlainTestCase.class)))
                .singleElement()
                .asString()
                .contains("[\"mail\", \"mail\"]");
    }

    /** The worker sends a mail, and notes this after a pause. */
    abstract static class Mailing extends Shop {
        final void startWorker(Duration pause) {
            every(Duration.ofSeconds(1), client -> {
                if (!client.sismember("mailed", "coat")) {
                    shipped.add("mail");
                    LockSupport.parkNanos(pause.toNanos());
                    client.sadd("mailed", "coat");
                }
            });
        }

        final void awaitOneMail() {
            Awaitility.await()
                    .atMost(Duration.ofSeconds(2))
                    .untilAsserted(() -> assertThat(shipped).containsExactly("mail"));
        }
    }

    static class LateWorkTestCase extends Mailing {
        @ExploreTest
        void test(RedisCluster redis) throws InterruptedException {
            // On a busy machine, one run can be slower than the runs without faults.
            startWorker(Duration.ofSeconds(redis.faults().active().isEmpty() ? 3 : 4));
            awaitOneMail();
            // On a busy machine, a test ends long after its result has come. The testkit cannot hold this call.
            Thread.currentThread().join(1_000);
        }
    }

    static class PlainTestCase extends Mailing {
        @Test
        void test(World world, RedisCluster redis) {
            world.faults().at("SADD of key mailed").onCall(1).inject("lose-request");
            startWorker(Duration.ofSeconds(1));
            redis.await().isAtRest();
            awaitOneMail();
        }
    }

    @ParameterizedTest
    @CsvSource({"false, false, bug", "true, false, passed", "true, true, passed"})
    void lateWorkOfTheLastRoundIsJudged(boolean isMended, boolean isBusy, String result) {
        assertThat(summary(run(
                        LoopTestCase.class,
                        ONLY_WARN,
                        ONLY_LOST_REQUESTS + ",SMEMBERS,wanted,coat",
                        "mended=" + isMended,
                        "busy=" + isBusy)))
                .contains("SADD of key hat\n  " + result + ": lose-request [1]");
    }

    static class LoopTestCase extends Configured {
        /** The clock does not jump while a thread computes, as on a busy machine. */
        private volatile boolean isBusy;

        @ExploreTest
        void test(RedisCluster redis) {
            boolean isMended = Boolean.parseBoolean(parameter("mended"));
            isBusy = Boolean.parseBoolean(parameter("busy"))
                    && !redis.faults().active().isEmpty();
            every(
                    Duration.ofMillis(500),
                    client -> client.smembers("wanted").forEach(order -> mail(client, order, isMended)));
            for (String order : List.of("coat", "hat")) {
                try (Jedis customer = connect()) {
                    customer.sadd("wanted", order);
                }
                Awaitility.await().untilAsserted(() -> assertThat(shipped).containsOnlyOnce(order));
            }
        }

        private void mail(Jedis client, String order, boolean isMended) {
            if (!client.sismember(order, "mailed")) {
                if (!isMended || !shipped.contains(order)) {
                    shipped.add(order);
                }
                long endNanos = System.nanoTime() + Duration.ofSeconds(2).toNanos();
                while (System.nanoTime() - endNanos < 0) {
                    LockSupport.parkNanos(isBusy ? 0 : endNanos - System.nanoTime());
                }
                client.sadd(order, "mailed");
            }
        }
    }

    @Test
    void roundsThatNeverBeganAreNoLoss() {
        assertThat(summary(run(EarlyEndTestCase.class, ONLY_WARN, ONLY_LOST_REQUESTS + ",RPUSH,LRANGE,coat,scarf")))
                .contains("Bug: DOUBLED  Key mails has \"hat\" twice")
                .doesNotContain("(lost)");
    }

    static class EarlyEndTestCase extends Shop {
        @ExploreTest
        void test() {
            every(
                    Duration.ofMillis(500),
                    client -> client.lrange("wanted", 0, -1).forEach(order -> mail(client, order)));
            try (Jedis customer = connect()) {
                for (String order : ORDERS) {
                    customer.rpush("wanted", order);
                    Awaitility.await().untilAsserted(() -> assertThat(shipped).containsOnlyOnce(order));
                }
            }
        }

        private void mail(Jedis client, String order) {
            if (!client.sismember(order, "mailed")) {
                client.rpush("mails", order);
                shipped.add(order);
                LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
                client.sadd(order, "mailed");
            }
        }
    }

    @Test
    void testThatNeedsAStateInBetweenIsHeldLess() {
        assertThat(summary(run(InBetweenTestCase.class, ONLY_LOST_REQUESTS)))
                .contains(
                        "the testkit holds it only in its last wait.", "SADD of key cart\n  passed: lose-request [1]");
    }

    static class InBetweenTestCase extends Shop {
        private volatile String state = "new";

        @ExploreTest
        void test() {
            every(Duration.ofSeconds(20), client -> {
                if (!state.equals("done")) {
                    state = "busy";
                    LockSupport.parkNanos(Duration.ofSeconds(2).toNanos());
                    client.sadd("cart", "coat");
                    state = "done";
                }
            });
            Awaitility.await().until(() -> state.equals("busy"));
            Awaitility.await().until(() -> state.equals("done"));
        }
    }

    @ParameterizedTest
    @Tag("comparison")
    @ValueSource(strings = {"skipped", "real"})
    void coroutineThatNeverSuspendsStillGetsItsTimeout(String time) {
        assertThat(summary(
                        run(BusyCoroutineTestCase.class, ONLY_LOST_REQUESTS, "embeddedcluster.explore.time=" + time)))
                .contains("passed: lose-request [1]")
                .doesNotContain("the test fails");
    }

    static class BusyCoroutineTestCase extends Shop {
        @ExploreTest
        void test(RedisCluster redis) throws InterruptedException {
            BuildersKt.<String>runBlocking(
                    EmptyCoroutineContext.INSTANCE,
                    (outer, afterBlock) -> TimeoutKt.<String>withTimeoutOrNull(
                            100,
                            (inner, afterWait) -> {
                                while (CoroutineScopeKt.isActive(inner)) {
                                    Thread.onSpinWait();
                                }
                                return "late";
                            },
                            afterBlock));
            Explorations.retrying(redis, client -> client.sadd("cart", "coat"));
        }
    }
}
