package io.embeddedcluster.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.internal.engine.process.ChildProcesses;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each real client reads what each client has written. The stage {@code comparisons} installs the clients. */
@Tag("registry-clients")
@EmbeddedCluster(
        schemaRegistry = true,
        schemaRegistryConfig = "authentication.users=shop:secret",
        topics = @Topic(name = "all"))
class ForeignClientsTest {

    private static final String NATIVE = "src/test/native/";
    private static final List<Client> CLIENTS = List.of(
            new Client(
                    "python", "avro json protobuf imports", List.of("target/python/bin/python", NATIVE + "client.py")),
            new Client("node", "avro json protobuf imports", List.of("node", NATIVE + "confluent.js")),
            new Client("kafkajs", "avro json protobuf", List.of("node", NATIVE + "kafkajs.js")),
            new Client(
                    "java",
                    "avro",
                    List.of(
                            ChildProcesses.java(),
                            "-cp",
                            "target/clients/flink-sql-avro-confluent-registry.jar" + File.pathSeparator
                                    + System.getProperty("java.class.path"),
                            NATIVE + "JavaClient.java")));

    private record Client(String name, String formats, List<String> command) {}

    /** The item of each record is the name of its writer. */
    private record Written(String writer, String format, String hex) {

        /** KafkaJS leaves out the indexes of the message type, which Confluent's clients need. */
        boolean isOnlyForKafkaJs() {
            return writer.equals("kafkajs") && format.equals("protobuf");
        }
    }

    @TempDir
    private Path folder;

    @Test
    void eachClientReadsTheRecordsOfEachClient(Cluster cluster, KafkaProducer<byte[], byte[]> producer)
            throws Exception {
        List<Written> all = new ArrayList<>();
        for (Client client : CLIENTS) {
            List<Written> own = run(client, cluster, List.of(), "wrote ").stream()
                    .map(line -> line.split("=", 2))
                    .map(parts -> new Written(client.name(), parts[0], parts[1]))
                    .toList();
            assertThat(own)
                    .map(Written::format)
                    .containsExactly(client.formats().split(" ", -1));
            all.addAll(own);
        }
        cluster.schemaRegistry().kill();
        cluster.schemaRegistry().start();

        for (Client client : CLIENTS) {
            List<Written> readable = all.stream()
                    .filter(record -> client.formats().contains(record.format())
                            && (!record.isOnlyForKafkaJs() || client.name().equals("kafkajs")))
                    .toList();
            assertThat(run(client, cluster, readable, "read "))
                    .as(client.name())
                    .isEqualTo(readable.stream()
                            .map(record -> record.format() + " " + record.writer())
                            .toList());
        }
        assertThat(all.stream()
                        .map(record -> record.format() + record.hex().substring(0, 10))
                        .distinct())
                .as("one id for each format, as text and as descriptor")
                .hasSize(4);

        all.removeIf(Written::isOnlyForKafkaJs);
        all.forEach(record ->
                producer.send(new ProducerRecord<>("all", HexFormat.of().parseHex(record.hex()))));
        producer.flush();
        assertThat(cluster.records("all"))
                .zipSatisfy(
                        all,
                        (record, written) -> assertThat(record.valueText().orElseThrow())
                                .matches("(\\{\")?item\"?: ?\"" + written.writer() + "\".*"));
    }

    private List<String> run(Client client, Cluster cluster, List<Written> records, String prefix) throws Exception {
        List<String> command = new ArrayList<>(client.command());
        command.addAll(List.of(
                cluster.schemaRegistry().url(), cluster.clientProperties().getProperty("basic.auth.user.info")));
        records.forEach(record -> command.add(record.format() + "=" + record.hex()));
        Path output = folder.resolve("output");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment()
                .put(
                        "NODE_PATH",
                        Path.of("target/node/node_modules").toAbsolutePath().toString());
        Process process = builder.start();
        try {
            assertThat(process.waitFor(3, TimeUnit.MINUTES) && process.exitValue() == 0)
                    .as("%s has succeeded: %s", client.name(), Files.readString(output))
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
        return Files.readAllLines(output).stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }
}
