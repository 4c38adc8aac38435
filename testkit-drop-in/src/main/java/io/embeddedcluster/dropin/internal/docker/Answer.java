package io.embeddedcluster.dropin.internal.docker;

import com.github.dockerjava.transport.DockerHttpClient;
import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.embeddedcluster.dropin.internal.command.Output;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A response of the Docker API. */
final class Answer implements DockerHttpClient.Response {
    private static final byte STANDARD_OUTPUT = 1;
    private static final byte STANDARD_ERROR = 2;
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
    static JsonElement read(DockerHttpClient.Response response) {
        try (response) {
            return JsonParser.parseReader(new InputStreamReader(response.getBody(), StandardCharsets.UTF_8));
        }
    }

    /** {@return a response of the real Docker, whose body a function has seen and perhaps changed; a failure stays as it is} */
    static DockerHttpClient.Response with(DockerHttpClient.Response response, Consumer<JsonElement> use) {
        if (response.getStatusCode() >= 300) {
            return response;
        }
        JsonElement body = read(response);
        use.accept(body);
        return text(body.toString());
    }

    static Answer done() {
        return new Answer(204, new byte[0]);
    }

    /** Testcontainers makes the message the cause of its own exception. */
    static Answer failure(String message) {
        return new Answer(500, message.getBytes(StandardCharsets.UTF_8));
    }

    static Answer conflict(String message) {
        return new Answer(409, message.getBytes(StandardCharsets.UTF_8));
    }

    static Answer notFound() {
        return new Answer(404, "testkit-drop-in has no such object".getBytes(StandardCharsets.UTF_8));
    }

    /** {@return the output of a process, with one frame for each line of a log} Testcontainers 1.17 counts the frames that match a wait. */
    static Answer output(Output output) {
        ByteArrayOutputStream frames = new ByteArrayOutputStream();
        Stream.of(output.out().split("(?<=\n)")).forEach(line -> addFrame(frames, STANDARD_OUTPUT, line));
        addFrame(frames, STANDARD_ERROR, output.err());
        return new Answer(200, frames.toByteArray());
    }

    private static void addFrame(ByteArrayOutputStream frames, byte stream, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > 0) {
            frames.writeBytes(ByteBuffer.allocate(FRAME_HEAD_BYTES)
                    .put(stream)
                    .putInt(4, bytes.length)
                    .array());
            frames.writeBytes(bytes);
        }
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
