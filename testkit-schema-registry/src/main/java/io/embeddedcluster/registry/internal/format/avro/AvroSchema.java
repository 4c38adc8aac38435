package io.embeddedcluster.registry.internal.format.avro;

import io.embeddedcluster.registry.internal.bridge.ParsedSchema;
import io.embeddedcluster.registry.internal.format.JsonTrees;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;

/**
 * An Avro schema.
 *
 * @param imported the named types of its references
 * @param namedTypes these types and its own types, by their full names
 */
record AvroSchema(Schema schema, List<Schema> imported, Map<String, Schema> namedTypes) implements ParsedSchema {

    static AvroSchema parse(String text, List<Schema> imported) {
        Schema.Parser parser = new Schema.Parser().addTypes(imported);
        Schema schema = parser.parse(text);
        return new AvroSchema(schema, imported, parser.getTypes());
    }

    @Override
    @SuppressWarnings("deprecation") // No other method leaves out the types of the references.
    public String text() {
        return schema.toString(imported, false);
    }

    @Override
    public String normalizedText() {
        return parse(JsonTrees.sorted(JsonTrees.parse(text())), imported).text();
    }

    @Override
    public Optional<String> textAs(String form) {
        return Optional.of(form).filter("resolved"::equals).map(any -> schema.toString());
    }

    @Override
    public List<String> obstaclesToReading(ParsedSchema writer) {
        return SchemaCompatibility.checkReaderWriterCompatibility(schema, ((AvroSchema) writer).schema())
                .getResult()
                .getIncompatibilities()
                .stream()
                .map(obstacle ->
                        obstacle.getType() + " at " + obstacle.getLocation() + " (" + obstacle.getMessage() + ")")
                .toList();
    }
}
