package io.embeddedcluster.parity.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A worker of Kafka Connect in distributed mode. It is a separate process with an HTTP interface. */
final class ConnectWorker implements AutoCloseable {

    private static final Pattern ADDRESS = Pattern.compile("advertising URL http://([^/]+)/");

    private final HttpClient http = HttpClient.newHttpClient();
    private final Path output;
    private final Process process;

    /** Starts a worker of the group {@code connect}, whose source connectors write exactly once. */
    ConnectWorker(Path directory, String name, String bootstrapServers) throws IOException {
        String config = """
                bootstrap.servers=%s
                group.id=connect
                config.storage.topic=connect-configs
                offset.storage.topic=connect-offsets
                status.storage.topic=connect-status
                exactly.once.source.support=enabled
                offset.flush.interval.ms=100
                listeners=http://127.0.0.1:0
                key.converter=org.apache.kafka.connect.storage.StringConverter
                value.converter=org.apache.kafka.connect.storage.StringConverter
                plugin.discovery=service_load
                plugin.path=%s
                session.timeout.ms=2000
                heartbeat.interval.ms=200
                scheduled.rebalance.max.delay.ms=0
                """.formatted(bootstrapServers, System.getProperty("connect.plugins.directory"));
        Path properties = Files.writeString(directory.resolve(name + ".properties"), config);
        output = directory.resolve(name + ".log");
        process = KafkaProcess.start(output, "org.apache.kafka.connect.cli.ConnectDistributed", properties.toString());
    }

    /** {@return the host and the port, when the worker listens} */
    String address() {
        return await().atMost(Duration.ofSeconds(60))
                .until(() -> ADDRESS.matcher(Files.readString(output)), Matcher::find)
                .group(1);
    }

    /**
     * Creates a connector. Repeats the request until it succeeds, because the worker refuses it for a while after a change of the group.
     */
    void createConnector(String name, String config) {
        HttpRequest request = request(name + "/config")
                .header("Content-Type", "application/json")
                .PUT(BodyPublishers.ofString(config))
                .build();
        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            HttpResponse<String> response = http.send(request, BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isIn(200, 201);
        });
    }

    /** {@return the address of the worker that runs the only task of a connector; waits until there is one} */
    String workerOfTask(String connector) {
        Pattern running = Pattern.compile("\"tasks\":\\[\\{\"id\":0,\"state\":\"RUNNING\",\"worker_id\":\"([^\"]+)\"");
        HttpRequest request = request(connector + "/status").build();
        return await().atMost(Duration.ofSeconds(60))
                .until(
                        () -> running.matcher(
                                http.send(request, BodyHandlers.ofString()).body()),
                        Matcher::find)
                .group(1);
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://" + address() + "/connectors/" + path))
                .timeout(Duration.ofSeconds(30));
    }

    /** Kills the process. */
    @Override
    public void close() {
        process.destroyForcibly();
    }
}
