package io.embeddedcluster.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.embeddedcluster.internal.engine.Polling;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Sends the same requests to our node and to a real one. The status must be equal, and each field of our answer must have the real value. The
 * real node collects its numbers every five seconds, so a {@code GET} is repeated until the answers agree.
 */
@Tag("rabbitmq-server")
@Tag("comparison")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RealManagementTest {

    private static final Duration STATISTICS_LIMIT = Duration.ofSeconds(20);

    /** Salts, ports, times and hashes differ by nature, and we collect no rates. */
    private static final Set<String> OWN_VALUES =
            Set.of("password_hash", "port", "peer_port", "connected_at", "rates_mode", "listeners", "exchange_types");

    private static RabbitCluster ours;
    private static RabbitCluster real;

    private final List<String> differences = new ArrayList<>();

    @BeforeAll
    static void start() {
        ours = RabbitCluster.builder().nodes(1).start();
        real = RabbitCluster.builder().nodes(1).engine("rabbitmq").start();
    }

    @AfterAll
    static void close() {
        Stream.of(ours, real).filter(Objects::nonNull).forEach(RabbitCluster::close);
    }

    @Test
    @Order(1)
    void requestsGetTheRealAnswers() throws IOException {
        resource("management/requests.txt")
                .lines()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .forEach(this::compare);

        assertThat(differences).isEmpty();
    }

    @Test
    @Order(2)
    void clientsLookAsOnTheRealNode() throws Exception {
        try (Connection one = busyClient(ours);
                Connection other = busyClient(real)) {
            List.of(
                            "connections",
                            "connections/username/guest",
                            "vhosts/w/connections",
                            "channels",
                            "consumers",
                            "queues/%2F/single",
                            "queues/%2F/own",
                            "vhosts/%2F",
                            "overview")
                    .forEach(path -> compare("guest GET " + path));
            List.of(
                            "u GET connections",
                            "u GET overview",
                            "monitor GET channels",
                            "monitor GET consumers",
                            "guest GET connections/none",
                            "guest DELETE queues/%2F/own")
                    .forEach(this::compare);

            assertThat(differences).isEmpty();
            assertThat(List.of(one, other)).allMatch(Connection::isOpen);
        }
    }

    private static Connection busyClient(RabbitCluster rabbit) throws Exception {
        Connection connection = Clients.connect(rabbit.node(1), Clients.LIMIT_MILLIS);
        Channel channel = connection.createChannel();
        channel.queueDeclare("own", false, true, false, null);
        channel.queueDeclare(
                "single", true, false, false, Map.of("x-queue-type", "quorum", "x-single-active-consumer", true));
        Clients.confirmed(channel, "single", "a", "b", "c");
        channel.basicQos(2);
        for (String tag : List.of("first", "second")) {
            channel.basicConsume("single", false, tag, (consumer, delivery) -> {}, consumer -> {});
        }
        return connection;
    }

    @Test
    @Order(3)
    void eachNodeImportsTheExportOfTheOther() throws IOException {
        Http realApi = new Http(real.managementUrl());
        compare("guest POST definitions " + resource("definitions/shop.json"));
        compare("guest GET definitions/shop");
        Http.Answer ofReal = realApi.get("definitions");

        try (RabbitCluster fresh = RabbitCluster.builder().nodes(1).start()) {
            Http freshApi = new Http(fresh.managementUrl());
            assertThat(freshApi.send("POST", "definitions", ofReal.json().toString())
                            .status())
                    .isEqualTo(204);
            Http.Answer ofOurs = freshApi.get("definitions");
            assertThat(difference("", ofOurs.json(), ofReal.json(), false)).isEmpty();
            assertThat(new Http(fresh.managementUrl(), "monitor").get("whoami").status())
                    .isEqualTo(200);

            List.of("vhosts/shop", "vhosts/w", "users/monitor")
                    .forEach(path -> assertThat(realApi.send("DELETE", path, "").status())
                            .isEqualTo(204));
            assertThat(realApi.send(
                                    "POST",
                                    "definitions",
                                    new Http(ours.managementUrl())
                                            .get("definitions")
                                            .json()
                                            .toString())
                            .status())
                    .isEqualTo(204);
            assertThat(difference("", ofOurs.json(), realApi.get("definitions").json(), false))
                    .isEmpty();
            assertThat(new Http(real.managementUrl(), "monitor").get("whoami").status())
                    .isEqualTo(200);
        }

        assertThat(differences).isEmpty();
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = RealManagementTest.class.getResourceAsStream("/" + name)) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private void compare(String line) {
        String[] words = (line + " ").split(" ", 4);
        String method = words[1].replace("~", "");
        Polling.ask(
                        "both nodes agree",
                        method.equals("GET") ? STATISTICS_LIMIT : Duration.ZERO,
                        () -> {
                            Http.Answer own =
                                    new Http(ours.managementUrl(), words[0]).send(method, words[2], words[3].strip());
                            Http.Answer expected =
                                    new Http(real.managementUrl(), words[0]).send(method, words[2], words[3].strip());
                            if (own.status() != expected.status()) {
                                return Optional.of(own + ", but really " + expected);
                            }
                            return words[1].startsWith("~")
                                    ? Optional.<String>empty()
                                    : difference("", own.json(), expected.json(), words[2].contains("?"));
                        },
                        Optional::isEmpty)
                .ifPresent(found -> differences.add(line + ": " + found));
    }

    private static Optional<String> difference(String place, JsonElement own, JsonElement expected, boolean isSorted) {
        if (own instanceof JsonObject fields && expected instanceof JsonObject others) {
            return fields.keySet().stream()
                    .filter(name -> !OWN_VALUES.contains(name))
                    .flatMap(name ->
                            difference(place + "." + name, fields.get(name), others.get(name), isSorted).stream())
                    .findFirst();
        }
        if (own instanceof JsonArray entries
                && expected instanceof JsonArray others
                && entries.size() == others.size()) {
            List<JsonElement> left = new ArrayList<>(others.asList());
            for (JsonElement entry : entries) {
                Optional<JsonElement> twin = left.stream()
                        .limit(isSorted ? 1 : left.size())
                        .filter(other ->
                                difference(place, entry, other, isSorted).isEmpty())
                        .findFirst();
                if (twin.isEmpty()) {
                    return Optional.of(place + " has " + entry + ", but really " + left);
                }
                left.remove(twin.get());
            }
            return Optional.empty();
        }
        return plain(own).equals(plain(expected))
                ? Optional.empty()
                : Optional.of(place + " is " + own + ", but really " + expected);
    }

    /** Removes the ports from the name of a connection, and the hash from the key of a binding. */
    private static String plain(JsonElement value) {
        return String.valueOf(value)
                .replaceAll("127\\.0\\.0\\.1:\\d+", "address")
                .replaceAll("~[\\w-]+\"$", "~hash");
    }
}
