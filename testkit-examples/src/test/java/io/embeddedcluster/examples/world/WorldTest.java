package io.embeddedcluster.examples.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.redis.AppendFsync;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.Await;
import io.embeddedcluster.world.ClusterStateException;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.ServiceLink;
import io.embeddedcluster.world.World;
import io.lettuce.core.api.StatefulRedisConnection;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

@Timeout(120)
@EmbeddedCluster(topics = @Topic(name = "orders"))
@EmbeddedRedis(cluster = false)
class WorldTest {

    private static final int PATIENT_MILLIS = 30_000;
    private static final int HASTY_MILLIS = 100;

    @Test
    void clustersHaveOneSeedAndOneOrderOfEvents(World world, Cluster kafka, RedisCluster redis) {
        List<ClusterNode> nodes = List.of(kafka.broker(1), redis.node(1));
        for (int round = 0; round < 5; round++) {
            for (ClusterNode node : nodes) {
                node.pause();
                node.resume();
            }
        }

        assertThat(world.clusters()).containsExactly(kafka, redis);
        assertThat(List.of(kafka.seed(), redis.seed())).containsOnly(world.seed());
        List<JournalEntry> pauses = world.journal().entries().stream()
                .filter(entry -> entry.kind().equals("pause"))
                .toList();
        assertThat(pauses.subList(pauses.size() - 4, pauses.size()))
                .extracting(JournalEntry::node)
                .containsExactly("broker-1", "redis-1", "broker-1", "redis-1");
        assertThat(pauses).extracting(JournalEntry::clusterMillis).isSorted();
    }

    @Test
    void waitsOfAllSystemsFailWithOneType(World world, Cluster kafka, RedisCluster redis) {
        for (Await await : List.of(world.await(), kafka.await(), redis.await())) {
            assertThatThrownBy(() -> await.atMost(Duration.ofMillis(1)).until("pigs fly", () -> false))
                    .isInstanceOf(ClusterStateException.class)
                    .hasMessageContaining("pigs fly");
        }
    }

    @Test
    void splitTakesNodesOfSeveralSystemsLinksAndClients(World world, Cluster kafka, RedisCluster redis)
            throws IOException {
        try (EchoService service = new EchoService()) {
            ServiceLink db = world.link("db", service.address());

            try (Fault split = world.faults()
                    .split(Set.of(world.faults().clients(), kafka.broker(1)), Set.of(redis.node(1), db))) {
                assertThat(split.description()).isEqualTo("split [broker-1, client] from [db, redis-1]");
                world.await()
                        .until(
                                "the split has fired",
                                () -> !EchoService.answers(db.address(), HASTY_MILLIS) && split.timesFired() > 0);
            }

            assertThat(EchoService.answers(db.address(), PATIENT_MILLIS)).isTrue();
        }
    }

    @Test
    void outageKeepsClientsFromAServiceUntilItEnds(World world) throws Exception {
        try (EchoService service = new EchoService()) {
            ServiceLink db = world.link("db", service.address());
            try (Fault outage = db.outage()) {
                assertThat(EchoService.answers(db.address(), PATIENT_MILLIS)).isFalse();
                assertThat(outage.timesFired()).isOne();
            }

            assertThat(EchoService.answers(db.address(), PATIENT_MILLIS)).isTrue();
        }
    }

    @Test
    void linkHasFaultsAJournalALaneAndAProxy(World world, @TempDir Path folder) throws Exception {
        try (EchoService service = new EchoService()) {
            ServiceLink db = world.link("db", service.address());
            assertThat(EchoService.answers(db.address(), PATIENT_MILLIS)).isTrue();
            try (Fault refusal = db.refuse()) {
                assertThat(EchoService.answers(db.address(), PATIENT_MILLIS)).isFalse();
                assertThat(world.faults().active()).containsExactly(refusal);
            }

            HttpResponse<String> answer = HttpClient.newHttpClient()
                    .send(
                            HttpRequest.newBuilder(URI.create(world.toxiproxyUrl() + "/proxies/client-to-db/toxics"))
                                    .POST(HttpRequest.BodyPublishers.ofString(
                                            "{\"type\":\"timeout\",\"attributes\":{\"timeout\":0}}"))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString());

            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
            assertThat(EchoService.answers(db.address(), HASTY_MILLIS)).isFalse();
            assertThat(world.journal().entries())
                    .anyMatch(entry ->
                            entry.kind().equals("fault") && entry.detail().contains("db"));
            world.report(folder.resolve("run.html"));
            assertThat(folder.resolve("run.html")).content().containsOnlyOnce("class=\"run\"");
        }
    }

    @Test
    void scheduleDisturbsEachClusterAndEachLink(World world) throws IOException {
        try (EchoService service = new EchoService()) {
            world.link("api", service.address());
            long since = world.journal().last(1).get(0).sequence();

            try (Fault storm = world.faults()
                    .schedule(1)
                    .with(FaultKind.RESET)
                    .every(Duration.ofMillis(1))
                    .start()) {
                world.await().until("thirty faults have come", () -> storm.timesFired() >= 30);
            }

            assertThat(world.journal().entries().stream()
                            .filter(entry ->
                                    entry.sequence() > since && entry.kind().equals("reset"))
                            .map(JournalEntry::detail)
                            .collect(Collectors.joining()))
                    .contains("->broker-1", "->redis-1", "->api");
        }
    }

    @Test
    void badLinksAreRefused(World world) {
        for (String name : List.of("", "My DB", "client", "redis-1")) {
            assertThatThrownBy(() -> world.link(name, "127.0.0.1:5432"))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("(expected: ");
        }
        for (String address : List.of("", "127.0.0.1", "127.0.0.1:99999")) {
            assertThatThrownBy(() -> world.link("db", address))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("(expected: ");
        }
    }

    @Test
    void outboxRelayThatDeletesARowBeforeItSendsTheRecordFails(
            World world, Cluster kafka, KafkaProducer<String, String> relay) throws Exception {
        Effects<String> accepted = world.effects("accepted");
        Effects<String> published = world.effects("published");
        List.of("coat", "hat").forEach(accepted::add);

        relay.send(new ProducerRecord<>("orders", "coat")).get(); // the relay dies after it has deleted the second row
        kafka.records("orders").forEach(order -> published.add(order.valueText().orElseThrow()));

        published.check().happenedOnceFor("orders");
        assertThatThrownBy(() -> published.check().happenedOnceFor(accepted))
                .isInstanceOf(CheckFailedError.class)
                .hasMessageStartingWith("missing-effect: \"hat\"");
    }

    @Test
    void failureHasOneTextThatBeginsWithTheCauseInTheSecondSystem() {
        Throwable failure = EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(LostCartTestCase.class))
                .execute()
                .testEvents()
                .failed()
                .list()
                .get(0)
                .getRequiredPayload(TestExecutionResult.class)
                .getThrowable()
                .orElseThrow();

        assertThat(failure).hasMessageStartingWith("The history shows: redis-1 acknowledged SET cart");
        assertThat(failure.getSuppressed())
                .singleElement()
                .asString()
                .contains("broker-1", "redis-1")
                .containsOnlyOnce("Picture of the run");
    }

    @EmbeddedCluster(history = true)
    @EmbeddedRedis(cluster = false, appendFsync = AppendFsync.NO, history = true)
    static class LostCartTestCase {
        @Test
        void test(RedisCluster redis, StatefulRedisConnection<String, String> client) {
            client.sync().set("cart", "coat");
            redis.node(1).powerLoss();
            redis.node(1).start();
            redis.await().isRecovered();
            assertThat(client.sync().get("cart")).isEqualTo("coat");
        }
    }
}
