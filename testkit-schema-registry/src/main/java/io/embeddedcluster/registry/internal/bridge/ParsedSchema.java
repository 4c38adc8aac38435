package io.embeddedcluster.registry.internal.bridge;

import java.util.List;
import java.util.Optional;

/** A valid schema. Immutable. */
public interface ParsedSchema {

    /** {@return the schema as the registry stores it} Two schemas have the same id if their texts and references are equal. */
    String text();

    /** {@return a {@link #text} in which the order of properties, fields and imports does not depend on the author} */
    String normalizedText();

    /** {@return a text that is equal for all spellings that find this schema in a subject} */
    String identity();

    /** {@return the schema in the form that the parameter {@code format} of a request names; empty if this language lacks the form} */
    Optional<String> textAs(String form);

    /**
     * Returns the reasons why this schema cannot read all data of another schema in the same language; an empty list if it can.
     *
     * @throws RegistryException if the rules cannot judge a difference
     */
    List<String> obstaclesToReading(ParsedSchema writer);

    /** {@return the text of the bytes after the id in a record; empty if they are not exactly one value of this schema} */
    Optional<String> decode(byte[] payload);
}
