package io.embeddedcluster.parity.acl;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Makes a request of Kafka's client from JSON without quotes. Fields that the text does not name keep their defaults. */
final class RequestText {

    private static final long UNKNOWN_PRODUCER = 4711;

    private RequestText() {}

    static ApiMessage parse(ApiKeys api, String fields) {
        try {
            return (ApiMessage)
                    value(api.messageType.newRequest().getClass(), JsonParser.parseString("{" + fields + "}"));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(api + " " + fields, e);
        }
    }

    private static Object value(Type type, JsonElement json) throws ReflectiveOperationException {
        if (json.isJsonNull()) {
            return null;
        }
        if (json.isJsonArray()) {
            return elements(type, json);
        }
        Class<?> plain = (Class<?>) type;
        if (json.isJsonObject()) {
            return struct(plain, json);
        }
        return switch (plain.getSimpleName()) {
            case "boolean" -> json.getAsBoolean();
            case "byte", "Byte" -> json.getAsByte();
            case "short", "Short" -> json.getAsShort();
            case "int", "Integer" -> json.getAsInt();
            case "long" -> json.getAsLong();
            case "double" -> json.getAsDouble();
            case "byte[]" -> json.getAsString().getBytes(StandardCharsets.UTF_8);
            case "Uuid" -> Uuid.fromString(json.getAsString());
            case "BaseRecords" -> records(json.getAsString().equals("transactional"));
            default -> json.getAsString();
        };
    }

    @SuppressWarnings("unchecked") // the collections of Kafka's messages have no common interface with a type
    private static Collection<Object> elements(Type type, JsonElement json) throws ReflectiveOperationException {
        Collection<Object> all = type instanceof Class<?> own
                ? (Collection<Object>) own.getConstructor().newInstance()
                : new ArrayList<>();
        ParameterizedType generic =
                (ParameterizedType) (type instanceof Class<?> own ? own.getGenericSuperclass() : type);
        for (JsonElement each : json.getAsJsonArray()) {
            all.add(value(generic.getActualTypeArguments()[0], each));
        }
        return all;
    }

    private static Object struct(Class<?> type, JsonElement json) throws ReflectiveOperationException {
        Object struct = type.getConstructor().newInstance();
        for (Map.Entry<String, JsonElement> field : json.getAsJsonObject().entrySet()) {
            Method setter = Stream.of(type.getMethods())
                    .filter(method -> method.getName().equalsIgnoreCase("set" + field.getKey()))
                    .findFirst()
                    .orElseThrow(() -> new NoSuchMethodException(type.getSimpleName() + "." + field.getKey()));
            setter.invoke(struct, value(setter.getGenericParameterTypes()[0], field.getValue()));
        }
        return struct;
    }

    private static MemoryRecords records(boolean isTransactional) {
        SimpleRecord record = new SimpleRecord(new byte[] {1});
        return isTransactional
                ? MemoryRecords.withTransactionalRecords(Compression.NONE, UNKNOWN_PRODUCER, (short) 0, 0, record)
                : MemoryRecords.withRecords(Compression.NONE, record);
    }
}
