package io.embeddedcluster.parity.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.SecurityProtocol;
import io.embeddedcluster.internal.launcher.command.ClusterCommands;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients in other languages use TLS, and log in. */
@Timeout(120)
class SecuredForeignClientsTest {

    private static final String PYTHON = "/usr/bin/python3";
    private static final String MODULES =
            "NODE_PATH=" + Path.of("target", "node", "node_modules").toAbsolutePath();

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER"})
    void python(String mechanism) throws Exception {
        assumeTrue(ForeignProgram.succeeds(PYTHON, "-c", "import confluent_kafka"), "needs python3-confluent-kafka");
        assertWorks(mechanism, List.of(PYTHON, ForeignProgram.source("secured.py")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER"})
    void kafkaJs(String mechanism) throws Exception {
        assumeTrue(ForeignProgram.succeeds("env", MODULES, "node", "-e", "require('kafkajs')"), "needs kafkajs");
        assertWorks(mechanism, List.of("env", MODULES, "node", ForeignProgram.source("secured.js")));
    }

    private static void assertWorks(String mechanism, List<String> command) throws Exception {
        try (Cluster cluster = Cluster.builder()
                .brokers(2)
                .kafkaVersion("3.9") // later brokers refuse SCRAM logins of librdkafka before 2.6.1
                .topic("orders", 1)
                .security(SecurityProtocol.SASL_SSL)
                .user("orders", "secret")
                .brokerConfig("sasl.enabled.mechanisms", mechanism)
                .start()) {
            String secret = mechanism.equals("OAUTHBEARER")
                    ? ClusterCommands.of(cluster).run("token orders")
                    : "secret";
            Stream<String> arguments =
                    Stream.of(cluster.bootstrapServers(), cluster.trustStore().pemPath(), mechanism, "orders", secret);
            Process process = new ProcessBuilder(
                            Stream.concat(command.stream(), arguments).toList())
                    .redirectErrorStream(true)
                    .start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
            assertThat(process.exitValue()).as(output).isZero();
        }
    }
}
