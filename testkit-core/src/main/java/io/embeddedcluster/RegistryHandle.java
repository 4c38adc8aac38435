package io.embeddedcluster;

import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.engine.kafka.Registry;
import io.embeddedcluster.internal.fault.NodeHandle;
import java.util.List;

/** Passes the calls of a test to the schema registry. */
final class RegistryHandle extends NodeHandle implements SchemaRegistry {

    private final Registry registry;

    RegistryHandle(KafkaEngine engine, Registry registry) {
        super(engine, registry.node());
        this.registry = registry;
    }

    @Override
    public String url() {
        return "http://" + address();
    }

    @Override
    public List<String> subjects() {
        return registry.subjects();
    }

    @Override
    public int register(String subject, String schema) {
        return register(subject, SchemaType.AVRO, schema);
    }

    @Override
    public int register(String subject, SchemaType type, String schema) {
        return registry.register(subject, type.name(), schema);
    }
}
