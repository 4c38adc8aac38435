package io.embeddedcluster.registry.internal.format.avro;

import io.embeddedcluster.registry.internal.bridge.Format;
import io.embeddedcluster.registry.internal.bridge.ParsedSchema;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.avro.Schema;

/** Parses Avro schemas. */
public final class AvroFormat implements Format {

    @Override
    public ParsedSchema parse(String text, Map<String, ParsedSchema> references) {
        Map<String, Schema> imported = new LinkedHashMap<>();
        references.values().forEach(reference -> imported.putAll(((AvroSchema) reference).namedTypes()));
        return AvroSchema.parse(text, List.copyOf(imported.values()));
    }
}
