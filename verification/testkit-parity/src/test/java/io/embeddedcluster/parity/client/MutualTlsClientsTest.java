package io.embeddedcluster.parity.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.embeddedcluster.ClientCertificate;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.SecurityProtocol;
import io.embeddedcluster.parity.fixture.IsolatedClasses;
import io.embeddedcluster.parity.kafka.SecuredClientProgram;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each client shows the certificate of a user, and has the rights of this user. */
@Timeout(120)
class MutualTlsClientsTest {

    private static final String PYTHON = "/usr/bin/python3";
    private static final String MODULES =
            "NODE_PATH=" + Path.of("target", "node", "node_modules").toAbsolutePath();

    private final Cluster cluster = Cluster.builder()
            .topic("orders", 1)
            .security(SecurityProtocol.SSL)
            .brokerConfig("ssl.client.auth", "required")
            .user("shop", "secret")
            .acl("shop", "read,write topic orders")
            .acl("shop", "read group orders")
            .start();
    private final String authority = cluster.trustedCertificate().orElseThrow().pemPath();
    private final ClientCertificate certificate = cluster.users().certificate("shop");

    @TempDir
    private Path directory;

    @AfterEach
    void close() {
        cluster.close();
    }

    @ParameterizedTest
    @MethodSource("io.embeddedcluster.parity.kafka.ClientVersionsTest#versions")
    void kafkasOwnClient(String version) throws Exception {
        Path jar = Path.of(System.getProperty("kafka.clients.directory"), "kafka-clients-" + version + ".jar");
        StringWriter settings = new StringWriter();
        Properties properties = cluster.clientProperties();
        properties.setProperty("client.id", "orders");
        properties.store(settings, null);
        assertThat(IsolatedClasses.run(SecuredClientProgram.class, List.of(jar), settings.toString(), () -> {}))
                .isEqualTo(version + "\norders: [order 1]");
    }

    @Test
    void kcat() throws Exception {
        assumeTrue(ForeignProgram.succeeds("kcat", "-V"), "needs kcat");
        Path order = Files.writeString(directory.resolve("order.txt"), "kcat");
        assertSendsAnOrder(List.of(
                "kcat",
                "-P",
                "-b" + cluster.bootstrapServers(),
                "-torders",
                "-Xsecurity.protocol=ssl",
                "-Xssl.ca.location=" + authority,
                "-Xssl.certificate.location=" + certificate.pemPath(),
                "-Xssl.key.location=" + certificate.keyPemPath(),
                order.toString()));
    }

    @Test
    void python() throws Exception {
        assumeTrue(ForeignProgram.succeeds(PYTHON, "-c", "import confluent_kafka"), "needs python3-confluent-kafka");
        assertSendsAnOrder(withArguments(PYTHON, ForeignProgram.source("mutual.py")));
    }

    @Test
    void kafkaJs() throws Exception {
        assumeTrue(ForeignProgram.succeeds("env", MODULES, "node", "-e", "require('kafkajs')"), "needs kafkajs");
        assertSendsAnOrder(withArguments("env", MODULES, "node", ForeignProgram.source("mutual.js")));
    }

    private List<String> withArguments(String... command) {
        return Stream.concat(
                        Stream.of(command),
                        Stream.of(
                                cluster.bootstrapServers(), authority, certificate.pemPath(), certificate.keyPemPath()))
                .toList();
    }

    private void assertSendsAnOrder(List<String> command) throws Exception {
        Path output = directory.resolve("output.txt");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        boolean hasEnded = process.waitFor(60, TimeUnit.SECONDS);
        process.destroyForcibly();
        assertThat(hasEnded).as(Files.readString(output)).isTrue();
        assertThat(cluster.records("orders")).as(Files.readString(output)).hasSize(1);
    }
}
