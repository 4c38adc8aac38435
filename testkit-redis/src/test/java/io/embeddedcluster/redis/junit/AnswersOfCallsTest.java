package io.embeddedcluster.redis.junit;

import static io.embeddedcluster.redis.junit.Explorations.ONLY_WARN;
import static io.embeddedcluster.redis.junit.Explorations.run;
import static io.embeddedcluster.redis.junit.Explorations.summary;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.embeddedcluster.internal.explore.setting.ExplorationSpec;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.world.junit.ExploreTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** The answer of a call must agree with its work. */
@Timeout(300)
@Tag("explores")
@Tag("slow")
class AnswersOfCallsTest {

    private static final String ONLY_LOSSES =
            "embeddedcluster.explore.except=loading,close,late,outage,restart,stall,then,SISMEMBER,SMEMBERS,HKEYS";

    /** The reaction of the application to an error of its client. */
    enum Reaction {
        THROW,
        THROW_LATE,
        RETURN_FALSE,
        RETURN_TRUE
    }

    record Cart(HostAndPort server, Reaction reaction) {
        boolean add(String item) {
            try (Jedis client = new Jedis(server)) {
                client.sadd("cart", item);
                return true;
            } catch (JedisException failed) {
                return switch (reaction) {
                    case THROW -> throw failed;
                    case THROW_LATE -> {
                        LockSupport.parkNanos(Duration.ofSeconds(3).toNanos());
                        throw new IllegalStateException("no cart");
                    }
                    case RETURN_FALSE -> false;
                    case RETURN_TRUE -> true;
                };
            }
        }

        void addAll(List<String> items) {
            items.forEach(this::add);
        }

        void countAll(List<String> items) {
            try (Jedis client = new Jedis(server)) {
                items.forEach(item -> client.hincrBy("counts", item, 1));
            }
        }

        /** A shop asks a flat rate if it cannot read the price. */
        long order(String item) {
            String price;
            try (Jedis client = new Jedis(server)) {
                price = client.hget("prices", item);
            } catch (JedisException failed) {
                price = "5";
            }
            try (Jedis client = new Jedis(server)) {
                client.sadd("cart", item + " for " + price);
            }
            return Long.parseLong(price);
        }

        String price(String item) {
            try (Jedis client = new Jedis(server)) {
                return client.hget("prices", item);
            } catch (JedisException failed) {
                try (Jedis client = new Jedis(server)) {
                    if (client.info("commandstats").contains("cmdstat_hget:")) {
                        throw failed;
                    }
                    return client.hget("prices", item);
                }
            }
        }

        String title(String item) {
            try (Jedis client = new Jedis(server)) {
                if (client.get("title:" + item) == null) {
                    client.set("title:" + item, "a fine " + item);
                }
            } catch (JedisException withoutCache) {
                // The next call fills the cache.
            }
            return "a fine " + item;
        }

        HttpServer serve() throws IOException {
            HttpServer web = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            web.createContext("/cart", exchange -> {
                try (exchange) {
                    int status;
                    try {
                        addAll(List.of(exchange.getRequestURI().getQuery().split(",")));
                        status = 201;
                    } catch (JedisException failed) {
                        status = 503;
                    }
                    exchange.sendResponseHeaders(status, -1);
                }
            });
            web.start();
            return web;
        }
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    abstract static class OfCart {
        Reaction reaction = Reaction.THROW;

        @RegisterExtension
        final BeforeEachCallback reader = context -> reaction =
                context.getConfigurationParameter("reaction", Reaction::valueOf).orElse(reaction);

        final Cart cart(RedisCluster redis) {
            return new Cart(HostAndPort.from(redis.addresses()), reaction);
        }

        final Jedis connect(RedisCluster redis) {
            return new Jedis(HostAndPort.from(redis.addresses()));
        }

        final void assertCart(RedisCluster redis, String... items) {
            try (Jedis reader = connect(redis)) {
                assertThat(reader.smembers("cart")).containsOnly(items);
            }
        }
    }

    private static String explore(Class<?> testCase, Reaction reaction) {
        return summary(run(testCase, ONLY_WARN, ONLY_LOSSES, "reaction=" + reaction));
    }

    static class AddTestCase extends OfCart {
        @ExploreTest
        void test(RedisCluster redis) {
            assertThat(cart(redis).add("coat")).isTrue();
            assertCart(redis, "coat");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"THROW", "THROW_LATE"})
    void errorPassesWhetherTheWorkIsDoneOrNot(Reaction reaction) {
        assertThat(explore(AddTestCase.class, reaction))
                .contains(
                        "#test: no bug.", "2 passed, 0 with a bug, 0 not judged", "  passed with a reported failure: ")
                .doesNotContain("Note");
    }

    @Test
    void refusalPassesOnlyIfTheWorkIsUndone() {
        assertThat(explore(AddTestCase.class, Reaction.RETURN_FALSE))
                .contains(
                        "  passed with a reported failure: lose-request [1]",
                        "  bug: lose-answer [1]",
                        "WRONG  Cart.add has returned false, but has done its work: key cart has \"coat\".",
                        "#a-call-gives-a-wrong-answer");
    }

    @Test
    @Tag("comparison")
    void swallowedErrorFailsTheBuildInRealTime() {
        assertThat(Explorations.failures(run(AddTestCase.class, ONLY_LOSSES, "reaction=" + Reaction.RETURN_TRUE)))
                .singleElement()
                .asString()
                .contains(
                        "LOST  Cart.add has returned as usual, but key cart lacks \"coat\".",
                        "#a-call-gives-a-wrong-answer");
    }

    static class LoopTestCase extends OfCart {
        @ExploreTest
        void test(RedisCluster redis) {
            String[] items =
                    IntStream.range(0, 12).mapToObj(number -> "item-" + number).toArray(String[]::new);
            Stream.of(items).forEach(cart(redis)::add);
            assertCart(redis, items);
        }
    }

    @Test
    @Tag("comparison")
    void eachRoundOfALongLoopIsJudged() {
        assertThat(explore(LoopTestCase.class, Reaction.THROW))
                .contains("6 passed, 0 with a bug, 0 not judged")
                .doesNotContain("lost");
    }

    static class IdempotentBatchTestCase extends OfCart {
        @ExploreTest
        void test(RedisCluster redis) {
            cart(redis).addAll(List.of("coat", "hat"));
            assertCart(redis, "coat", "hat");
        }
    }

    static class CountingBatchTestCase extends OfCart {
        @ExploreTest
        void test(RedisCluster redis) {
            cart(redis).countAll(List.of("coat", "hat"));
            try (Jedis reader = connect(redis)) {
                assertThat(reader.hkeys("counts")).contains("coat", "hat");
            }
        }
    }

    @Test
    void batchMayStopHalfwayOnlyIfARepeatCompletesIt() {
        assertThat(explore(IdempotentBatchTestCase.class, Reaction.THROW))
                .contains("4 passed, 0 with a bug, 0 not judged");
        assertThat(explore(CountingBatchTestCase.class, Reaction.THROW))
                .contains("HALF DONE  Cart.countAll has failed. Key counts has ");
    }

    @Test
    @Tag("comparison")
    void secondFaultOfAPairSparesTheRepeat() {
        assertThat(summary(
                        run(IdempotentBatchTestCase.class, ONLY_WARN, ExplorationSpec.CASES + "=close-after then .*")))
                .contains(" 0 with a bug", "passed with a reported failure: close-after then lose-answer");
    }

    static class FallbackTestCase extends OfCart {
        @ExploreTest(except = {"SADD", "HSET"})
        void test(RedisCluster redis) {
            try (Jedis owner = connect(redis)) {
                owner.hset("prices", "coat", "7");
            }
            assertThat(cart(redis).order("coat")).isEqualTo(7);
            assertCart(redis, "coat for 7");
        }
    }

    @Test
    void fallbackAfterAFailedReadIsANote() {
        assertThat(explore(FallbackTestCase.class, Reaction.THROW))
                .contains(
                        "#test: no bug.",
                        "  passed with a fallback: ",
                        "has gone on without HGET of key prices: key cart has \"coat for 5\", and \"coat for 7\" without faults");
    }

    /** The application repeats a read only if the server has not got it, as some drivers do. */
    static class FragileReadTestCase extends OfCart {
        @ExploreTest(except = "HSET")
        void test(RedisCluster redis) {
            try (Jedis owner = connect(redis)) {
                owner.hset("prices", "coat", "7");
            }
            assertThat(cart(redis).price("coat")).isEqualTo("7");
        }
    }

    @Test
    @Tag("comparison")
    void readThatFailsOnlyAfterALostAnswerIsNoDoubledWork() {
        assertThat(explore(FragileReadTestCase.class, Reaction.THROW))
                .contains(
                        " 0 with a bug", "passed: lose-request [1]", "passed with a reported failure: lose-answer [1]");
    }

    static class CacheTestCase extends OfCart {
        @ExploreTest(except = "EXISTS")
        void test(RedisCluster redis) {
            assertThat(cart(redis).title("coat")).isEqualTo("a fine coat");
            try (Jedis reader = connect(redis)) {
                assertThat(reader.exists("title:coat")).isTrue();
            }
        }
    }

    @Test
    @Tag("comparison")
    void cacheThatDropsItsWriteIsNotBlamed() {
        assertThat(explore(CacheTestCase.class, Reaction.THROW)).contains(" 0 with a bug", "key title:coat lacks");
    }

    static class WebTestCase extends OfCart {
        @ExploreTest
        void test(RedisCluster redis) throws IOException, InterruptedException {
            HttpServer web = cart(redis).serve();
            try (HttpClient http = HttpClient.newHttpClient()) {
                HttpRequest post = HttpRequest.newBuilder(URI.create(
                                "http://127.0.0.1:" + web.getAddress().getPort() + "/cart?coat,hat"))
                        .POST(HttpRequest.BodyPublishers.noBody())
                        .build();
                assertThat(http.send(post, HttpResponse.BodyHandlers.discarding())
                                .statusCode())
                        .isEqualTo(201);
                assertCart(redis, "coat", "hat");
            } finally {
                web.stop(0);
            }
        }
    }

    @Test
    @Tag("comparison")
    void statusIsTheAnswerOfACallOverHttp() {
        assertThat(explore(WebTestCase.class, Reaction.THROW)).contains("4 passed, 0 with a bug, 0 not judged");
        assertThat(explore(WebTestCase.class, Reaction.RETURN_TRUE))
                .contains("LOST  POST /cart has returned as usual, but key cart lacks ");
    }
}
