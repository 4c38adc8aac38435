package io.embeddedcluster.output;

import static io.embeddedcluster.output.Outputs.NAME;
import static io.embeddedcluster.output.Outputs.SECRET;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** No output of an exploration has a secret or a command. */
@Timeout(300)
@Isolated("it reads the console, to which other tests print Spring's banner")
@Tag("explores")
@Tag("slow")
class FindOutputTest {

    private static final Map<String, String> IN_THIS_JVM = Map.of("embeddedcluster.explore.workers", "0");
    private static final String KEY = "count##[error]?token=" + SECRET;

    @Test
    void secretOfAFormIsInNoOutput() throws IOException {
        Outputs outputs = Outputs.of(FormSecretTestCase.class, IN_THIS_JVM);

        outputs.assertHaveNoSecret();
        outputs.assertHaveNoCommand();
        assertThat(List.of("failures", ".exploration.json", ".html"))
                .allSatisfy(place -> assertThat(outputs.endingWith(place))
                        .contains("DOUBLED  ", "author=anna&client_secret=[hidden]", "Authorization: [hidden]"));
        assertThat(outputs.endingWith(".output.txt")).contains("forged");
    }

    @EmbeddedRedis(cluster = false, replicasPerMaster = 0, config = "appendonly=yes")
    static class FormSecretTestCase {

        @ExploreTest(except = {"close", "late", "outage", "request", "answer-", "no-answer", "then"})
        void test(World world) throws Exception {
            List<String> forms = new CopyOnWriteArrayList<>();
            HttpServer stub = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            stub.createContext("/", exchange -> {
                forms.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                exchange.sendResponseHeaders(204, -1);
                exchange.close();
            });
            stub.start();
            try {
                String address = world.httpLink(
                                "payments", "127.0.0.1:" + stub.getAddress().getPort())
                        .address();
                FutureTask<Integer> application = new FutureTask<>(() -> pay(address));
                new Thread(application).start();
                assertThat(application.get()).isEqualTo(204);
                assertThat(forms).hasSize(1);
            } finally {
                stub.stop(0);
            }
        }

        private static int pay(String address) throws InterruptedException {
            HttpRequest request = HttpRequest.newBuilder(
                            URI.create("http://" + address + "/payments?api_key=" + SECRET))
                    .POST(HttpRequest.BodyPublishers.ofString("author=anna&client_secret=" + SECRET))
                    .build();
            for (int tries = 0; tries < 20; tries++) {
                try {
                    return HttpClient.newHttpClient()
                            .send(request, HttpResponse.BodyHandlers.discarding())
                            .statusCode();
                } catch (IOException lost) {
                    System.out.println("WARN Shop - repeats with Authorization: Basic " + SECRET + "\nfor " + NAME);
                }
            }
            return 0;
        }
    }

    @Test
    void printedCodeAndPrintedAcceptanceFitAKeyWithASecretAndACommand() throws IOException {
        Outputs outputs = Outputs.of(KeySecretTestCase.class, IN_THIS_JVM);

        outputs.assertHaveNoSecret();
        outputs.assertHaveNoCommand();
        assertThat(outputs.endingWith("failures"))
                .contains(
                        "world.faults().at(\"INCR of key count?#[error]?token=[hidden]\").onCall(1).inject(\"lose-answer\");",
                        "\n*: wrong at INCR of key count?#[error]?token=[hidden] because ");
        assertThat(Outputs.of(AgainTestCase.class, Map.of()).endingWith("failures"))
                .contains("but was: \"2\"");
    }

    @EmbeddedRedis(cluster = false, replicasPerMaster = 0, config = "appendonly=yes")
    static class KeySecretTestCase {
        @ExploreTest(except = {"GET", "close", "late", "outage", "request", "restart", "loading", "then"})
        void test(RedisCluster redis) {
            count(redis);
        }
    }

    @EmbeddedRedis(cluster = false, replicasPerMaster = 0, config = "appendonly=yes")
    static class AgainTestCase {
        @Test
        void test(World world, RedisCluster redis) {
            world.faults()
                    .at("INCR of key count?#[error]?token=[hidden]")
                    .onCall(1)
                    .inject("lose-answer");
            count(redis);
        }
    }

    private static void count(RedisCluster redis) {
        redis.await().until("the key has risen", () -> {
            try (Jedis client = new Jedis(HostAndPort.from(redis.addresses()))) {
                return client.incr(KEY) > 0;
            } catch (JedisException lost) {
                return false;
            }
        });
        try (Jedis client = new Jedis(HostAndPort.from(redis.addresses()))) {
            assertThat(client.get(KEY)).isEqualTo("1");
        }
    }
}
