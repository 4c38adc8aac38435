package io.embeddedcluster.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.SchemaRegistry;
import io.embeddedcluster.SchemaRegistry.SchemaType;
import io.embeddedcluster.internal.effect.MessageStory;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.Lifetime;
import io.embeddedcluster.world.World;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;

@EmbeddedCluster(schemaRegistry = true, history = true, lifetime = Lifetime.METHOD, topics = @Topic(name = "orders"))
class DecodedRecordsTest {

    private static final String ORDER = Rest.record("Order", "{'name':'item','type':['null','string']}");
    private static final byte[] COAT = {2, 8, 'c', 'o', 'a', 't'};
    private static final byte[] HAT = {2, 6, 'h', 'a', 't'};

    private static byte[] framed(int id, byte... payload) {
        return ByteBuffer.allocate(5 + payload.length)
                .put((byte) 0)
                .putInt(id)
                .put(payload)
                .array();
    }

    private static void send(Cluster cluster, byte[] key, byte[]... values) {
        try (KafkaProducer<byte[], byte[]> producer =
                new KafkaProducer<>(cluster.clientProperties(), new ByteArraySerializer(), new ByteArraySerializer())) {
            Stream.of(values).forEach(value -> producer.send(new ProducerRecord<>("orders", key, value)));
        }
    }

    private static Stream<String> values(Cluster cluster) {
        return cluster.records("orders").stream()
                .map(record -> record.valueText().orElseThrow());
    }

    @Test
    void recordsShowEachLanguageAlsoWhileTheRegistryIsDown(Cluster cluster) {
        SchemaRegistry registry = cluster.schemaRegistry();
        int key = registry.register("orders-key", "\"string\"");
        int avro = registry.register("a", ORDER);
        int json = registry.register("j", SchemaType.JSON, "{}");
        int protobuf = registry.register(
                "p",
                SchemaType.PROTOBUF,
                "syntax = \"proto3\"; message A { int32 n = 1; } message B { message C { string item = 1; } }");
        send(
                cluster,
                framed(key, new byte[] {2, 'k'}),
                framed(avro, COAT),
                framed(json, "{\"a\":1}".getBytes(StandardCharsets.UTF_8)),
                framed(protobuf, new byte[] {0, 8, 7}),
                framed(protobuf, new byte[] {4, 2, 0, 10, 3, 'h', 'a', 't'}));
        registry.kill();

        assertThat(values(cluster)).containsExactly("{\"item\": \"coat\"}", "{\"a\":1}", "n: 7", "item: \"hat\"");
        assertThat(cluster.records("orders").get(0).toString()).startsWith("orders-0@0 k={\"item\": \"coat\"}");
        assertThat(cluster.records("orders").get(0).value()).hasValue(framed(avro, COAT));
    }

    @Test
    void bytesThatFitNoSchemaStayAsTheyAre(Cluster cluster) {
        int id = cluster.schemaRegistry().register("a", ORDER);
        int list = cluster.schemaRegistry().register("b", "{\"type\":\"array\",\"items\":\"long\"}");
        byte[][] values = {
            framed(99, COAT),
            framed(id, Arrays.copyOf(COAT, 3)),
            framed(id, Arrays.copyOf(COAT, 9)),
            framed(list, new byte[] {-2, -1, -1, -1, 7}),
            {0},
            {'a'}
        };
        send(cluster, null, values);

        assertThat(values(cluster))
                .containsExactlyElementsOf(Stream.of(values)
                        .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                        .toList());
    }

    @Test
    void idThatHasHadTwoSchemasDecodesNothing(Cluster cluster) {
        send(cluster, null, framed(cluster.schemaRegistry().register("a", ORDER), COAT));
        cluster.schemaRegistry().kill();
        cluster.deleteTopic("_schemas");
        cluster.schemaRegistry().start();
        assertThat(values(cluster)).containsExactly("{\"item\": \"coat\"}");

        cluster.schemaRegistry().register("a", ORDER.replace("item", "colour"));
        assertThat(values(cluster)).singleElement().asString().startsWith("\0");
    }

    @Test
    void checksNameRecordsByTheirDecodedValuesOrByTheirBytes(Cluster cluster, World world) {
        int id = cluster.schemaRegistry().register("a", ORDER);
        send(cluster, null, framed(id, COAT), framed(id, HAT));
        Effects<String> shipped = world.effects("shipped");
        Effects<byte[]> forwarded = world.effects("forwarded");
        Effects<String> counted = world.effects("counted");
        shipped.add("{\"item\": \"coat\"}");
        List.of(COAT, HAT).forEach(item -> forwarded.add(framed(id, item)));
        List.of("coat", "hat").forEach(counted::add);

        assertThatThrownBy(() -> shipped.check().happenedOnceFor("orders"))
                .hasMessageContaining("\"{\"item\": \"hat\"}\" was never shipped");
        forwarded.check().happenedOnceFor("orders");
        cluster.check();
        counted.check()
                .namedBy(message -> Optional.of(message.fields().get("value").split("\"", -1)[3]))
                .happenedOnceFor("orders");
        assertThat(ClusterParts.of(cluster).engine().sources().orElseThrow().stories())
                .flatMap(MessageStory::contents)
                .contains("{\"item\": \"hat\"}");
    }
}
