package io.embeddedcluster.parity.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.SecurityProtocol;
import io.embeddedcluster.TopicSpec;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs kcat on our brokers. It uses librdkafka, as the clients for Python, Node, Go and .NET do. */
@Timeout(120)
class KcatTest {

    private static final String TOPIC = "numbers";

    @TempDir
    private Path directory;

    @BeforeEach
    void needsKcat() throws Exception {
        assumeTrue(ForeignProgram.succeeds("kcat", "-V"), "needs the Debian package kcat");
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "gzip", "snappy", "lz4", "zstd"})
    void everyNumberIsReadOnceInOrderAlthoughALeaderDies(String codec) throws Exception {
        try (Cluster cluster = start()) {
            Program producer =
                    new Program(cluster, "-P", "-t", TOPIC, "-p", "0", "-z", codec, "-X", "enable.idempotence=true");
            try (Writer numbers = producer.input()) {
                write(numbers, 0, 1_000);
                await().atMost(Duration.ofSeconds(30))
                        .until(() -> !cluster.records(TOPIC).isEmpty());
                // If all followers have left the ISR for a while, no other broker can become the leader.
                cluster.await().topic(TOPIC).isFullyInSync();
                Broker leader = cluster.leaderOf(TOPIC, 0);
                leader.kill();
                write(numbers, 1_000, 2_000);
                cluster.await().leaderOf(TOPIC, 0).isNot(leader);
            }
            producer.assertSucceeds();

            Program consumer = new Program(cluster, "-C", "-t", TOPIC, "-p", "0", "-o", "beginning", "-e", "-q");
            assertThat(consumer.assertSucceeds().lines().map(Integer::valueOf))
                    .isEqualTo(IntStream.range(0, 2_000).boxed().toList());
            cluster.check();
        }
    }

    @Test
    void aGroupReadsEachNumberOnceAlthoughItsCoordinatorDies() throws Exception {
        try (Cluster cluster = start()) {
            produce(cluster, 0, 1_000);
            Program reader = read(cluster, 2_000);
            cluster.await()
                    .group("readers")
                    .matches("has committed", group -> !group.partitions().isEmpty());
            Broker coordinator = cluster.coordinatorOf("readers");
            coordinator.kill();
            cluster.await().topic(TOPIC).hasLeaders();
            produce(cluster, 1_000, 2_001);

            assertThat(reader.assertSucceeds()).isEqualTo(numbers(0, 2_000));
            assertThat(read(cluster, 1).assertSucceeds()).isEqualTo(numbers(2_000, 2_001));
        }
    }

    /** Brokers before 4.0 accept the SCRAM logins of each version of librdkafka, and later brokers those since 2.6.1. */
    @ParameterizedTest
    @CsvSource({"PLAIN,4.4", "SCRAM-SHA-512,3.9"})
    void logsInOverTls(String mechanism, String kafkaVersion) throws Exception {
        try (Cluster cluster = Cluster.builder()
                .kafkaVersion(kafkaVersion)
                .topic(TOPIC, 1)
                .security(SecurityProtocol.SASL_SSL)
                .user("orders", "secret")
                .start()) {
            String[] login = {
                "-X", "security.protocol=sasl_ssl",
                "-X",
                        "ssl.ca.location="
                                + cluster.trustedCertificate().orElseThrow().pemPath(),
                "-X", "sasl.mechanism=" + mechanism,
                "-X", "sasl.username=orders",
                "-X", "sasl.password=secret"
            };
            assertThat(new Program(cluster, append(login, "-L")).assertSucceeds())
                    .contains("topic \"" + TOPIC + "\" with 1 partitions");
        }
    }

    /** kcat has no option that takes a token. It can only make an unsigned token itself. */
    @Test
    void itsUnsignedTokenIsRefused() throws Exception {
        try (Cluster cluster = Cluster.builder()
                .security(SecurityProtocol.SASL_PLAINTEXT)
                .user("orders", "secret")
                .brokerConfig("sasl.enabled.mechanisms", "OAUTHBEARER")
                .start()) {
            Program kcat = new Program(
                    cluster,
                    "-Xsecurity.protocol=sasl_plaintext",
                    "-Xsasl.mechanism=OAUTHBEARER",
                    "-Xenable.sasl.oauthbearer.unsecure.jwt=true",
                    "-Xsasl.oauthbearer.config=principal=orders",
                    "-L");
            try {
                cluster.await()
                        .until(
                                "a broker refuses the token",
                                () -> cluster.journal().entries().toString().contains("the token has no signature"));
            } finally {
                kcat.process.destroyForcibly();
            }
        }
    }

    private static String[] append(String[] arguments, String last) {
        return Stream.concat(Stream.of(arguments), Stream.of(last)).toArray(String[]::new);
    }

    private void produce(Cluster cluster, int from, int to) throws Exception {
        Program producer = new Program(cluster, "-P", "-t", TOPIC);
        try (Writer numbers = producer.input()) {
            write(numbers, from, to);
        }
        producer.assertSucceeds();
    }

    /** Reads this many numbers as a member of the group. */
    private Program read(Cluster cluster, int count) throws IOException {
        return new Program(
                cluster,
                "-X",
                "auto.offset.reset=earliest",
                "-X",
                "auto.commit.interval.ms=100",
                "-q",
                "-c",
                Integer.toString(count),
                "-G",
                "readers",
                TOPIC);
    }

    private static String numbers(int from, int to) {
        return IntStream.range(from, to).mapToObj(number -> number + "\n").collect(Collectors.joining());
    }

    @Test
    void listsBrokersTopicsAndLeaders() throws Exception {
        try (Cluster cluster = start()) {
            assertThat(new Program(cluster, "-L").assertSucceeds())
                    .contains(" 3 brokers:", " topic \"" + TOPIC + "\" with 1 partitions:")
                    .contains(
                            "partition 0, leader " + cluster.leaderOf(TOPIC, 0).id() + ",");
        }
    }

    private static Cluster start() {
        return Cluster.builder()
                .brokers(3)
                .quorum(3)
                .topic(TopicSpec.of(TOPIC, 1, 3).withConfig("min.insync.replicas", "2"))
                .start();
    }

    private static void write(Writer numbers, int from, int to) throws IOException {
        for (int number = from; number < to; number++) {
            numbers.append(Integer.toString(number)).append('\n');
        }
        numbers.flush();
    }

    /** A running kcat. Its output goes to files, so that kcat never waits for a reader. */
    private final class Program {

        private final Path output;
        private final Path errors;
        private final Process process;

        Program(Cluster cluster, String... arguments) throws IOException {
            output = Files.createTempFile(directory, "kcat", ".out");
            errors = Files.createTempFile(directory, "kcat", ".err");
            List<String> command = Stream.concat(
                            Stream.of("kcat", "-b", cluster.bootstrapServers()), Stream.of(arguments))
                    .toList();
            process = new ProcessBuilder(command)
                    .redirectOutput(output.toFile())
                    .redirectError(errors.toFile())
                    .start();
        }

        Writer input() {
            return process.outputWriter();
        }

        /** {@return the whole output; the program must end soon and with success} */
        String assertSucceeds() throws Exception {
            try {
                assertThat(process.waitFor(60, TimeUnit.SECONDS))
                        .as("kcat ends")
                        .isTrue();
                assertThat(process.exitValue()).as(Files.readString(errors)).isZero();
                return Files.readString(output);
            } finally {
                process.destroyForcibly();
            }
        }
    }
}
