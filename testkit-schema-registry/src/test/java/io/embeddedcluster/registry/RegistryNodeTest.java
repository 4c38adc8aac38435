package io.embeddedcluster.registry;

import static io.embeddedcluster.fault.SchemaRegistryRequest.DELETE_SCHEMA;
import static io.embeddedcluster.fault.SchemaRegistryRequest.GET_SCHEMA;
import static io.embeddedcluster.fault.SchemaRegistryRequest.REGISTER;
import static io.embeddedcluster.registry.Rest.record;
import static io.embeddedcluster.registry.Rest.references;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.ClusterBuilder;
import io.embeddedcluster.SchemaRegistry;
import io.embeddedcluster.SchemaRegistry.SchemaType;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.kafka.NodeFaults;
import io.embeddedcluster.fault.kafka.SchemaRegistryRequestFaults;
import io.embeddedcluster.world.ClusterStateException;
import io.embeddedcluster.world.World;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The registry as a node: its topic, its restarts, and its faults. */
class RegistryNodeTest {

    private static ClusterBuilder withRegistry() {
        return Cluster.builder().schemaRegistry(true);
    }

    @Test
    void registryIsAmongTheNodesOfItsCluster() {
        try (Cluster cluster = withRegistry().start()) {
            assertThat(cluster.nodes())
                    .containsExactly(cluster.broker(1), cluster.quorumNode(1), cluster.schemaRegistry());
        }
    }

    @Test
    void outageOfTheBrokersStopsWritesButNotReads() {
        try (Cluster cluster = withRegistry().start()) {
            Rest rest = Rest.of(cluster);
            int id = rest.register("orders-value", record("Order")).id();
            cluster.broker(1).kill();

            rest.register("bills-value", record("Bill")).fails(50002, "_schemas");
            assertThat(rest.get("/schemas/ids/" + id).text("schema")).isEqualTo(record("Order"));
            assertThat(rest.register("orders-value", record("Order")).id()).isEqualTo(id);

            cluster.broker(1).start();
            cluster.await()
                    .until(
                            "the write has reached the topic",
                            () -> cluster.schemaRegistry().subjects().size() == 2);
            assertThat(rest.register("mails-value", record("Mail")).id()).isEqualTo(id + 2);
        }
    }

    @Test
    void registryThatCannotReadItsTopicNeverSaysThatASchemaIsMissing() {
        try (Cluster cluster = withRegistry()
                .schemaRegistryConfig("kafkastore.timeout.ms", "50")
                .start()) {
            cluster.schemaRegistry().kill();
            Fault split = cluster.faults().isolate(cluster.schemaRegistry());
            cluster.schemaRegistry().start();

            Rest.of(cluster).get("/schemas/ids/1").fails(50002, "could not read");
            split.close();
            cluster.await()
                    .until(
                            "the registry has read its topic",
                            () -> Rest.of(cluster).get("/schemas/ids/1").code() == 40403);
        }
    }

    @Test
    void schemasAndSettingsSurviveTheLossOfTheLeaderAndOfTheRegistry() {
        try (Cluster cluster = withRegistry()
                .brokers(3)
                .schemaRegistryConfig("kafkastore.timeout.ms", "30000")
                .start()) {
            Rest rest = Rest.of(cluster);
            rest.register("orders-value", record("Order")).id();
            cluster.leaderOf("_schemas", 0).kill();
            rest.register("bills-value", record("Bill")).id();
            rest.delete("/subjects/bills-value").json();
            rest.put("/config", "{'compatibility':'FULL'}").json();
            rest.put("/mode/orders-value", "{'mode':'READWRITE'}").json();
            rest.put("/mode", "{'mode':'READONLY_OVERRIDE'}").json();
            String before = rest.get("/schemas?deleted=true").body();

            cluster.schemaRegistry().kill();
            assertThatThrownBy(cluster.schemaRegistry()::subjects).hasMessage("registry-1 is down");
            cluster.schemaRegistry().start();

            assertThat(cluster.schemaRegistry().subjects()).containsExactly("orders-value");
            rest.get("/schemas?deleted=true").is(before);
            rest.get("/config").is("{'compatibilityLevel':'FULL'}");
            rest.delete("/subjects/orders-value").fails(42205);
            assertThat(cluster.topic("_schemas").partitions().get(0).replicas()).hasSize(3);
        }
    }

    @Test
    void restartWithoutItsTopicIsARegistryThatHasLostItsData() {
        try (Cluster cluster = withRegistry().brokers(3).start()) {
            SchemaRegistry registry = cluster.schemaRegistry();
            registry.register("orders-value", record("Order"));
            cluster.deleteTopic("_schemas");

            assertThatThrownBy(() -> registry.register("bills-value", record("Bill")))
                    .isInstanceOf(ClusterStateException.class)
                    .hasMessageContaining("50001");
            registry.shutdown();
            registry.start();
            assertThat(registry.subjects()).isEmpty();
            assertThat(registry.register("bills-value", record("Bill"))).isEqualTo(1);
        }
    }

    @Test
    void foreignRecordsInTheTopicBreakNothing() throws Exception {
        String key = "{'keytype':'SCHEMA','subject':'hen','version':1,'magic':1}";
        String circle = Rest.body(record("Hen"), "'id':7", references("Hen", "hen", 1));
        try (Cluster cluster = withRegistry().start();
                KafkaProducer<String, String> producer = new KafkaProducer<>(
                        cluster.clientProperties(), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("_schemas", "no key of a registry", "x"))
                    .get();
            producer.send(new ProducerRecord<>("_schemas", key.replace('\'', '"'), circle.replace('\'', '"')))
                    .get();

            assertThat(cluster.schemaRegistry().register("orders-value", record("Order")))
                    .as("the id after a record that has come after the start")
                    .isEqualTo(8);
            Rest.of(cluster).register("hen", record("Hen")).fails(42201, "circle", "version 1 of subject hen");
            assertThat(cluster.journal().entries())
                    .anyMatch(entry -> entry.kind().equals("registry-record-skipped"));
        }
    }

    @Test
    void concurrentWritersGetDifferentIds() {
        try (Cluster cluster = withRegistry()
                .schemaRegistryConfig("kafkastore.timeout.ms", "30000")
                .start()) {
            List<CompletableFuture<Integer>> ids = IntStream.range(0, 20)
                    .mapToObj(number -> CompletableFuture.supplyAsync(() -> Rest.of(cluster)
                            .register("s" + number, record("R" + number % 10))
                            .id()))
                    .toList();

            assertThat(ids.stream().map(CompletableFuture::join).distinct())
                    .containsExactlyInAnyOrder(1, 2, 3, 4, 5, 6, 7, 8, 9, 10);
        }
    }

    @Test
    void faultsSelectRequestsByKindAndSubject() {
        try (Cluster cluster = withRegistry().start()) {
            Rest rest = Rest.of(cluster);
            NodeFaults faults = cluster.faults().on(cluster.schemaRegistry());
            Fault refusal =
                    faults.request(REGISTER).subject("bills-value").once().answer(50003);
            Fault loss = faults.request(REGISTER).subject("orders-value").once().loseAnswer();
            Fault copy = faults.request(DELETE_SCHEMA).deliverTwice();

            rest.register("bills-value", record("Bill")).fails(50003);
            assertThatThrownBy(() -> rest.register("orders-value", record("Order")))
                    .hasCauseInstanceOf(IOException.class);
            assertThat(cluster.schemaRegistry().subjects()).containsExactly("orders-value");
            rest.delete("/subjects/orders-value").fails(40404);

            assertThat(List.of(refusal, loss, copy)).allMatch(fault -> fault.timesFired() == 1);
            SchemaRegistryRequestFaults reads = faults.request(GET_SCHEMA);
            assertThatThrownBy(() -> reads.subject("a")).hasMessageContaining("do not name a subject");
            assertThatThrownBy(() -> reads.answer(200)).hasMessageContaining("400 to 599");
            reads.answer(429);
            rest.get("/schemas/ids/1").fails(429);
            assertThatThrownBy(() -> cluster.faults().on(cluster.broker(1)).request(GET_SCHEMA))
                    .hasMessage("broker-1 is not a schema registry");
            assertThatThrownBy(() -> cluster.faults().disk(cluster.schemaRegistry()))
                    .hasMessageContaining("uses no disk");
        }
    }

    @Test
    void heldRequestHoldsUpNoOtherClient() {
        try (Cluster cluster = withRegistry().start()) {
            Fault hold = cluster.faults()
                    .on(cluster.schemaRegistry())
                    .request(REGISTER)
                    .once()
                    .hold();
            CompletableFuture<Integer> held = CompletableFuture.supplyAsync(
                    () -> Rest.of(cluster).register("first", record("First")).id());
            cluster.await().until("the first request is held", () -> hold.timesFired() == 1);

            assertThat(Rest.of(cluster).register("second", record("Second")).id())
                    .isOne();
            hold.close();
            assertThat(held.join()).isEqualTo(2);
        }
    }

    @Test
    void requestsAreMomentsWithTheCommonFaults() {
        try (Cluster cluster = withRegistry().start();
                World world = World.of(cluster)) {
            Rest rest = Rest.of(cluster);
            Fault restart = world.faults()
                    .at("REGISTER of subject orders-value")
                    .onCall(1)
                    .inject("restart-server");
            Fault refusal = world.faults().at("GET SCHEMA").onCall(2).inject("answer-503");

            rest.register("bills-value", record("Bill")).id();
            assertThatThrownBy(() -> rest.register("orders-value", record("Order")))
                    .hasCauseInstanceOf(IOException.class);
            cluster.await().until("the registry runs again", cluster.schemaRegistry()::isRunning);
            assertThat(rest.get("/schemas/ids/2").text("schema")).isEqualTo(record("Order"));
            rest.get("/schemas/ids/2").fails(503);

            assertThat(List.of(restart, refusal)).allMatch(fault -> fault.timesFired() == 1);
        }
    }

    @Test
    void outageAtARequestToTheRegistrySparesTheBrokers() {
        try (Cluster cluster = withRegistry().start();
                World world = World.of(cluster);
                KafkaProducer<String, String> shop = new KafkaProducer<>(
                        cluster.clientProperties(), new StringSerializer(), new StringSerializer())) {
            Rest rest = Rest.of(cluster);
            rest.register("orders-value", record("Order")).id();

            try (Fault outage = world.faults().at("GET SCHEMA").onCall(1).inject("long-outage")) {
                assertThatThrownBy(() -> rest.get("/schemas/ids/1")).hasCauseInstanceOf(IOException.class);
                assertThat(shop.send(new ProducerRecord<>("orders", "coat"))).succeedsWithin(Duration.ofSeconds(60));
                assertThatThrownBy(() -> rest.get("/subjects")).hasCauseInstanceOf(IOException.class);
                assertThat(outage.timesFired()).isOne();
            }

            assertThat(rest.get("/schemas/ids/1").text("schema")).isEqualTo(record("Order"));
        }
    }

    @Test
    void lostSchemasStayLostAndTheirIdsStayUnused() {
        try (Cluster cluster = withRegistry().start();
                World world = World.of(cluster)) {
            Rest rest = Rest.of(cluster);
            rest.register("item", record("Item")).id();
            rest.register(
                            "orders-value",
                            record("Order", "{'name':'item','type':'Item'}"),
                            references("Item", "item", 1))
                    .id();

            try (Fault loss = world.faults().at("GET SCHEMA").onCall(1).inject("lose-data")) {
                rest.get("/schemas/ids/2").fails(40403);
                assertThat(loss.timesFired()).isOne();
            }
            cluster.schemaRegistry().kill();
            cluster.schemaRegistry().start();

            rest.get("/subjects?deleted=true").is("[]");
            assertThat(rest.register("item", record("Item")).id()).isEqualTo(3);
        }
    }

    @Test
    void chainOfMoreThanAHundredReferencesIsRefused() {
        try (Cluster cluster = withRegistry().start()) {
            Rest rest = Rest.of(cluster);
            rest.register("s0", record("R0")).id();
            IntFunction<Rest.Answer> link = number -> rest.register(
                    "s" + number, record("R" + number), references("R" + (number - 1), "s" + (number - 1), 1));
            IntStream.rangeClosed(1, 100).forEach(number -> link.apply(number).id());

            link.apply(101).fails(501, "more than 100 references");
            assertThat(cluster.schemaRegistry().subjects()).hasSize(101);
        }
    }

    @Test
    void journalAndPageShowWhatTheRegistryHasDone(@TempDir Path folder) throws IOException {
        try (Cluster cluster = withRegistry().start()) {
            SchemaRegistry registry = cluster.schemaRegistry();
            registry.register("orders-value", SchemaType.JSON, "{}");
            Rest.of(cluster).register("orders-value", record("Order")).fails(40901);

            assertThatThrownBy(() -> registry.register("orders-value", record("Order")))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("40901");
            assertThat(cluster.schemaRegistry()).isEqualTo(registry);
            assertThat(cluster.describe()).contains("registry-1");
            assertThat(cluster.journal().story(100))
                    .contains(
                            "registry-loaded",
                            "schema-registered",
                            "subject=orders-value version=1 id=1",
                            "registry-refused");
            try (World world = World.of(cluster)) {
                world.report(folder.resolve("run.html"));
            }
            String html = Files.readString(folder.resolve("run.html"));
            int end = html.lastIndexOf("</script>");
            byte[] packed = Base64.getDecoder().decode(html.substring(html.lastIndexOf('>', end) + 1, end));
            assertThat(new GZIPInputStream(new ByteArrayInputStream(packed)))
                    .asString(StandardCharsets.UTF_8)
                    .contains("registry-1", "schema-registered");
            cluster.check();
        }
    }

    @Test
    void usersMustLogIn() {
        try (Cluster cluster = withRegistry()
                .schemaRegistryConfig("authentication.users", "shop:secret,bank:a:b")
                .start()) {
            Function<String, Integer> codeFor = user -> new Rest(
                            cluster.schemaRegistry().url(),
                            "Authorization",
                            "Basic " + Base64.getEncoder().encodeToString(user.getBytes(StandardCharsets.UTF_8)))
                    .get("/subjects")
                    .code();

            Rest.of(cluster).get("/subjects").fails(401);
            assertThat(Stream.of("shop:secret", "bank:a:b", "shop:wrong").map(codeFor))
                    .containsExactly(200, 200, 401);
        }
    }

    @Test
    void wrongSettingIsRefusedBeforeTheStart() {
        assertThatThrownBy(withRegistry().brokers(0)::start).hasMessageContaining("at least 1 broker");
        assertThatThrownBy(withRegistry().engine("existing")::start)
                .hasMessageContaining("expected: the engine embedded");
        assertThatThrownBy(withRegistry().schemaRegistryConfig("schema.compatibility", "full")::start)
                .hasMessageContaining("schema.compatibility.level");
        assertThatThrownBy(withRegistry().schemaRegistryConfig("authentication.users", "secret")::start)
                .hasMessageContaining("name:password")
                .hasMessageNotContaining("secret");
        assertThatThrownBy(Cluster.builder().schemaRegistryConfig("port", "0")::start)
                .hasMessageContaining("expected: schemaRegistry = true");
    }
}
