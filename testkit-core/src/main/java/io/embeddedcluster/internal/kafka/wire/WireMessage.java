package io.embeddedcluster.internal.kafka.wire;

import java.util.List;

/** A Kafka message, or a structure in one. Mutable, with fields as its schema declares them. Not thread-safe. */
public interface WireMessage {

    /**
     * Reads all fields. Fields that the version does not have get their defaults.
     *
     * @throws WireFormatException if the bytes are not such a message
     * @throws IllegalArgumentException if the version does not exist
     */
    void read(WireReader in, short version);

    /**
     * Writes all fields that the version has.
     *
     * @throws IllegalArgumentException if the version does not exist, if a required field is null, or if a field that the version does not
     *     have is set and must not be dropped silently
     */
    void write(WireWriter out, short version);

    /** Passes the subjects of a request to the consumer. Other messages have no subjects. */
    default void tellSubjects(SubjectConsumer subjects) {}

    /** Passes the errors of a response to the consumer. Other messages have no errors. */
    default void tellRefusals(RefusalConsumer subjects) {}

    /** {@return the part around this structure, with the names that the structure itself has} */
    default Part part(Part enclosing) {
        return enclosing;
    }

    /** {@return the fields that list the parts of a request, or the parts of a response that have their own errors} */
    default List<PartList<?>> partLists() {
        return List.of();
    }

    /**
     * {@return the tagged fields that are not in the schema} They are kept when the message is read, and written again. The list may be
     * modified.
     */
    List<RawTaggedField> unknownTaggedFields();
}
