package io.embeddedcluster.registry.internal.format.avro;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import io.embeddedcluster.registry.internal.bridge.Format;
import io.embeddedcluster.registry.internal.bridge.ParsedSchema;
import io.embeddedcluster.registry.internal.bridge.RegistryException;
import io.embeddedcluster.registry.internal.format.NameLimit;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.avro.Schema;

/** Parses Avro schemas. */
public final class AvroFormat implements Format {

    private static final JsonFactory JSON_WITH_COMMENTS =
            JsonFactory.builder().enable(JsonReadFeature.ALLOW_JAVA_COMMENTS).build();

    @Override
    public ParsedSchema parse(String text, Map<String, ParsedSchema> references) {
        checkNames(text);
        Map<String, Schema> imported = new LinkedHashMap<>();
        references.values().forEach(reference -> imported.putAll(((AvroSchema) reference).namedTypes()));
        return AvroSchema.parse(text, List.copyOf(imported.values()));
    }

    private static void checkNames(String text) {
        try (JsonParser tokens = JSON_WITH_COMMENTS.createParser(text)) {
            for (JsonToken token = tokens.nextToken(); token != null; token = tokens.nextToken()) {
                if (token == JsonToken.VALUE_STRING
                        && ("name".equals(tokens.currentName()) || "namespace".equals(tokens.currentName()))) {
                    NameLimit.check(tokens.getText());
                }
            }
        } catch (IOException malformed) {
            throw RegistryException.invalidSchema(String.valueOf(malformed.getMessage()));
        }
    }
}
