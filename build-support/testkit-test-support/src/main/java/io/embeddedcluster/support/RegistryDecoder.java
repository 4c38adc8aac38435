package io.embeddedcluster.support;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Reads records of JSON Schema with the habits of Confluent's deserializer, which Maven Central lacks. It asks the registry once for each id, and does not
 * validate the document. Threading: one thread.
 */
public final class RegistryDecoder {

    /** The longest pauses of Confluent's clients between their four attempts. */
    public static final List<Duration> USUAL_PAUSES =
            List.of(Duration.ofSeconds(1), Duration.ofSeconds(2), Duration.ofSeconds(4));

    private static final Set<Integer> RETRIED_STATUSES = Set.of(408, 429, 500, 502, 503, 504);
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final int PREFIX_BYTES = 5;

    private final String url;
    private final List<Duration> pauses;
    private final Set<Integer> knownIds = new HashSet<>();

    /** An answer with an error. It stands for Confluent's {@code RestClientException}. */
    public static final class Refusal extends IOException {

        private static final long serialVersionUID = 1L;

        private final int status;

        private Refusal(int status) {
            super("the registry has answered with the status " + status);
            this.status = status;
        }

        /** {@return the HTTP status} */
        public int status() {
            return status;
        }
    }

    /** Makes a decoder with a cold cache, which repeats a failed request after each of the pauses. */
    public RegistryDecoder(String url, List<Duration> pauses) {
        this.url = url;
        this.pauses = pauses;
    }

    /** {@return a document in Confluent's wire format} */
    public static byte[] encode(int id, String document) {
        byte[] payload = document.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(PREFIX_BYTES + payload.length)
                .put((byte) 0)
                .putInt(id)
                .put(payload)
                .array();
    }

    /**
     * Returns the document of a record.
     *
     * @throws Refusal if the registry has answered the last attempt with an error
     * @throws IOException if the last attempt has got no answer
     */
    public String decode(byte[] record) throws IOException {
        int id = ByteBuffer.wrap(record).getInt(1);
        for (int attempt = 0; !knownIds.contains(id); attempt++) {
            try {
                fetch(id);
                knownIds.add(id);
            } catch (IOException failure) {
                if ((failure instanceof Refusal refusal && !RETRIED_STATUSES.contains(refusal.status()))
                        || attempt == pauses.size()) {
                    throw failure;
                }
                pause(pauses.get(attempt));
            }
        }
        return new String(record, PREFIX_BYTES, record.length - PREFIX_BYTES, StandardCharsets.UTF_8);
    }

    private void fetch(int id) throws IOException {
        HttpURLConnection call = (HttpURLConnection)
                URI.create(url + "/schemas/ids/" + id).toURL().openConnection();
        call.setConnectTimeout(TIMEOUT_MILLIS);
        call.setReadTimeout(TIMEOUT_MILLIS);
        if (call.getResponseCode() >= HttpURLConnection.HTTP_BAD_REQUEST) {
            throw new Refusal(call.getResponseCode());
        }
        try (InputStream schema = call.getInputStream()) {
            byte[] unusedSchema = schema.readAllBytes();
        }
    }

    private static void pause(Duration time) throws IOException {
        try {
            Thread.sleep(time.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }
}
