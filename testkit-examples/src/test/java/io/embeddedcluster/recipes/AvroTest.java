package io.embeddedcluster.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.SchemaRegistry;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.generic.GenericRecordBuilder;
import org.apache.avro.io.EncoderFactory;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

// tag::recipe[]
@EmbeddedCluster(schemaRegistry = true, topics = @Topic(name = "orders"))
class AvroTest {

    static final Schema OLD =
            SchemaBuilder.record("Order").fields().requiredString("item").endRecord();
    static final Schema NEW = SchemaBuilder.record("Order")
            .fields()
            .requiredString("item")
            .optionalInt("count")
            .endRecord();

    @Test
    void ordersOfBothVersionsAreReadable(Cluster cluster, KafkaProducer<String, byte[]> producer) throws Exception {
        SchemaRegistry registry = cluster.schemaRegistry();
        GenericRecord coat = new GenericRecordBuilder(OLD).set("item", "coat").build();
        GenericRecord hats =
                new GenericRecordBuilder(NEW).set("item", "hat").set("count", 2).build();

        producer.send(new ProducerRecord<>("orders", serialize(coat, registry))).get();
        producer.send(new ProducerRecord<>("orders", serialize(hats, registry))).get();

        assertThat(cluster.records("orders"))
                .map(each -> each.valueText().orElseThrow()) // decodes each record with its schema from the registry
                .containsExactly("{\"item\": \"coat\"}", "{\"item\": \"hat\", \"count\": 2}");
    }

    /** Stands for your serializer. It registers the schema, and writes a zero, the id of the schema, and the order. */
    static byte[] serialize(GenericRecord order, SchemaRegistry registry) throws IOException {
        int id = registry.register("orders-value", order.getSchema().toString());
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(ByteBuffer.allocate(5).put((byte) 0).putInt(id).array());
        new GenericDatumWriter<>(order.getSchema())
                .write(order, EncoderFactory.get().directBinaryEncoder(bytes, null));
        return bytes.toByteArray();
    }
}
// end::recipe[]
