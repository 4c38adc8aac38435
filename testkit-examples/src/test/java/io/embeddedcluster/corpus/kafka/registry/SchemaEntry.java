package io.embeddedcluster.corpus.kafka.registry;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.SchemaRegistry.SchemaType;
import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.support.RegistryDecoder;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** An entry whose orders have their schemas in a registry. */
@EmbeddedCluster(schemaRegistry = true, topics = @Topic(name = "orders", partitions = 1))
abstract class SchemaEntry extends Entry {

    /** Sends the first half of the orders with one version of the schema, and the second half with the next version. */
    static void placeOrders(Cluster cluster, KafkaProducer<String, byte[]> shop) {
        int first = register(cluster, "");
        int next = register(cluster, ", \"note\": {\"type\": \"string\"}");
        for (String order : ORDERS) {
            int id = ORDERS.indexOf(order) < ORDERS.size() / 2 ? first : next;
            shop.send(new ProducerRecord<>("orders", RegistryDecoder.encode(id, "{\"name\":\"" + order + "\"}")));
        }
    }

    private static int register(Cluster cluster, String furtherProperties) {
        String schema = """
                {"type": "object", "additionalProperties": false, "properties": {"name": {"type": "string"}%s}}""".formatted(furtherProperties);
        return cluster.schemaRegistry().register("orders-value", SchemaType.JSON, schema);
    }
}
