package io.embeddedcluster;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.world.ClusterStateException;
import java.util.List;

/**
 * A handle to the schema registry of a cluster, which has Confluent's REST API and keeps its schemas in the topic {@code _schemas}.
 *
 * <p>The calls of this handle are no requests of clients: they need no login, and no fault on requests disturbs them. They wait up to 30 seconds.
 *
 * <pre>{@code
 * int id = cluster.schemaRegistry().register("orders-value", Files.readString(Path.of("order.avsc")));
 * cluster.schemaRegistry().kill();
 * }</pre>
 *
 * <p>A cluster can have a registry only with the testkit's own brokers, which are the default, and not with real Kafka brokers. If several test
 * classes share a cluster through {@code lifetime = SHARED}, each class begins with an empty registry.
 *
 * <p>The registry supports the faults of nodes and of the network, but it has no disk that could fail. Random faults hit the registry only in an
 * outage of the whole cluster.
 *
 * <p>The registry writes these events into the journal of the cluster, and the HTML page of a run shows them: {@code registry-loaded}, {@code
 * schema-registered}, {@code schema-deleted}, {@code registry-configured}, {@code registry-refused} and {@code registry-record-skipped}.
 *
 * <p>The testkit decodes a key or value that begins with a zero byte and the id of a known schema. The decoded text depends on the {@link
 * SchemaType}. It appears in {@link CommittedRecord#valueText()}, in {@link CommittedRecord#keyText()}, in the checks of your application's work,
 * and in the reports of a history. Such a check can match a piece of work with its record by the decoded text, or by the raw bytes. The testkit
 * does not decode a record in these cases:
 *
 * <ul>
 *   <li>The schema id is in a header of the record.
 *   <li>The bytes of the record do not fit the schema, or have more values than {@code docs/reference/limits.md} allows.
 *   <li>The registry has used the same id for two different schemas.
 *   <li>KafkaJS wrote the record with Protobuf. Such a record lacks the index of its message type.
 * </ul>
 *
 * <p>Only the testkit implements this interface.
 */
public interface SchemaRegistry extends ClusterNode {

    /** The language of a schema. */
    enum SchemaType {
        /**
         * Apache Avro. The decoded text of a record is the {@code toString()} of a generic record, as in {@code {"item": "coat"}}. A logical type
         * shows its plain number or bytes.
         */
        AVRO,
        /**
         * Protocol Buffers, as the text of a {@code .proto} file, or as a {@code FileDescriptorProto} in Base64. The decoded text of a record has the
         * text format on one line, as in {@code item: "coat"}.
         */
        PROTOBUF,
        /** JSON Schema. The decoded text of a record is the document itself. */
        JSON
    }

    /**
     * {@return the value for the {@code schema.registry.url} of a client, also while the registry is down}
     *
     * <p>The testkit sets this key in {@link Cluster#clientProperties()}, in injected clients, and in the properties of an application that it starts.
     * A Spring application gets the value in {@code spring.kafka.properties.schema.registry.url}, in the same key for each kind of client, and in
     * {@code embeddedcluster.schema.registry.url}.
     */
    String url();

    /**
     * Returns the sorted names of the subjects, without the deleted subjects.
     *
     * @throws IllegalStateException if the registry is down or paused
     * @throws ClusterStateException if the registry cannot read its topic
     */
    List<String> subjects();

    /** As {@link #register(String, SchemaType, String)}, for an Avro schema. */
    int register(String subject, String schema);

    /**
     * Adds a schema to a subject as its next version, unless the subject has this schema already.
     *
     * @return the id of the schema
     * @throws IllegalArgumentException if the registry refuses the schema, because it is invalid or incompatible
     * @throws IllegalStateException if the registry is down or paused
     * @throws ClusterStateException if the registry cannot write to its topic
     */
    int register(String subject, SchemaType type, String schema);
}
