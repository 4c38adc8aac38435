package io.embeddedcluster.dropin.internal.docker;

import com.github.dockerjava.transport.DockerHttpClient;
import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** A response of the Docker API. */
final class Answer implements DockerHttpClient.Response {
    private static final byte STANDARD_OUTPUT = 1;
    private static final int FRAME_HEAD_BYTES = 8;

    private final int status;
    private final InputStream body;

    private Answer(int status, byte[] body) {
        this.status = status;
        this.body = new ByteArrayInputStream(body);
    }

    /** @param value maps, lists, texts and numbers */
    static Answer json(Object value) {
        return text(new Gson().toJson(value));
    }

    static Answer text(String text) {
        return new Answer(200, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Reads and closes a response of the real Docker. */
    static JsonObject read(DockerHttpClient.Response response) {
        try (response) {
            return JsonParser.parseReader(new InputStreamReader(response.getBody(), StandardCharsets.UTF_8))
                    .getAsJsonObject();
        }
    }

    static Answer done() {
        return new Answer(204, new byte[0]);
    }

    /** Testcontainers makes the message the cause of its own exception. */
    static Answer failure(String message) {
        return new Answer(500, message.getBytes(StandardCharsets.UTF_8));
    }

    static Answer notFound() {
        return new Answer(404, "testkit-drop-in has no such object".getBytes(StandardCharsets.UTF_8));
    }

    /** {@return the output of a process, as one frame} */
    static Answer output(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return new Answer(
                200,
                ByteBuffer.allocate(FRAME_HEAD_BYTES + bytes.length)
                        .put(STANDARD_OUTPUT)
                        .position(4)
                        .putInt(bytes.length)
                        .put(bytes)
                        .array());
    }

    @Override
    public int getStatusCode() {
        return status;
    }

    @Override
    public Map<String, List<String>> getHeaders() {
        return Map.of();
    }

    @Override
    public InputStream getBody() {
        return body;
    }

    @Override
    public void close() {}
}
