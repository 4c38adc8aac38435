package io.embeddedcluster.dropin;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.kafka.KafkaContainer;

/** The containers of a schema registry as tests usually declare them, and the calls of a serializer. */
final class Registries {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private Registries() {}

    static KafkaContainer kafka() {
        return new KafkaContainer("apache/kafka:3.9.0")
                .withNetwork(Network.newNetwork())
                .withListener("kafka:19092");
    }

    static GenericContainer<?> beside(KafkaContainer kafka) {
        return new GenericContainer<>("confluentinc/cp-schema-registry:7.9.0")
                .dependsOn(kafka)
                .withNetwork(kafka.getNetwork())
                .withExposedPorts(8085)
                .withEnv("SCHEMA_REGISTRY_HOST_NAME", "schema-registry")
                .withEnv("SCHEMA_REGISTRY_LISTENERS", "http://0.0.0.0:8085")
                .withEnv("SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS", "PLAINTEXT://kafka:19092")
                .waitingFor(Wait.forHttp("/subjects").forStatusCode(200));
    }

    static String url(GenericContainer<?> registry) {
        return "http://" + registry.getHost() + ":" + registry.getMappedPort(8085);
    }

    static HttpResponse<String> register(String url, String subject) {
        return register(url, subject, "{\"schema\":\"\\\"string\\\"\"}");
    }

    static HttpResponse<String> register(String url, String subject, String body) {
        return send(HttpRequest.newBuilder(URI.create(url + "/subjects/" + subject + "/versions"))
                .POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    static HttpResponse<String> get(String url) {
        return send(HttpRequest.newBuilder(URI.create(url)));
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return HTTP.send(request.timeout(Duration.ofSeconds(60)).build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
