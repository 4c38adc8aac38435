package io.embeddedcluster.internal.kafka.wire;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A tagged field that the schema does not know. Its bytes are neither copied nor modified. */
public final class RawTaggedField {

    private final int tag;
    private final byte[] data;

    /**
     * Creates a field.
     *
     * @param tag the number of the field, not negative
     * @param data the content of the field
     */
    public RawTaggedField(int tag, byte[] data) {
        if (tag < 0) {
            throw new IllegalArgumentException("tag " + tag + " (expected: not negative)");
        }
        this.tag = tag;
        this.data = data;
    }

    /** {@return its number} */
    public int tag() {
        return tag;
    }

    /** {@return its content} */
    public byte[] data() {
        return data;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RawTaggedField that && tag == that.tag && Arrays.equals(data, that.data);
    }

    @Override
    public int hashCode() {
        return 31 * tag + Arrays.hashCode(data);
    }

    @Override
    public String toString() {
        return "tag " + tag + " (" + data.length + " bytes)";
    }

    /** {@return the same list if it can be changed, or else a copy that can} */
    public static List<RawTaggedField> changeable(List<RawTaggedField> fields) {
        return fields instanceof ArrayList ? fields : new ArrayList<>(fields);
    }
}
