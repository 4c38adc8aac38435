package io.embeddedcluster.registry.internal.format.avro;

import io.embeddedcluster.registry.internal.bridge.ParsedSchema;
import io.embeddedcluster.registry.internal.format.JsonTrees;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;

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

    /** A record has the text of its {@code toString}. Serializers write a value of the type {@code bytes} without its length, so it needs no decoding. */
    @Override
    public Optional<String> decode(byte[] payload) {
        GenericData data = new GenericData().setFastReaderEnabled(false);
        BinaryDecoder bytes = DecoderFactory.get().binaryDecoder(payload, null);
        try {
            Object value = new GenericDatumReader<>(schema, schema, data).read(null, bytes);
            return bytes.isEnd() && schema.getType() != Schema.Type.BYTES
                    ? Optional.of(value instanceof CharSequence text ? text.toString() : data.toString(value))
                    : Optional.empty();
        } catch (IOException | RuntimeException otherBytes) {
            return Optional.empty();
        }
    }
}
