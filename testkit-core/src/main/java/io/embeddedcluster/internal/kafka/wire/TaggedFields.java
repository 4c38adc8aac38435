package io.embeddedcluster.internal.kafka.wire;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The tagged fields of one structure while it is written: fields of the schema whose value is not the default, and unknown fields. */
public final class TaggedFields {

    private static final int USUAL_FIELD_BYTES = 16;

    /** Sorted by tag, because the protocol requires ascending order. */
    private final List<RawTaggedField> fields = new ArrayList<>(0);

    /**
     * Begins with the unknown fields.
     *
     * @throws IllegalArgumentException if two have the same tag
     */
    public TaggedFields(List<RawTaggedField> unknown) {
        for (RawTaggedField field : unknown) {
            add(field);
        }
    }

    /**
     * Adds a field.
     *
     * @param content writes its value
     * @throws IllegalArgumentException if there already is a field with this tag
     */
    public void put(int tag, Consumer<WireWriter> content) {
        WireWriter writer = new WireWriter(USUAL_FIELD_BYTES);
        content.accept(writer);
        add(new RawTaggedField(tag, writer.toByteArray()));
    }

    private void add(RawTaggedField field) {
        int index = fields.size();
        while (index > 0 && fields.get(index - 1).tag() > field.tag()) {
            index--;
        }
        if (index > 0 && fields.get(index - 1).tag() == field.tag()) {
            throw new IllegalArgumentException("two tagged fields with tag " + field.tag());
        }
        fields.add(index, field);
    }

    void writeTo(WireWriter out) {
        out.writeUnsignedVarint(fields.size());
        for (RawTaggedField field : fields) {
            byte[] data = field.data();
            out.writeUnsignedVarint(field.tag());
            out.writeUnsignedVarint(data.length);
            out.writeRaw(data);
        }
    }
}
