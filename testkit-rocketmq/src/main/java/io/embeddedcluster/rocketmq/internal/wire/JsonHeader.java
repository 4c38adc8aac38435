package io.embeddedcluster.rocketmq.internal.wire;

import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/** The header of a frame in JSON, which clients use by default. */
final class JsonHeader {

    private JsonHeader() {}

    static Frame read(ByteBuffer header, ByteBuffer body) throws IOException {
        int code = 0;
        int opaque = 0;
        int flags = 0;
        int version = 0;
        String language = Software.OURS.language();
        String remark = "";
        Map<String, String> fields = new LinkedHashMap<>();
        JsonReader json = new JsonReader(new StringReader(Json.text(header)));
        json.beginObject();
        while (json.hasNext()) {
            String name = json.nextName();
            switch (json.peek() == JsonToken.NULL ? "" : name) {
                case "code" -> code = json.nextInt();
                case "opaque" -> opaque = json.nextInt();
                case "flag" -> flags = json.nextInt();
                case "version" -> version = json.nextInt();
                case "language" -> language = json.nextString();
                case "remark" -> remark = json.nextString();
                case "extFields" -> readFields(json, fields);
                default -> json.skipValue();
            }
        }
        json.endObject();
        if (json.peek() != JsonToken.END_DOCUMENT) {
            throw new IOException("text follows the object");
        }
        return new Frame(code, opaque, flags, remark, fields, body, new Software(language, version));
    }

    /** The clients of some languages write numbers and booleans without quotes. */
    private static void readFields(JsonReader json, Map<String, String> fields) throws IOException {
        json.beginObject();
        while (json.hasNext()) {
            String name = json.nextName();
            switch (json.peek()) {
                case NULL -> json.skipValue();
                case BOOLEAN -> fields.put(name, String.valueOf(json.nextBoolean()));
                default -> fields.put(name, json.nextString());
            }
        }
        json.endObject();
    }

    static byte[] write(Frame frame) {
        StringWriter text = new StringWriter(256);
        try (JsonWriter json = new JsonWriter(text)) {
            json.beginObject().name("code").value(frame.code());
            if (!frame.fields().isEmpty()) {
                json.name("extFields").beginObject();
                for (Map.Entry<String, String> field : frame.fields().entrySet()) {
                    json.name(field.getKey()).value(field.getValue());
                }
                json.endObject();
            }
            json.name("flag")
                    .value(frame.flags())
                    .name("language")
                    .value(frame.software().language());
            json.name("opaque").value(frame.opaque());
            if (!frame.remark().isEmpty()) {
                json.name("remark").value(frame.remark());
            }
            json.name("serializeTypeCurrentRPC").value("JSON");
            json.name("version").value(frame.software().version()).endObject();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }
}
