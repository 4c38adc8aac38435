package io.embeddedcluster.registry.internal.format.avro;

import io.embeddedcluster.internal.config.Limit;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.util.Utf8;
import org.jspecify.annotations.Nullable;

/**
 * Reads the value of one record. Avro's own reader first writes out each use of a named type, which can fill the heap for a schema of a few kilobytes.
 *
 * @spec https://avro.apache.org/docs/1.12.0/specification/#binary-encoding
 */
final class AvroValues {

    /**
     * The number of values that the testkit decodes to show an Avro record as text, in addition to one value for each byte of the
     * record. Only values that take no bytes, such as the nulls in a huge array, can reach this limit. The testkit shows a record with
     * more values as bytes.
     */
    @Limit("Schema registry")
    private static final int MOST_EMPTY_VALUES = 100_000;

    private final BinaryDecoder bytes;
    private final int payloadBytes;
    private long valueCount;

    private AvroValues(byte[] payload) {
        bytes = DecoderFactory.get().binaryDecoder(payload, null);
        payloadBytes = payload.length;
    }

    /** {@return the value as Avro's generic reader gives it} Throws an exception if the payload is not exactly one value. */
    static @Nullable Object read(Schema schema, byte[] payload) throws IOException {
        AvroValues values = new AvroValues(payload);
        Object value = values.read(schema);
        if (!values.bytes.isEnd()) {
            throw new IOException("bytes follow the value");
        }
        return value;
    }

    private @Nullable Object read(Schema type) throws IOException {
        if (!type.isUnion() && ++valueCount > (long) payloadBytes + MOST_EMPTY_VALUES) {
            throw new IOException("too many values");
        }
        return switch (type.getType()) {
            case NULL -> null;
            case BOOLEAN -> bytes.readBoolean();
            case INT -> bytes.readInt();
            case LONG -> bytes.readLong();
            case FLOAT -> bytes.readFloat();
            case DOUBLE -> bytes.readDouble();
            case STRING -> new Utf8(take(bytes.readLong()));
            case BYTES -> ByteBuffer.wrap(take(bytes.readLong()));
            case FIXED -> new GenericData.Fixed(type, take(type.getFixedSize()));
            case ENUM -> new GenericData.EnumSymbol(type, type.getEnumSymbols().get(bytes.readEnum()));
            case UNION -> read(type.getTypes().get(bytes.readIndex()));
            case ARRAY -> readArray(type);
            case MAP -> readMap(type);
            case RECORD -> readRecord(type);
        };
    }

    private byte[] take(long lengthBytes) throws IOException {
        if (lengthBytes < 0 || lengthBytes > payloadBytes) {
            throw new IOException("the length " + lengthBytes + " does not fit the payload");
        }
        byte[] taken = new byte[(int) lengthBytes];
        bytes.readFixed(taken);
        return taken;
    }

    private List<@Nullable Object> readArray(Schema type) throws IOException {
        List<@Nullable Object> items = new ArrayList<>();
        for (long count = bytes.readArrayStart(); count > 0; count = count > 1 ? count - 1 : bytes.arrayNext()) {
            items.add(read(type.getElementType()));
        }
        return items;
    }

    /** The classes of the map and of its keys are Avro's, so the entries print in the same order. */
    private Map<Object, @Nullable Object> readMap(Schema type) throws IOException {
        boolean hasStrings = "String".equals(type.getProp(GenericData.STRING_PROP));
        long count = bytes.readMapStart();
        Map<Object, @Nullable Object> entries = new HashMap<>((int) Math.min(count, Short.MAX_VALUE));
        for (; count > 0; count = count > 1 ? count - 1 : bytes.mapNext()) {
            Utf8 key = new Utf8(take(bytes.readLong()));
            entries.put(hasStrings ? key.toString() : key, read(type.getValueType()));
        }
        return entries;
    }

    private GenericData.Record readRecord(Schema type) throws IOException {
        GenericData.Record record = new GenericData.Record(type);
        for (Schema.Field field : type.getFields()) {
            record.put(field.pos(), read(field.schema()));
        }
        return record;
    }
}
