package io.embeddedcluster.registry.internal.bridge;

import java.util.Map;

/** One language of schemas. Threading: any thread. */
public interface Format {

    /**
     * Parses a schema. Each exception means that the schema is invalid, unless it is a {@link RegistryException} that says otherwise.
     *
     * @param references the schemas that the text may use, by the names under which it uses them; this format has parsed them
     */
    ParsedSchema parse(String text, Map<String, ParsedSchema> references);
}
