package io.embeddedcluster.examples.world;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.ServiceLink;
import io.embeddedcluster.world.World;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A link in front of a stub, which numbers its answers. */
@EmbeddedRedis(cluster = false, replicasPerMaster = 0)
@Timeout(60)
class HttpLinkTest {

    private static final String KEY = "Idempotency-Key";

    private final HttpClient http = HttpClient.newHttpClient();
    private final List<String> served = new CopyOnWriteArrayList<>();
    private final AtomicInteger status = new AtomicInteger(200);
    private HttpServer stub;
    private World world;
    private ServiceLink link;

    @BeforeEach
    void startStub(World world) throws IOException {
        this.world = world;
        stub = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        stub.createContext("/", this::answer);
        stub.start();
        link = world.httpLink("payments", "127.0.0.1:" + stub.getAddress().getPort());
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = exchange.getRequestBody().readAllBytes();
            served.add(exchange.getRequestMethod() + " " + exchange.getRequestURI()
                    + (exchange.getRequestHeaders().containsKey("Upgrade") ? " with an upgrade" : ""));
            exchange.sendResponseHeaders(status.get(), 0);
            exchange.getResponseBody().write(("answer " + served.size() + " ").getBytes(ISO_8859_1));
            exchange.getResponseBody().write(body);
        }
    }

    @AfterEach
    void stopStub() {
        stub.stop(0);
    }

    private HttpRequest.Builder request(String method, String path, String body) {
        return HttpRequest.newBuilder(URI.create("http://" + link.address() + path))
                .method(method, BodyPublishers.ofString(body));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return http.send(request.build(), BodyHandlers.ofString());
    }

    /** The client repeats some requests by itself. */
    private String sendUntilAnswered(HttpRequest.Builder request) throws IOException, InterruptedException {
        try {
            return send(request).body();
        } catch (IOException lost) {
            return send(request).body();
        }
    }

    @ParameterizedTest
    @CsvSource({"lose-answer, GET", "lose-answer, PUT", "close-after, PUT"})
    void theRepeatOfAnIdempotentMethodGetsTheLostAnswer(String name, String method) throws Exception {
        Fault fault = world.faults().at(method + " /v1/orders/#/items").inject(name);

        assertThat(sendUntilAnswered(request(method, "/v1/orders/o2/items?all=1", "")))
                .isEqualTo("answer 1 ");

        assertThat(fault.timesFired()).isEqualTo(1);
        assertThat(served).containsExactly(method + " /v1/orders/o2/items?all=1");
    }

    @Test
    void aRepeatWithTheSameKeyGetsTheStoredAnswer() throws Exception {
        world.faults().at("POST /payments").inject("lose-answer");

        assertThat(sendUntilAnswered(request("POST", "/payments", "o1").header(KEY, "a")))
                .isEqualTo("answer 1 o1");
        assertThat(send(request("POST", "/payments", "o2").header(KEY, "b")).body())
                .isEqualTo("answer 2 o2");
        assertThat(send(request("POST", "/payments", "o1").header(KEY, "a")).body())
                .isEqualTo("answer 1 o1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lose-answer", "close-after"})
    void aRepeatedDeleteFindsNothing(String fault) throws Exception {
        world.faults().at("DELETE /orders/#").inject(fault);
        assertThatIOException().isThrownBy(() -> send(request("DELETE", "/orders/o2", "")));

        assertThat(send(request("DELETE", "/orders/o2", "")).statusCode()).isEqualTo(404);
        assertThat(served).containsExactly("DELETE /orders/o2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Authorization", "Cookie", "X-Tenant"})
    void twoUsersGetTheirOwnAnswers(String header) throws Exception {
        world.faults().at("PUT /me").inject("lose-answer");
        assertThatIOException().isThrownBy(() -> send(request("PUT", "/me", "").header(header, "ann")));

        assertThat(send(request("PUT", "/me", "").header(header, "bob")).body()).isEqualTo("answer 2 ");
        assertThat(send(request("PUT", "/me", "").header(header, "ann")).body()).isEqualTo("answer 1 ");
        for (String user : List.of("ann", "bob")) {
            assertThat(send(request("DELETE", "/session", "").header(header, user))
                            .statusCode())
                    .isEqualTo(200);
        }
        assertThat(served).hasSize(4);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "traceparent | 00-aa-%d-01",
                "X-Request-Id | %d",
                "X-Retry-Count | %d",
                "Authorization | AWS4-HMAC-SHA256 Credential=ann, Signature=%d"
            })
    void aHeaderOfOneAttemptMakesNoNewRequest(String header, String value) throws Exception {
        for (int attempt = 1; attempt <= 2; attempt++) {
            assertThat(send(request("PUT", "/lamp", "on").header(header, value.replace("%d", "a" + attempt)))
                            .body())
                    .isEqualTo("answer 1 on");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"amount\": 5, \"idempotency_key\": \"KEY\"}",
                "{\"idempotencyKey\":\"KEY\"}",
                "{\"clientToken\":\"KEY\"}",
                "{\"requestId\":\"KEYe4567e8-9b12-43a4-a564-266141740000\"}",
                "amount=5&IdempotencyToken=KEY",
                "<pay><idempotenceKey>KEY</idempotenceKey></pay>"
            })
    void aKeyCanLieInTheBody(String form) throws Exception {
        world.faults().at("POST /payments").inject("lose-answer");

        assertThat(sendUntilAnswered(request("POST", "/payments", form.replace("KEY", "a"))))
                .startsWith("answer 1 ");
        assertThat(send(request("POST", "/payments", form.replace("KEY", "b"))).body())
                .startsWith("answer 2 ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"idempotencyKey\": null}",
                "{\"idempotencyKey\": \"\"}",
                "{\"idempotent\": true}",
                "{\"requestId\": 7}"
            })
    void anEmptyFieldOrAnIdOfTheBusinessIsNoKey(String body) throws Exception {
        send(request("POST", "/payments", body));

        assertThat(send(request("POST", "/payments", body)).body()).startsWith("answer 2 ");
    }

    @Test
    void aRequestIdWithAnotherBodyReachesTheStub() throws Exception {
        String id = "requestId=" + UUID.randomUUID();
        send(request("POST", "/payments", id + "&step=1"));

        assertThat(send(request("POST", "/payments", id + "&step=2")).body()).startsWith("answer 2 ");
    }

    @Test
    void aKeyWithAnotherBodyIsRefusedUnlessItIsAnotherUsersKey() throws Exception {
        send(request("POST", "/payments", "o1").header(KEY, "a"));

        assertThat(send(request("POST", "/payments", "o2").header(KEY, "a")).statusCode())
                .isEqualTo(422);
        assertThat(send(request("POST", "/payments", "o3").headers(KEY, "a", "Authorization", "bob"))
                        .body())
                .isEqualTo("answer 2 o3");
        assertThat(send(request("POST", "/payments", "o1").headers(KEY, "a", "Authorization", "renewed"))
                        .body())
                .isEqualTo("answer 1 o1");
    }

    @Test
    void aNewBoundaryMakesNoNewBody() throws Exception {
        for (String boundary : List.of("first", "second")) {
            HttpRequest.Builder upload = request(
                            "POST", "/files", "--" + boundary + "\r\n\r\ncoat\r\n--" + boundary + "--")
                    .headers(KEY, "a", "Content-Type", "multipart/form-data; boundary=" + boundary);

            assertThat(send(upload).body()).startsWith("answer 1 --first");
        }
    }

    @Test
    void aRepeatedPostWithoutAKeyIsInTheStateTwice() throws Exception {
        world.faults().at("POST /payments").inject("lose-answer");

        assertThat(sendUntilAnswered(request("POST", "/payments", "o2"))).isEqualTo("answer 2 o2");

        assertThat(JoinedWorld.of(world).timeline().storedValues())
                .contains(Map.of("endpoint POST /payments", List.of("o2", "o2")));
    }

    @Test
    void aPollAndTheRepeatOfAFailedOrReplacedWriteReachTheStub() throws Exception {
        send(request("GET", "/jobs/1", ""));
        send(request("GET", "/jobs/1", ""));
        for (String state : List.of("on", "off", "on")) {
            send(request("PUT", "/lamp", state));
        }
        status.set(500);
        send(request("POST", "/payments", "o1").header(KEY, "a"));
        send(request("POST", "/payments", "o1").header(KEY, "a"));

        assertThat(served).hasSize(7);
    }

    @ParameterizedTest
    @ValueSource(ints = {503, 429})
    void theLinkRefusesByItself(int code) throws Exception {
        world.faults().at("POST /payments").inject("answer-" + code);

        assertThat(send(request("POST", "/payments", "o1")).statusCode()).isEqualTo(code);

        assertThat(served).isEmpty();
        assertThat(send(request("POST", "/payments", "o1")).body()).isEqualTo("answer 1 o1");
    }

    @Test
    void onlyATimeoutEndsTheWaitForNoAnswer() throws Exception {
        Fault fault = world.faults().at("POST /payments").inject("no-answer");

        var waiting = http.sendAsync(request("POST", "/payments", "o1").build(), BodyHandlers.ofString());
        world.await().until("the fault has come", () -> fault.timesFired() == 1);
        fault.close();

        assertThat(send(request("POST", "/payments", "o2")).body()).isEqualTo("answer 1 o2");
        assertThat(waiting).isNotDone();
    }

    @Test
    void aClientThatGivesUpALateAnswerGetsItWithItsRepeat() throws Exception {
        Fault fault = world.faults().at("GET /stock").inject("very-late-answer");
        String head = "GET /stock HTTP/1.1\r\nHost: " + link.address() + "\r\nUser-Agent: shop\r\n\r\n";
        HttpRequest.Builder repeat = request("GET", "/stock", "").header("User-Agent", "shop");
        try (Socket first = connect()) {
            first.getOutputStream().write(head.getBytes(ISO_8859_1));
            world.await().until("the link holds the answer", () -> fault.timesFired() == 1);
            first.shutdownOutput();
            assertThat(first.getInputStream().read()).isEqualTo(-1);
        }

        assertThat(send(repeat).body()).isEqualTo("answer 1 ");
        assertThat(send(repeat).body()).isEqualTo("answer 2 ");
    }

    @Test
    void lostAnswerCountsOnlyTheCallsThatReachTheStub() throws Exception {
        world.faults().at("POST /payments").onCall(1).inject("answer-503");
        world.faults().at("POST /payments").onCall(2).inject("answer-503");
        world.faults().at("POST /payments").onCall(1).inject("lose-answer");

        assertThat(send(request("POST", "/payments", "o1")).statusCode()).isEqualTo(503);
        assertThat(send(request("POST", "/payments", "o2")).statusCode()).isEqualTo(503);
        assertThatThrownBy(() -> send(request("POST", "/payments", "o3"))).isInstanceOf(IOException.class);
        assertThat(send(request("POST", "/payments", "o4")).statusCode()).isEqualTo(200);
    }

    @Test
    void theRoutesOfTheAdminAreNoMoments() throws Exception {
        world.faults().at("POST").inject("answer-503");

        assertThat(send(request("POST", "/__admin/mappings", "{}")).statusCode())
                .isEqualTo(200);
        assertThat(send(request("POST", "/payments", "o1")).statusCode()).isEqualTo(503);
    }

    /** A body of more than 16 MiB passes as bytes. */
    @ParameterizedTest
    @ValueSource(ints = {1, 1 << 20, 17 << 20})
    void aBodyPassesAfterTheStatus100(int sizeBytes) throws Exception {
        String body = "x".repeat(sizeBytes);

        String answer = send(request("POST", "/files", body)
                        .version(HttpClient.Version.HTTP_1_1)
                        .expectContinue(true))
                .body();

        assertThat(answer.equals("answer 1 " + body)).isTrue();
    }

    @Test
    void chunksAndPipelinedRequestsPassByteByByte() throws IOException {
        String requests =
                "POST /a HTTP/1.1|Host: a|Transfer-Encoding: chunked||2|hi|0||GET /b HTTP/1.0||".replace("|", "\r\n");
        try (Socket client = connect()) {
            client.setTcpNoDelay(true);
            for (byte next : requests.getBytes(ISO_8859_1)) {
                client.getOutputStream().write(next);
            }

            assertThat(new String(client.getInputStream().readAllBytes(), ISO_8859_1))
                    .containsSubsequence("answer 1 hi", "\r\n0\r\n\r\n", "HTTP/1.1 200")
                    .endsWith("answer 2 ");
        }
    }

    /** The stub sends its bytes without an end, so the link must not wait for one. */
    @ParameterizedTest
    @CsvSource({
        "'\u0016\u0003\u0001hello', '\u0016\u0003\u0003hello'",
        "'PRI * HTTP/2.0||SM||', 'settings'",
        "'GET /chat HTTP/1.1|Upgrade: websocket||', 'HTTP/1.1 101 Switching||frame'",
        "'GET /events HTTP/1.1||', 'HTTP/1.1 200 OK|Transfer-Encoding: chunked||5|event|'",
        "'HEAD /file HTTP/1.1||', 'HTTP/1.1 200 OK|Content-Length: 7||'",
        "'GET /garbage HTTP/1.1||', 'no status line|'"
    })
    void otherTrafficPassesUntouched(String ofClient, String ofStub) throws IOException {
        byte[] request = ofClient.replace("|", "\r\n").getBytes(ISO_8859_1);
        byte[] answer = ofStub.replace("|", "\r\n").getBytes(ISO_8859_1);
        try (ServerSocket raw = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            link = world.httpLink("raw", "127.0.0.1:" + raw.getLocalPort());
            try (Socket client = connect();
                    Socket server = raw.accept()) {
                client.getOutputStream().write(request);
                assertThat(server.getInputStream().readNBytes(request.length)).isEqualTo(request);
                server.getOutputStream().write(answer);
                assertThat(client.getInputStream().readNBytes(answer.length)).isEqualTo(answer);
            }
        }
    }

    private Socket connect() throws IOException {
        URI address = URI.create("http://" + link.address());
        return new Socket(address.getHost(), address.getPort());
    }
}
