package io.embeddedcluster.benchmark.growth;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.SchemaRegistry;
import io.embeddedcluster.SchemaRegistry.SchemaType;
import java.util.List;

/** The schema registry. A second version of a subject makes the registry check the compatibility. */
final class RegistryJobs {

    private static final String AVRO_FIELD = "{'name': 'f%s', 'type': 'int', 'default': 0}";

    private RegistryJobs() {}

    static void subjects(Run run) throws Exception {
        SchemaRegistry registry = start(run);
        run.each("`register` each as a subject", i -> registry.register("s" + i, avro(AVRO_FIELD.formatted(i))));
        run.each("`register` each as a version", i -> registry.register("orders", avro(AVRO_FIELD.formatted(i))));
        run.each("wire: get each by its id", i -> Http.get(registry.url() + "/schemas/ids/" + (i + 1)));
        run.each("wire: get each as a version", i -> Http.get(registry.url() + "/subjects/orders/versions/" + (i + 1)));
        run.read("wire: list the schemas", () -> Http.get(registry.url() + "/schemas"));
    }

    static void fields(Run run) throws Exception {
        SchemaRegistry registry = start(run);
        String avro = run.joined(AVRO_FIELD);
        String json = "{'type': 'object', 'additionalProperties': false, 'properties': {"
                + run.joined("'f%d': {'type': 'integer'}") + "%s}}";
        String protobuf = "syntax = 'proto3'; message Order {"
                + String.join("", run.list(i -> "int32 f" + i + " = " + (i + 2) + ";")) + "%s}";
        run.once(
                "two versions in Avro",
                () -> register(registry, SchemaType.AVRO, avro(avro + "%s"), "," + AVRO_FIELD.formatted(run.count)));
        run.once(
                "two versions in JSON Schema",
                () -> register(registry, SchemaType.JSON, json, ", 'more': {'type': 'integer'}"));
        run.once(
                "two versions in Protobuf", () -> register(registry, SchemaType.PROTOBUF, protobuf, "int32 more = 1;"));
    }

    static void definitions(Run run) throws Exception {
        SchemaRegistry registry = start(run);
        String schema = "{'type': 'object', 'properties': {'a': {'$ref': '#/definitions/d0'}}, 'definitions': {"
                + String.join("", run.list(i -> definition(i, "{'$ref': '#/definitions/d" + (i + 1) + "'}"))) + "'d"
                + run.count
                + "': {'type': 'string'}}%s}";
        run.once(
                "two versions in JSON Schema; each definition refers twice to the next",
                () -> register(registry, SchemaType.JSON, schema, ", 'title': 'Order'"));
    }

    private static String definition(int index, String next) {
        return "'d" + index + "': {'type': 'object', 'properties': {'a': " + next + ", 'b': " + next + "}},";
    }

    /** Registers the schema without and with the addition, for which it has the place {@code %s}. */
    private static void register(SchemaRegistry registry, SchemaType type, String schema, String addition) {
        for (String added : List.of("", addition)) {
            registry.register(type.name(), type, schema.formatted(added).replace('\'', '"'));
        }
    }

    private static String avro(String fields) {
        return ("{'type': 'record', 'name': 'Order', 'fields': [" + fields + "]}").replace('\'', '"');
    }

    private static SchemaRegistry start(Run run) {
        return run.own(Cluster.builder()
                        .brokers(1)
                        .quorum(1)
                        .schemaRegistry(true)
                        .start())
                .schemaRegistry();
    }
}
