package shop;

import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.core5.http.io.support.ClassicRequestBuilder;
import reactor.core.publisher.Mono;
import reactor.netty.ByteBufFlux;

/** The usual HTTP clients, with their pools. Each of them has a timeout. */
final class Clients {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final String KEY = "Idempotency-Key";

    /** Sends a POST, and returns its status. */
    interface Client {
        int post(URI url, String key, String body) throws IOException, InterruptedException;
    }

    private final HttpClient jdk = HttpClient.newHttpClient();
    private final CloseableHttpClient apache = HttpClients.createDefault();
    private final OkHttpClient ok = new OkHttpClient();
    private final reactor.netty.http.client.HttpClient reactive =
            reactor.netty.http.client.HttpClient.create().responseTimeout(TIMEOUT);

    Map<String, Client> byName() {
        return new TreeMap<>(Map.of(
                "jdk", this::byJdk,
                "url", Clients::byUrlConnection,
                "apache", this::byApache,
                "okhttp", this::byOkHttp,
                "reactor", this::byReactor));
    }

    private int byJdk(URI url, String key, String body) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(url)
                .timeout(TIMEOUT)
                .header(KEY, key)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return jdk.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    }

    private static int byUrlConnection(URI url, String key, String body) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) url.toURL().openConnection();
        connection.setReadTimeout((int) TIMEOUT.toMillis());
        connection.setRequestProperty(KEY, key);
        connection.setDoOutput(true);
        try (OutputStream out = connection.getOutputStream()) {
            out.write(body.getBytes(StandardCharsets.UTF_8));
        }
        return connection.getResponseCode();
    }

    private int byApache(URI url, String key, String body) throws IOException {
        return apache.execute(
                ClassicRequestBuilder.post(url)
                        .addHeader(KEY, key)
                        .setEntity(body)
                        .build(),
                response -> response.getCode());
    }

    private int byOkHttp(URI url, String key, String body) throws IOException {
        Request request = new Request.Builder()
                .url(url.toString())
                .header(KEY, key)
                .post(RequestBody.create(body.getBytes(StandardCharsets.UTF_8)))
                .build();
        try (Response response = ok.newCall(request).execute()) {
            return response.code();
        }
    }

    private int byReactor(URI url, String key, String body) throws IOException {
        try {
            return Objects.requireNonNull(reactive.headers(headers -> headers.add(KEY, key))
                    .post()
                    .uri(url)
                    .send(ByteBufFlux.fromString(Mono.just(body)))
                    .responseSingle((response, bytes) ->
                            bytes.then(Mono.just(response.status().code())))
                    .block());
        } catch (RuntimeException failure) {
            throw new IOException(failure);
        }
    }
}
