package io.embeddedcluster.frameworks.http;

import static io.embeddedcluster.frameworks.http.Explorations.explore;
import static io.embeddedcluster.frameworks.http.Explorations.summaryOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.explore.judge.Result;
import io.embeddedcluster.internal.explore.summary.Summary;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.junit.ExploreTest;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import shop.Packer;
import shop.Packer.Design;
import shop.WishDesk;

/** The form of a test changes no verdict. The application lies in the main sources. */
@Tag("comparison")
@Tag("explores")
class FormsOfATestTest {

    private static final Duration LIMIT = Duration.ofSeconds(2);

    private static Summary explored(Class<?> test, Design design, String cases) throws IOException {
        assertThat(explore(test, cases, Map.of("design", design.name(), "embeddedcluster.explore.fail", "none")))
                .isEmpty();
        return summaryOf(test);
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                WaitInApplicationTestCase.class,
                LoopTestCase.class,
                FutureTestCase.class,
                AsyncHttpTestCase.class,
                SetUpOfClassTestCase.class
            })
    void correctApplicationPassesEachCase(Class<?> test) throws IOException {
        assertThat(explored(test, Design.CORRECT, "lose-(request|answer) at the \\S+ (SADD|LREM) .*")
                        .rows())
                .isNotEmpty()
                .allMatch(row -> row.result().category() == Result.Category.PASSED);
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                WaitInApplicationTestCase.class,
                LoopTestCase.class,
                FutureTestCase.class,
                AsyncHttpTestCase.class,
                SetUpOfClassTestCase.class
            })
    void lostWorkIsAFind(Class<?> test) throws IOException {
        assertThat(explored(test, Design.LOSES, "lose-request at the middle SADD .*")
                        .text())
                .contains("1 bug (lost).", " lacks \"item-");
    }

    @ParameterizedTest
    @ValueSource(classes = {WaitInApplicationTestCase.class, LoopTestCase.class})
    void doubledResultInMemoryIsAFind(Class<?> test) throws IOException {
        assertThat(explored(test, Design.DOUBLES, "lose-request at the middle LREM .*")
                        .text())
                .contains("1 bug (");
    }

    @Test
    void jobThatFailsForEverIsStuck() throws IOException {
        assertThat(explored(LoopTestCase.class, Design.NEVER_FINISHES, "lose-request at the middle SADD .*")
                        .text())
                .contains("STUCK  The application repeats ", "HSETNX of key locks");
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    abstract static class OfPacker {
        Design design = Design.CORRECT;

        @RegisterExtension
        final BeforeEachCallback reader = context -> design =
                context.getConfigurationParameter("design", Design::valueOf).orElseThrow();

        static void with(RedisCluster redis, Consumer<Jedis> commands) {
            try (Jedis client = new Jedis(HostAndPort.from(redis.addresses()))) {
                commands.accept(client);
            }
        }

        static void order(RedisCluster redis, String... items) {
            with(redis, client -> client.rpush("orders", items));
        }
    }

    static class WaitInApplicationTestCase extends OfPacker {
        @ExploreTest
        void test(RedisCluster redis) throws InterruptedException {
            try (Packer packer = new Packer(redis.addresses(), design)) {
                order(redis, "item-1", "item-2");

                assertThat(packer.awaitParcels(2, LIMIT)).isTrue();
                assertThat(packer.parcels()).containsExactly("item-1", "item-2");
            }
        }
    }

    static class LoopTestCase extends OfPacker {
        @ExploreTest
        void test(RedisCluster redis) {
            try (Packer packer = new Packer(redis.addresses(), design)) {
                for (int round = 1; round <= 12; round++) {
                    String item = "item-" + round;
                    order(redis, item);
                    redis.await()
                            .atMost(LIMIT)
                            .until("a parcel has come", () -> packer.parcels().contains(item));
                }
                assertThat(packer.parcels()).doesNotHaveDuplicates();
            }
        }
    }

    /** The first order comes from a helper in the setup of the class. */
    static class SetUpOfClassTestCase extends OfPacker {
        @BeforeAll
        static void orderEarly(RedisCluster redis) {
            order(redis, "item-1");
        }

        @ExploreTest
        void test(RedisCluster redis) {
            try (Packer packer = new Packer(redis.addresses(), design)) {
                order(redis, "item-2");

                redis.await()
                        .atMost(LIMIT)
                        .until("both parcels have come", () -> packer.parcels().size() == 2);
            }
        }
    }

    static class FutureTestCase extends OfPacker {
        @ExploreTest
        void test(RedisCluster redis) {
            try (Packer packer = new Packer(redis.addresses(), design)) {
                assertThat(packer.wish("item-1").join()).isTrue();

                with(redis, client -> assertThat(client.smembers("wishes")).containsOnly("item-1"));
            }
        }
    }

    static class AsyncHttpTestCase extends OfPacker {
        @ExploreTest
        void test(RedisCluster redis) throws IOException {
            try (Packer packer = new Packer(redis.addresses(), design);
                    WishDesk desk = new WishDesk(packer);
                    HttpClient http = HttpClient.newHttpClient()) {
                HttpRequest wish = HttpRequest.newBuilder(desk.address("item-1"))
                        .POST(HttpRequest.BodyPublishers.noBody())
                        .build();

                assertThat(http.sendAsync(wish, HttpResponse.BodyHandlers.discarding())
                                .join()
                                .statusCode())
                        .isEqualTo(201);
                with(redis, client -> assertThat(client.smembers("wishes")).containsOnly("item-1"));
            }
        }
    }
}
