package io.embeddedcluster.registry.internal.format.avro;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.embeddedcluster.registry.internal.bridge.ParsedSchema;
import io.embeddedcluster.registry.internal.bridge.RegistryException;
import io.embeddedcluster.registry.internal.format.JsonTrees;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;

/**
 * An Avro schema.
 *
 * @param imported the named types of its references
 * @param namedTypes these types and its own types, by their full names
 */
record AvroSchema(Schema schema, List<Schema> imported, Map<String, Schema> namedTypes) implements ParsedSchema {

    static AvroSchema parse(String text, List<Schema> imported) {
        Schema.Parser parser = new Schema.Parser().setValidateDefaults(false).addTypes(imported);
        Schema schema = parser.parse(text);
        Map<String, Schema> namedTypes = parser.getTypes();
        // Reference schema-registry#schemas-and-their-changes: Our registry refuses an Avro schema with an invalid
        // default value.
        AvroDefaults.check(namedTypes.values());
        return new AvroSchema(schema, imported, namedTypes);
    }

    @Override
    public String text() {
        return textWithout(imported);
    }

    @SuppressWarnings("deprecation") // No other method leaves out the types of the references.
    private String textWithout(List<Schema> knownTypes) {
        try {
            return schema.toString(knownTypes, false);
        } catch (AvroRuntimeException tooDeep) {
            throw RegistryException.invalidSchema("its types cannot be written out: " + tooDeep.getMessage());
        }
    }

    @Override
    public String normalizedText() {
        return parse(JsonTrees.sorted(JsonTrees.parse(text())), imported).text();
    }

    // Reference schema-registry#avro: If a client looks a schema up in a subject, the registry also finds an equal
    // schema in another spelling: with the referenced types written inline, or with the properties in another order.
    // Confluent's Java serializers rely on this.
    /** Java's serializers write out the types of the references, and generated classes have their own order of properties. */
    @Override
    public String identity() {
        JsonNode tree = JsonTrees.parse(textWithout(List.of()));
        sortAliases(tree);
        return JsonTrees.sorted(tree);
    }

    private static void sortAliases(JsonNode part) {
        if (part.path("aliases") instanceof ArrayNode aliases) {
            List<JsonNode> sorted = aliases.valueStream()
                    .sorted(Comparator.comparing(JsonNode::asText))
                    .toList();
            aliases.removeAll().addAll(sorted);
        }
        (part.isArray()
                        ? part.valueStream()
                        : Stream.of("type", "fields", "items", "values")
                                .map(part::get)
                                .filter(Objects::nonNull))
                .forEach(AvroSchema::sortAliases);
    }

    @Override
    public Optional<String> textAs(String form) {
        return Optional.of(form).filter("resolved"::equals).map(any -> textWithout(List.of()));
    }

    @Override
    public List<String> obstaclesToReading(ParsedSchema writer) {
        return new AvroComparison().obstacles(schema, ((AvroSchema) writer).schema());
    }

    /** A record has the text of its {@code toString}. Serializers write a value of the type {@code bytes} without its length, so it needs no decoding. */
    @Override
    public Optional<String> decode(byte[] payload) {
        try {
            Object value = AvroValues.read(schema, payload);
            return schema.getType() != Schema.Type.BYTES
                    ? Optional.of(
                            value instanceof CharSequence text ? text.toString() : new GenericData().toString(value))
                    : Optional.empty();
        } catch (IOException | RuntimeException otherBytes) {
            return Optional.empty();
        }
    }
}
