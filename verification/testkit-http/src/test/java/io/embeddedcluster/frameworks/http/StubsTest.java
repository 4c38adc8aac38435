package io.embeddedcluster.frameworks.http;

import static com.github.tomakehurst.wiremock.client.WireMock.any;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.ok;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.core.WireMockConfiguration.options;
import static io.embeddedcluster.frameworks.http.Explorations.explore;
import static io.embeddedcluster.frameworks.http.Explorations.summaryOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockserver.model.HttpRequest.request;
import static org.mockserver.model.HttpResponse.response;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.sun.net.httpserver.HttpServer;
import io.embeddedcluster.internal.explore.judge.Judgment;
import io.embeddedcluster.internal.explore.summary.Summary;
import io.embeddedcluster.internal.host.live.HostPort;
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
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import okhttp3.mockwebserver.MockResponse;
import okhttp3.mockwebserver.MockWebServer;
import org.apache.hc.client5.http.async.methods.SimpleRequestBuilder;
import org.apache.hc.client5.http.impl.async.CloseableHttpAsyncClient;
import org.apache.hc.client5.http.impl.async.HttpAsyncClients;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockserver.integration.ClientAndServer;
import shop.Shop;

/** Each stub counts its requests, and the shop calls it with each client. */
@Tag("comparison")
@Tag("explores")
class StubsTest {

    private static final List<String> CLIENTS = List.of("apache", "jdk", "okhttp", "reactor", "url");
    private static final List<String> ORDERS = List.of("order-1", "order-2");
    private static final int REQUEST_COUNT = CLIENTS.size() * ORDERS.size();

    @ParameterizedTest
    @ValueSource(
            classes = {JdkTestCase.class, WireMockTestCase.class, MockWebServerTestCase.class, MockServerTestCase.class
            })
    void aCorrectRetryPassesWithEachClient(Class<?> test) throws IOException {
        assertThat(explore(test, "(lose-answer|answer-503) at the middle .*", Map.of()))
                .isEmpty();

        assertThat(summaryOf(test).rows())
                .allMatch(row -> row.result() == Judgment.PASSED)
                .extracting(Summary.Row::name)
                .containsExactlyInAnyOrderElementsOf(CLIENTS.stream()
                        .flatMap(client -> List.of("lose-answer", "answer-503").stream()
                                .map(fault -> fault + " at the middle POST /" + client + "/#"))
                        .toList());
        assertThat(summaryOf(test).text()).doesNotContain("get no faults");
    }

    @Test
    void aCorrectRetryPassesEachKindOfFault() throws IOException {
        assertThat(explore(StaticStubTestCase.class, "\\S+ at the middle POST /jdk/#|no-answer at .*", Map.of()))
                .isEmpty();

        assertThat(summaryOf(StaticStubTestCase.class).rows())
                .noneMatch(row -> row.result().showsBug())
                .filteredOn(row -> row.result() == Judgment.PASSED)
                .extracting(row -> row.name().split(" ", 2)[0])
                .contains("lose-request", "close-after", "late-answer", "answer-429", "no-answer", "outage");
    }

    @Test
    void aRepeatThatTheTestExpectsReachesTheStub() throws IOException {
        assertThat(explore(RepeatedOrdersTestCase.class, "lose-answer at the first POST /jdk/#", Map.of()))
                .isEmpty();

        assertThat(summaryOf(RepeatedOrdersTestCase.class).rows())
                .extracting(Summary.Row::result)
                .containsExactly(Judgment.PASSED);
    }

    /** The last run has real time, in which Reactor Netty would take its native transport. */
    @Test
    void aNewKeyForEachAttemptIsAFind() {
        assertThat(explore(NewKeysTestCase.class, "lose-answer at the middle POST /reactor/#", Map.of()))
                .singleElement()
                .asString()
                .contains("DOUBLED  Endpoint POST /reactor/# has \"/reactor/order-1 12 EUR\" twice")
                .contains("world.faults().at(\"POST /reactor/#\").onCall(1).inject(\"lose-answer\");")
                .contains("world.httpLink(\"stub-1\", ");
    }

    @Test
    void theTestsOwnAsynchronousCallsAreNoMoments() throws IOException {
        assertThat(explore(OwnCallsTestCase.class, "lose-request at the middle (GET .*|POST /jdk/#)", Map.of()))
                .isEmpty();
        assertThat(summaryOf(OwnCallsTestCase.class).rows())
                .extracting(Summary.Row::name)
                .containsExactly("lose-request at the middle POST /jdk/#");
    }

    @Test
    void theSummaryNamesOtherTraffic() throws IOException {
        explore(OtherTrafficTestCase.class, "answer-503 at the middle POST /jdk/#", Map.of());

        assertThat(summaryOf(OtherTrafficTestCase.class).text())
                .contains("to a server of the test get no faults, because only the usual HTTP clients get a link");
    }

    @Test
    void theSummarySaysThatOnlyAWorkerHasLinks() throws IOException {
        explore(WithoutWorkersTestCase.class, "lose-request .*", Map.of("embeddedcluster.explore.workers", "0"));

        assertThat(summaryOf(WithoutWorkersTestCase.class).text())
                .contains("only a worker puts a link in front of a stub");
    }

    /** The test calls the shop on other threads than its own, so only the owner of the server shows that this server is no stub. */
    private static void placeOrders(int portOfProvider, boolean keepsKey) throws IOException {
        try (Shop shop = new Shop(portOfProvider, keepsKey)) {
            ORDERS.forEach(order -> reactor.netty.http.client.HttpClient.newConnection()
                    .post()
                    .uri("http://localhost:" + shop.port() + "/" + order)
                    .response()
                    .block());
        }
    }

    @EmbeddedRedis(cluster = false, replicasPerMaster = 0, config = "appendonly=yes")
    abstract static class WithJdkStub {

        final AtomicInteger count = new AtomicInteger();
        HttpServer stub;

        /** The test leaves each stub open. */
        @BeforeEach
        void startStub() throws IOException {
            stub = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            stub.createContext("/", exchange -> {
                count.addAndGet(exchange.getRequestMethod().equals("POST") ? 1 : 0);
                exchange.sendResponseHeaders(200, 0);
                exchange.close();
            });
            stub.start();
        }

        void eachOrderIsChargedOnce(boolean keepsKey) throws IOException {
            int port = stub.getAddress().getPort();
            HttpRequest own = HttpRequest.newBuilder(URI.create("http://localhost:" + port + "/health"))
                    .build();
            HttpClient.newHttpClient()
                    .sendAsync(own, HttpResponse.BodyHandlers.discarding())
                    .join();

            placeOrders(port, keepsKey);

            assertThat(count).hasValue(REQUEST_COUNT);
        }
    }

    static class JdkTestCase extends WithJdkStub {

        @ExploreTest
        void test() throws IOException {
            eachOrderIsChargedOnce(true);
        }
    }

    static class OwnCallsTestCase extends WithJdkStub {
        @ExploreTest
        void test() throws Exception {
            String url = "http://localhost:" + stub.getAddress().getPort();
            reactor.netty.http.client.HttpClient.newConnection()
                    .get()
                    .uri(url + "/ready")
                    .response()
                    .block();
            try (CloseableHttpAsyncClient apache = HttpAsyncClients.createDefault()) {
                apache.start();
                assertThat(apache.execute(
                                        SimpleRequestBuilder.get(url + "/alive").build(), null)
                                .get()
                                .getCode())
                        .isEqualTo(200);
            }
            eachOrderIsChargedOnce(true);
        }
    }

    static class NewKeysTestCase extends WithJdkStub {

        @ExploreTest
        void test() throws IOException {
            eachOrderIsChargedOnce(false);
        }
    }

    static class RepeatedOrdersTestCase extends WithJdkStub {

        @ExploreTest
        void test() throws IOException {
            eachOrderIsChargedOnce(true);

            placeOrders(stub.getAddress().getPort(), true);

            assertThat(count).hasValue(2 * REQUEST_COUNT);
        }
    }

    static class OtherTrafficTestCase extends WithJdkStub {

        @ExploreTest
        void test() throws IOException {
            Shop.ping(stub.getAddress());
            eachOrderIsChargedOnce(true);
        }
    }

    static class WithoutWorkersTestCase extends WithJdkStub {

        @ExploreTest
        void test(World world) throws IOException {
            Shop.ping(new InetSocketAddress(
                    InetAddress.getLoopbackAddress(),
                    HostPort.portOf(world.clusters().get(0).nodes().get(0).address())));
            eachOrderIsChargedOnce(true);
        }
    }

    @EmbeddedRedis(cluster = false, replicasPerMaster = 0, config = "appendonly=yes")
    abstract static class WithStaticWireMock {

        private static final WireMockServer STUB = new WireMockServer(options().dynamicPort());

        static {
            STUB.start();
        }

        @ExploreTest
        void test() throws IOException {
            STUB.resetAll();
            STUB.stubFor(any(anyUrl()).willReturn(ok("paid")));

            placeOrders(STUB.port(), true);

            STUB.verify(REQUEST_COUNT, postRequestedFor(anyUrl()));
        }
    }

    static class WireMockTestCase extends WithStaticWireMock {}

    static class StaticStubTestCase extends WithStaticWireMock {}

    @EmbeddedRedis(cluster = false, replicasPerMaster = 0, config = "appendonly=yes")
    static class MockWebServerTestCase {

        @ExploreTest
        void test() throws IOException {
            try (MockWebServer stub = new MockWebServer()) {
                IntStream.range(0, REQUEST_COUNT).forEach(any -> stub.enqueue(new MockResponse().setBody("paid")));

                placeOrders(stub.getPort(), true);

                assertThat(stub.getRequestCount()).isEqualTo(REQUEST_COUNT);
            }
        }
    }

    @EmbeddedRedis(cluster = false, replicasPerMaster = 0, config = "appendonly=yes")
    static class MockServerTestCase {

        private static final ClientAndServer STUB = ClientAndServer.startClientAndServer();

        @ExploreTest
        void test() throws IOException {
            STUB.reset().when(request()).respond(response("paid"));

            placeOrders(STUB.getPort(), true);

            assertThat(STUB.retrieveRecordedRequests(request())).hasSize(REQUEST_COUNT);
        }
    }
}
