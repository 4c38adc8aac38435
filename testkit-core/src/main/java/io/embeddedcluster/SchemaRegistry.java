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
 * <p>Only the testkit implements this interface.
 */
public interface SchemaRegistry extends ClusterNode {

    /** The language of a schema. */
    enum SchemaType {
        /** Apache Avro. */
        AVRO,
        /** Protocol Buffers, as the text of a {@code .proto} file, or as a {@code FileDescriptorProto} in Base64. */
        PROTOBUF,
        /** JSON Schema. */
        JSON
    }

    /** {@return the value for the {@code schema.registry.url} of a client, also while the registry is down} */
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
