package io.embeddedcluster.parity.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.ClusterBuilder;
import io.embeddedcluster.SecurityProtocol;
import io.embeddedcluster.internal.launcher.command.ClusterCommands;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Clients in other languages send and read an order with each protocol and each mechanism. */
@Timeout(120)
@Tag("comparison")
class SecuredForeignClientsTest {

    private static final String PYTHON = "/usr/bin/python3";
    private static final String MODULES =
            "NODE_PATH=" + Path.of("target", "node", "node_modules").toAbsolutePath();

    /** Debian's librdkafka cannot fetch tokens. The script of CI installs this kcat, whose librdkafka can. */
    private static final String KCAT_WITH_OIDC =
            Path.of("target", "kcat", "bin", "kcat").toAbsolutePath().toString();

    private static final String OAUTHBEARER = "OAUTHBEARER";
    private static final String PASSWORD = "secret";
    private static final String NONE = "none";

    static Stream<Arguments> logins() {
        return Stream.of(SecurityProtocol.values())
                .flatMap(protocol -> (protocol.name().startsWith("SASL")
                                ? Stream.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", OAUTHBEARER)
                                : Stream.of(NONE))
                        .map(mechanism -> Arguments.of(protocol, mechanism)));
    }

    @ParameterizedTest
    @MethodSource("logins")
    void python(SecurityProtocol protocol, String mechanism) throws Exception {
        assumeTrue(ForeignProgram.succeeds(PYTHON, "-c", "import confluent_kafka"), "needs python3-confluent-kafka");
        assertWorks(
                protocol,
                mechanism,
                List.of(PYTHON, ForeignProgram.source("secured.py")),
                SecuredForeignClientsTest::token);
    }

    @ParameterizedTest
    @MethodSource("logins")
    void kafkaJs(SecurityProtocol protocol, String mechanism) throws Exception {
        assumeTrue(ForeignProgram.succeeds("env", MODULES, "node", "-e", "require('kafkajs')"), "needs kafkajs");
        assertWorks(
                protocol,
                mechanism,
                List.of("env", MODULES, "node", ForeignProgram.source("secured.js")),
                SecuredForeignClientsTest::token);
    }

    @ParameterizedTest
    @MethodSource("logins")
    void kcat(SecurityProtocol protocol, String mechanism) throws Exception {
        String kcat = mechanism.equals(OAUTHBEARER) ? KCAT_WITH_OIDC : "kcat";
        assumeTrue(ForeignProgram.succeeds(kcat, "-V"), "needs " + kcat);
        assertWorks(
                protocol,
                mechanism,
                List.of("bash", ForeignProgram.source("secured.sh"), kcat),
                cluster -> List.of(PASSWORD, cluster.users().tokens().url()));
    }

    private static List<String> token(Cluster cluster) {
        return List.of(ClusterCommands.of(cluster).run("token orders"));
    }

    /** @param forOAuth returns the arguments that replace the password if the mechanism is OAUTHBEARER */
    private static void assertWorks(
            SecurityProtocol protocol, String mechanism, List<String> program, Function<Cluster, List<String>> forOAuth)
            throws Exception {
        ClusterBuilder builder = Cluster.builder().brokers(2).topic("orders", 1).security(protocol);
        if (!mechanism.equals(NONE)) {
            builder.user("orders", PASSWORD).brokerConfig("sasl.enabled.mechanisms", mechanism);
        }
        if (mechanism.startsWith("SCRAM")) {
            builder.kafkaVersion("3.9"); // later brokers refuse SCRAM logins of librdkafka before 2.6.1
        }
        try (Cluster cluster = builder.start()) {
            String authority = protocol.name().endsWith("SSL")
                    ? cluster.trustedCertificate().orElseThrow().pemPath()
                    : NONE;
            List<String> command = new ArrayList<>(program);
            command.addAll(List.of(cluster.bootstrapServers(), protocol.name(), authority, mechanism, "orders"));
            command.addAll(mechanism.equals(OAUTHBEARER) ? forOAuth.apply(cluster) : List.of(PASSWORD));
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
            assertThat(process.exitValue()).as(output).isZero();
        }
    }
}
