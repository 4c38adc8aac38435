package io.embeddedcluster;

import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.engine.kafka.Registry;
import java.util.List;
import java.util.function.Supplier;

/**
 * A handle to the schema registry of a cluster, which has Confluent's REST API and keeps its schemas in the topic {@code _schemas}.
 *
 * <p>It is a node for all faults, but {@link Cluster#nodes} lists only brokers and quorum nodes.
 *
 * <p>The calls of this handle are no requests of clients: they need no login, and no fault on requests disturbs them. They wait up to 30 seconds.
 *
 * <pre>{@code
 * int id = cluster.schemaRegistry().register("orders-value", Files.readString(Path.of("order.avsc")));
 * cluster.schemaRegistry().kill();
 * }</pre>
 */
public final class SchemaRegistry extends KafkaNode {

    /** The language of a schema. */
    public enum SchemaType {
        /** Apache Avro. */
        AVRO,
        /** Protocol Buffers, as the text of a {@code .proto} file, or as a {@code FileDescriptorProto} in Base64. */
        PROTOBUF,
        /** JSON Schema. */
        JSON
    }

    private final Registry registry;

    SchemaRegistry(KafkaEngine engine, Registry registry) {
        super(engine, registry.node());
        this.registry = registry;
    }

    /** {@return the value for the {@code schema.registry.url} of a client, also while the registry is down} */
    public String url() {
        return "http://" + address();
    }

    /**
     * Returns the sorted names of the subjects, without the deleted subjects.
     *
     * @throws IllegalStateException if the registry is down or paused
     * @throws TestkitException if the registry cannot read its topic
     */
    public List<String> subjects() {
        return ask(registry::subjects);
    }

    /** As {@link #register(String, SchemaType, String)}, for an Avro schema. */
    public int register(String subject, String schema) {
        return register(subject, SchemaType.AVRO, schema);
    }

    /**
     * Adds a schema to a subject as its next version, unless the subject has this schema already.
     *
     * @return the id of the schema
     * @throws IllegalArgumentException if the registry refuses the schema, because it is invalid or incompatible
     * @throws IllegalStateException if the registry is down or paused
     * @throws TestkitException if the registry cannot write to its topic
     */
    public int register(String subject, SchemaType type, String schema) {
        return ask(() -> registry.register(subject, type.name(), schema));
    }

    private static <T> T ask(Supplier<T> question) {
        try {
            return question.get();
        } catch (EngineException e) {
            throw new TestkitException(String.valueOf(e.getMessage()), e);
        }
    }
}
