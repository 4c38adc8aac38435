package io.embeddedcluster.internal.toxiproxy;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.embeddedcluster.internal.host.RandomStreams;
import io.embeddedcluster.internal.host.live.HttpEndpoint.Request;
import io.embeddedcluster.internal.host.live.HttpEndpoint.Response;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The effect of requests to Toxiproxy's HTTP interface on an open connection. */
@Timeout(20)
class ProxiedConnectionTest {

    private static final int WAIT_MILLIS = 10_000;

    private final RandomStreams randoms = new RandomStreams(1);
    private final ToxiproxyApi api = new ToxiproxyApi(() -> new RelayRoute(randoms, Throwable::printStackTrace));
    private ServerSocket upstream;
    private Socket client;
    private Socket server;

    @BeforeEach
    void connect() throws IOException {
        upstream = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        upstream.setSoTimeout(WAIT_MILLIS);
        String made = ask(
                "POST",
                "/proxies",
                "{\"name\": \"echo\", \"upstream\": \"localhost:" + upstream.getLocalPort() + "\"}");
        client = new Socket(InetAddress.getLoopbackAddress(), port(made));
        server = upstream.accept();
        client.setSoTimeout(WAIT_MILLIS);
        server.setSoTimeout(WAIT_MILLIS);
        assertPasses();
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        server.close();
        upstream.close();
        api.close();
    }

    private String ask(String method, String path, String body) {
        Response response = api.answer(new Request(method, URI.create(path), Map.of(), body));
        assertThat(response.status()).as(response.toString()).isBetween(200, 204);
        return response.json().orElse("");
    }

    private static int port(String proxy) {
        String listen =
                JsonParser.parseString(proxy).getAsJsonObject().get("listen").getAsString();
        return Integer.parseInt(listen.substring(listen.lastIndexOf(':') + 1));
    }

    private void assertPasses() throws IOException {
        client.getOutputStream().write(7);
        assertThat(server.getInputStream().read()).isEqualTo(7);
        server.getOutputStream().write(8);
        assertThat(client.getInputStream().read()).isEqualTo(8);
    }

    private void assertEnds() throws IOException {
        assertThat(client.getInputStream().read()).isEqualTo(-1);
        assertThat(server.getInputStream().read()).isEqualTo(-1);
    }

    @Test
    void itSurvivesAnUpdateWithoutChanges() throws Exception {
        String byName = "\"listen\": \"localhost:" + client.getPort() + "\"";

        ask("PATCH", "/proxies/echo", "{" + byName + "}");
        assertPasses();
        ask(
                "POST",
                "/populate",
                "[{\"name\": \"echo\", \"upstream\": \"localhost:" + upstream.getLocalPort() + "\", " + byName + "}]");
        assertPasses();
    }

    @Test
    void itOutlivesToxics() throws Exception {
        ask("POST", "/proxies/echo/toxics", "{\"type\": \"latency\", \"attributes\": {\"latency\": 1}}");
        ask("POST", "/proxies/echo/toxics", "{\"type\": \"noop\", \"stream\": \"upstream\"}");
        assertPasses();
        ask("POST", "/reset", "");
        assertPasses();
        ask("POST", "/reset", "");
        assertPasses();
    }

    /** The request fails if the event loop does not answer. */
    @Test
    void aToxicCanBeTakenAwayThoughAnotherLetsNothingPass() throws Exception {
        String slow = "{\"type\": \"latency\", \"stream\": \"upstream\", \"attributes\": {\"latency\": 10}}";
        ask("POST", "/proxies/echo/toxics", slow);
        ask("POST", "/proxies/echo/toxics", "{\"type\": \"timeout\", \"stream\": \"upstream\"}");
        client.getOutputStream().write(7);
        ask("DELETE", "/proxies/echo/toxics/latency_upstream", "");
        server.getOutputStream().write(8);
        assertThat(client.getInputStream().read()).isEqualTo(8);
    }

    @Test
    void aToxicHasNoEffectUntilItsToxicityIsMoreThanNothing() throws Exception {
        ask("POST", "/proxies/echo/toxics", "{\"type\": \"timeout\", \"name\": \"hole\", \"toxicity\": 0}");
        assertPasses();
        ask("PATCH", "/proxies/echo/toxics/hole", "{\"toxicity\": 1, \"attributes\": {\"timeout\": 50}}");
        server.getOutputStream().write(8);
        assertEnds();
    }

    @Test
    void itStaysOpenWhenTheToxicityOfATimeoutBecomesNothing() throws Exception {
        ask("POST", "/proxies/echo/toxics", "{\"type\": \"timeout\", \"name\": \"hole\"}");
        ask("PATCH", "/proxies/echo/toxics/hole", "{\"toxicity\": 0}");
        assertPasses();
        ask("DELETE", "/proxies/echo/toxics/hole", "");
        assertEnds();
    }

    /** Each toxic would hold the data for longer than this test may take. */
    @Test
    void itsEndPassesToxicsThatHoldBytes() throws Exception {
        for (String toxic : List.of(
                "{\"type\": \"latency\", \"attributes\": {\"latency\": 60000}}",
                "{\"type\": \"bandwidth\", \"attributes\": {\"rate\": 0}}",
                "{\"type\": \"slicer\", \"attributes\": {\"average_size\": 1, \"delay\": 60000000}}",
                "{\"type\": \"timeout\"}")) {
            ask("POST", "/proxies/echo/toxics", toxic);
        }
        server.close();
        assertThat(client.getInputStream().read()).isEqualTo(-1);
    }

    @Test
    void itEndsWithItsProxy() throws Exception {
        ask("PATCH", "/proxies/echo", "{\"upstream\": \"localhost:1\"}");
        assertEnds();
    }
}
