package io.embeddedcluster.internal.toxiproxy;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.embeddedcluster.fault.Toxic;
import io.embeddedcluster.internal.host.RandomStreams;
import io.embeddedcluster.internal.host.live.HttpEndpoint.Request;
import io.embeddedcluster.internal.host.live.HttpEndpoint.Response;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The responses of Toxiproxy's HTTP interface: the statuses and messages are the same as those of the Toxiproxy server. */
class ToxiproxyApiTest {

    private static final String REDIS =
            "{\"name\": \"redis\", \"listen\": \"127.0.0.1:0\", \"upstream\": \"localhost:6379\"}";

    private final RandomStreams randoms = new RandomStreams(1);
    private final ToxiproxyApi api = new ToxiproxyApi(() -> new RelayRoute(randoms, Throwable::printStackTrace));

    @AfterEach
    void close() {
        api.close();
    }

    private Response ask(String method, String path, String body) {
        return api.answer(new Request(method, URI.create(path), Map.of(), body));
    }

    private JsonElement json(int status, String method, String path, String body) {
        Response response = ask(method, path, body);
        assertThat(response.status()).as(response.toString()).isEqualTo(status);
        return JsonParser.parseString(response.json().orElseThrow());
    }

    private JsonObject object(int status, String method, String path, String body) {
        return json(status, method, path, body).getAsJsonObject();
    }

    private void refuses(int status, String error, String method, String path, String body) {
        JsonObject json = object(status, method, path, body);
        assertThat(json.get("error").getAsString()).isEqualTo(error);
        assertThat(json.get("status").getAsInt()).isEqualTo(status);
    }

    private static String proxy(String name, String listen) {
        return "{\"name\": \"" + name + "\", \"listen\": \"" + listen + "\", \"upstream\": \"localhost:6379\"}";
    }

    private static String listen(JsonObject proxy) {
        return proxy.get("listen").getAsString();
    }

    private static boolean isUp(String listen) throws IOException {
        URI address = URI.create("tcp://" + listen);
        try (Socket socket = new Socket(address.getHost(), address.getPort())) {
            return socket.isConnected();
        } catch (ConnectException refused) {
            return false;
        }
    }

    private void done(String method, String path) {
        Response response = ask(method, path, "");
        assertThat(response.status()).isEqualTo(204);
        assertThat(response.json()).isEmpty();
    }

    @Test
    void proxiesAreMadeShownChangedAndDeleted() throws Exception {
        assertThat(object(200, "GET", "/proxies", "").keySet()).isEmpty();
        JsonObject made = object(201, "POST", "/proxies", REDIS);
        assertThat(made.get("enabled").getAsBoolean()).isTrue();
        assertThat(made.get("listen").getAsString()).startsWith("127.0.0.1:").doesNotEndWith(":0");
        assertThat(made.get("toxics").getAsJsonArray()).isEmpty();
        assertThat(object(200, "GET", "/proxies/redis", "")).isEqualTo(made);
        assertThat(object(200, "GET", "/proxies", "").get("redis")).isEqualTo(made);
        assertThat(isUp(listen(made))).isTrue();

        JsonObject disabled = object(200, "POST", "/proxies/redis", "{\"enabled\": false}");
        assertThat(disabled.get("enabled").getAsBoolean()).isFalse();
        assertThat(disabled.get("listen")).isEqualTo(made.get("listen"));
        assertThat(isUp(listen(made))).isFalse();
        assertThat(object(200, "PATCH", "/proxies/redis", "{\"enabled\": true, \"name\": \"x\", \"toxics\": [1]}"))
                .isEqualTo(made);
        assertThat(object(200, "PATCH", "/proxies/redis", "{\"upstream\": \"localhost:1\"}")
                        .get("upstream")
                        .getAsString())
                .isEqualTo("localhost:1");

        done("DELETE", "/proxies/redis");
        refuses(404, "proxy not found", "GET", "/proxies/redis", "");
        refuses(404, "proxy not found", "DELETE", "/proxies/redis", "");
        assertThat(object(200, "GET", "/proxies", "").keySet()).isEmpty();
        assertThat(isUp(listen(made))).isFalse();
        object(201, "POST", "/proxies", REDIS);
    }

    @Test
    void aProxyMovesToAnyOtherPortAndStaysWhereItWas() throws Exception {
        String first = listen(object(201, "POST", "/proxies", REDIS));

        String second = listen(object(200, "PATCH", "/proxies/redis", "{\"listen\": \"localhost:0\"}"));
        assertThat(second).startsWith("127.0.0.1:").isNotEqualTo(first);
        assertThat(isUp(first)).isFalse();
        assertThat(isUp(second)).isTrue();
        assertThat(listen(object(200, "PATCH", "/proxies/redis", "{\"listen\": \"\"}")))
                .startsWith("127.0.0.1:")
                .isNotEqualTo(second);

        JsonObject before = object(200, "GET", "/proxies/redis", "");
        for (String wrong : List.of("{\"listen\": \"nowhere\"}", "{\"upstream\": \"nowhere\"}")) {
            refuses(500, "address: \"nowhere\" (expected: host:port)", "PATCH", "/proxies/redis", wrong);
        }
        assertThat(object(200, "GET", "/proxies/redis", "")).isEqualTo(before);
        assertThat(isUp(listen(before))).isTrue();
    }

    @Test
    void aProxyWhosePortIsTakenStaysDisabledAndCanBeEnabledLater() throws Exception {
        String taken = listen(object(201, "POST", "/proxies", REDIS));
        String inUse = "listen tcp " + taken + ": bind: address already in use";
        String byName = taken.replace("127.0.0.1", "localhost");

        refuses(500, inUse, "POST", "/proxies", proxy("second", byName));
        refuses(404, "proxy not found", "GET", "/proxies/second", "");
        JsonObject disabled =
                object(201, "POST", "/proxies", proxy("second", byName).replace("}", ", \"enabled\": false}"));
        assertThat(listen(disabled)).isEqualTo(byName);
        refuses(500, inUse, "PATCH", "/proxies/second", "{\"enabled\": true}");
        assertThat(object(200, "GET", "/proxies/second", "")).isEqualTo(disabled);

        done("DELETE", "/proxies/redis");
        assertThat(isUp(taken)).isFalse();
        JsonObject enabled = object(200, "PATCH", "/proxies/second", "{\"enabled\": true}");
        assertThat(listen(enabled)).isEqualTo(taken);
        assertThat(isUp(taken)).isTrue();
    }

    @Test
    void invalidProxiesAreRefused() {
        object(201, "POST", "/proxies", REDIS);

        refuses(409, "proxy already exists", "POST", "/proxies", REDIS);
        refuses(400, "missing required field: name", "POST", "/proxies", "{\"upstream\": \"localhost:1\"}");
        refuses(400, "missing required field: upstream", "POST", "/proxies", "{\"name\": \"x\"}");
        refuses(400, "missing required field: name", "POST", "/proxies", "{\"name\": \"\", \"upstream\": \"\"}");
        refuses(400, "missing required field: upstream", "POST", "/proxies", "{\"name\": \"x\", \"upstream\": \"\"}");
        refuses(400, "bad request body: EOF", "POST", "/proxies", "");
        refuses(400, "bad request body: malformed JSON at $.name", "POST", "/proxies", "{\"name\": x}");
        refuses(400, "bad request body: name: 1 (expected: a string)", "POST", "/proxies", "{\"name\": 1}");
        refuses(
                500,
                "address: \"nowhere\" (expected: host:port)",
                "POST",
                "/proxies",
                "{\"name\": \"x\", \"listen\": \"nowhere\", \"upstream\": \"localhost:1\"}");
        refuses(404, "proxy not found", "GET", "/proxies/x", "");
    }

    @Test
    void toxicsAreMadeShownChangedAndDeleted() {
        object(201, "POST", "/proxies", REDIS);

        JsonObject latency = object(
                200, "POST", "/proxies/redis/toxics", "{\"type\": \"latency\", \"attributes\": {\"latency\": 100}}");
        assertThat(latency)
                .isEqualTo(JsonParser.parseString("{\"attributes\": {\"latency\": 100, \"jitter\": 0},"
                        + " \"name\": \"latency_downstream\", \"type\": \"latency\", \"stream\": \"downstream\","
                        + " \"toxicity\": 1.0}"));
        object(
                200,
                "POST",
                "/proxies/redis/toxics",
                "{\"type\": \"bandwidth\", \"name\": \"slow\", \"stream\": \"Upstream\", \"attributes\": {\"rate\": 1000}}");

        JsonArray all = json(200, "GET", "/proxies/redis/toxics", "").getAsJsonArray();
        assertThat(all)
                .extracting(each -> each.getAsJsonObject().get("name").getAsString())
                .containsExactly("slow", "latency_downstream");

        JsonObject changed = object(
                200,
                "PATCH",
                "/proxies/redis/toxics/latency_downstream",
                "{\"attributes\": {\"jitter\": 10}, \"type\": \"slicer\", \"stream\": \"upstream\"}");
        assertThat(changed.get("attributes")).isEqualTo(JsonParser.parseString("{\"latency\": 100, \"jitter\": 10}"));
        assertThat(changed.get("type").getAsString()).isEqualTo("latency");
        assertThat(object(200, "POST", "/proxies/redis/toxics/slow", "{\"toxicity\": 0.5}")
                        .get("toxicity")
                        .getAsFloat())
                .isEqualTo(0.5f);

        done("DELETE", "/proxies/redis/toxics/slow");
        refuses(404, "toxic not found", "GET", "/proxies/redis/toxics/slow", "");
        done("POST", "/reset");
        assertThat(json(200, "GET", "/proxies/redis/toxics", "").getAsJsonArray())
                .isEmpty();
    }

    @Test
    void oneNameIsForOneToxicInBothDirections() {
        object(201, "POST", "/proxies", REDIS);
        String toxics = "/proxies/redis/toxics";
        object(200, "POST", toxics, "{\"type\": \"latency\", \"stream\": \"upstream\", \"attributes\": null}");
        object(200, "POST", toxics, "{\"type\": \"latency\", \"stream\": \"downstream\", \"toxicity\": 0.2}");
        object(200, "POST", toxics, "{\"type\": \"latency\", \"name\": \"second\"}");
        JsonElement all = json(200, "GET", toxics, "");

        refuses(409, "toxic already exists", "POST", toxics, "{\"type\": \"noop\", \"name\": \"latency_upstream\"}");
        refuses(
                409,
                "toxic already exists",
                "POST",
                toxics,
                "{\"type\": \"latency\", \"name\": \"second\", \"stream\": \"upstream\"}");

        assertThat(json(200, "GET", toxics, "")).isEqualTo(all);
        assertThat(all.getAsJsonArray())
                .extracting(each -> each.getAsJsonObject().get("name").getAsString()
                        + " "
                        + each.getAsJsonObject().get("toxicity").getAsString())
                .containsExactly("latency_upstream 1.0", "latency_downstream 0.2", "second 1.0");
    }

    @Test
    void invalidToxicsAreRefusedAndChangeNothing() {
        object(201, "POST", "/proxies", REDIS);
        String toxics = "/proxies/redis/toxics";
        JsonObject slicer = object(
                200,
                "POST",
                toxics,
                "{\"type\": \"slicer\", \"attributes\": {\"average_size\": 100}, \"name\": \"s\"}");

        refuses(409, "toxic already exists", "POST", toxics, "{\"type\": \"latency\", \"name\": \"s\"}");
        refuses(400, "invalid toxic type", "POST", toxics, "{\"type\": \"poison\"}");
        for (String wrong : List.of("sideways", "")) {
            refuses(
                    400,
                    "stream was invalid, can be either upstream or downstream",
                    "POST",
                    toxics,
                    "{\"type\": \"latency\", \"stream\": \"" + wrong + "\"}");
        }
        for (String wrong : List.of("1.5", "1000.0", "1e3", "-1", "9223372036854775808", "\"1\"")) {
            refuses(
                    400,
                    "bad request body: latency: " + wrong + " (expected: a whole number from 0)",
                    "POST",
                    toxics,
                    "{\"type\": \"latency\", \"attributes\": {\"latency\": " + wrong + "}}");
        }
        refuses(
                400,
                "bad request body: variationBytes: 100 (expected: not negative, below the average of 100)",
                "PATCH",
                toxics + "/s",
                "{\"attributes\": {\"size_variation\": 100}}");
        refuses(404, "proxy not found", "GET", "/proxies/nobody/toxics", "");
        assertThat(json(200, "GET", toxics, "").getAsJsonArray()).containsExactly(slicer);
    }

    @Test
    void namesOfFieldsAreInUpperOrLowerCase() {
        String upper = "{\"Name\": \"x\", \"UPSTREAM\": \"localhost:1\", \"Enabled\": false}";
        assertThat(object(201, "POST", "/proxies", upper).get("enabled").getAsBoolean())
                .isFalse();
        assertThat(object(200, "POST", "/proxies/x/toxics", "{\"Type\": \"latency\", \"Attributes\": {\"Latency\": 5}}")
                        .getAsJsonObject("attributes")
                        .get("latency")
                        .getAsLong())
                .isEqualTo(5);
    }

    @Test
    void noBodyIsTooStrangeForAnAnswer() {
        object(201, "POST", "/proxies", REDIS);
        List<String> strange = List.of(
                "{",
                "[]",
                "null",
                "7",
                "{\"name\": [1]}",
                "{\"upstream\": {}}",
                "{name: \"x\", upstream: \"localhost:1\"}",
                "{'name': 'x', 'upstream': 'localhost:1'}",
                "x".repeat(10_000_000),
                "[".repeat(100_000));
        for (String path : List.of("/proxies", "/proxies/redis", "/proxies/redis/toxics", "/populate")) {
            for (String body : strange) {
                if (!(path.equals("/populate") && body.equals("[]"))
                        && !(path.endsWith("redis") && body.contains("name"))) {
                    object(400, "POST", path, body);
                }
            }
        }
        assertThat(object(200, "GET", "/proxies", "").keySet()).containsExactly("redis");
    }

    @Test
    void moreJitterThanLatencySpreadsFromZero() {
        Map<String, Long> values = Map.of("latency", 10L, "jitter", 30L);
        assertThat(ToxicType.LATENCY.toxic(values::get))
                .contains(new Toxic.Latency(Duration.ofMillis(20), Duration.ofMillis(20)));
        assertThat(ToxicType.LATENCY.toxic(attribute -> 0)).isEmpty();
        assertThat(ToxicType.BANDWIDTH.toxic(attribute -> 0)).contains(new Toxic.Bandwidth(0));
    }

    @Test
    void everyTypeHasItsAttributes() {
        object(201, "POST", "/proxies", REDIS);
        for (ToxicType type : ToxicType.values()) {
            String attributes = type == ToxicType.SLICER ? "{\"average_size\": 1}" : "{}";
            JsonObject made = object(
                    200,
                    "POST",
                    "/proxies/redis/toxics",
                    "{\"type\": \"" + type.word() + "\", \"attributes\": " + attributes + "}");
            assertThat(made.getAsJsonObject("attributes").keySet()).containsExactlyElementsOf(type.attributes());
        }
    }

    @Test
    void populatingCreatesMissingProxies() throws Exception {
        JsonObject redis = object(201, "POST", "/proxies", REDIS);
        object(200, "POST", "/proxies/redis/toxics", "{\"type\": \"noop\"}");
        String sameByName = proxy("redis", listen(redis).replace("127.0.0.1", "localhost"));
        String other = "{\"name\": \"other\", \"upstream\": \"localhost:1\"}";
        String disabled = "{\"name\": \"another\", \"upstream\": \"localhost:1\", \"enabled\": false}";

        List<JsonElement> done = object(201, "POST", "/populate", "[" + sameByName + "," + other + "," + disabled + "]")
                .getAsJsonArray("proxies")
                .asList();

        assertThat(done)
                .extracting(each -> each.getAsJsonObject().get("name").getAsString())
                .containsExactly("redis", "other", "another");
        assertThat(done.get(0)).isEqualTo(object(200, "GET", "/proxies/redis", ""));
        assertThat(done.get(0).getAsJsonObject().getAsJsonArray("toxics")).hasSize(1);
        assertThat(isUp(listen(redis))).isTrue();
        assertThat(isUp(listen(done.get(1).getAsJsonObject()))).isTrue();
        assertThat(done.get(2).getAsJsonObject().get("enabled").getAsBoolean()).isFalse();
        object(200, "POST", "/proxies/other/toxics", "{\"type\": \"latency\"}");
    }

    @Test
    void populatingReplacesProxiesWithOtherAddresses() throws Exception {
        String first = listen(object(201, "POST", "/proxies", REDIS));
        object(200, "POST", "/proxies/redis/toxics", "{\"type\": \"noop\"}");

        JsonObject moved = object(201, "POST", "/populate", "[" + REDIS + "]")
                .getAsJsonArray("proxies")
                .get(0)
                .getAsJsonObject();

        assertThat(moved.getAsJsonArray("toxics")).isEmpty();
        assertThat(isUp(first)).isFalse();
        assertThat(isUp(listen(moved))).isTrue();
    }

    @Test
    void populatingEndsAtTheFirstThatCannotBe() {
        String taken = listen(object(201, "POST", "/proxies", REDIS));
        object(201, "POST", "/proxies", proxy("old", "localhost:0"));
        String one = "{\"name\": \"one\", \"upstream\": \"localhost:1\"}";

        JsonObject error = object(400, "POST", "/populate", "[" + one + ", {\"name\": \"\"}]");
        assertThat(error.get("error").getAsString()).isEqualTo("missing required field: name at proxy 2");
        assertThat(error.get("proxies").isJsonNull()).isTrue();
        refuses(
                400,
                "missing required field: upstream at proxy 2",
                "POST",
                "/populate",
                "[" + one + ", {\"name\": \"x\"}]");
        assertThat(object(200, "GET", "/proxies", "").keySet()).containsExactly("old", "redis");

        JsonObject half = object(
                500, "POST", "/populate", "[" + one + "," + proxy("old", taken) + "," + proxy("three", "") + "]");
        assertThat(half.get("error").getAsString()).endsWith("address already in use");
        assertThat(half.getAsJsonArray("proxies")).hasSize(1);
        JsonObject all = object(200, "GET", "/proxies", "");
        assertThat(all.keySet()).containsExactly("old", "one", "redis");
        assertThat(all.getAsJsonObject("old").get("enabled").getAsBoolean()).isFalse();
    }

    @Test
    void everyAnswerIsAnObject() {
        for (List<String> wrong : List.of(
                List.of("GET", "/"),
                List.of("GET", "/nothing"),
                List.of("GET", "/proxies/a/b"),
                List.of("GET", "/version/"),
                List.of("GET", "/metrics"))) {
            refuses(404, "404 page not found", wrong.get(0), wrong.get(1), "");
        }
        refuses(405, "method not allowed", "DELETE", "/proxies", "");
        refuses(405, "method not allowed", "GET", "/reset", "");
        assertThat(api.answer(new Request("GET", URI.create("/version"), Map.of("user-agent", "Mozilla/5.0"), ""))
                        .status())
                .isEqualTo(403);
        assertThat(object(200, "GET", "/version", "").get("version").getAsString())
                .startsWith("2.12.0");
    }
}
