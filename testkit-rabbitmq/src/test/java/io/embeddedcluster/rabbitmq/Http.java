package io.embeddedcluster.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;

/** A client of the management API. The password of each user is the user's name, and the user {@code -} sends no credentials. */
record Http(String url, String user) {

    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    record Answer(int status, JsonElement json) {

        JsonObject object() {
            return json.getAsJsonObject();
        }
    }

    Http(String url) {
        this(url, "guest");
    }

    CompletableFuture<Answer> begin(String method, String path, String body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + "/api/" + path))
                .timeout(Duration.ofMillis(Clients.LIMIT_MILLIS))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        if (!user.equals("-")) {
            request.header(
                    "Authorization",
                    "Basic " + Base64.getEncoder().encodeToString((user + ":" + user).getBytes(UTF_8)));
        }
        return CLIENT.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .thenApply(response -> new Answer(response.statusCode(), JsonParser.parseString(response.body())));
    }

    Answer send(String method, String path, String body) {
        return begin(method, path, body).join();
    }

    Answer get(String path) {
        return send("GET", path, "");
    }
}
