package io.embeddedcluster.dropin;

import static io.embeddedcluster.dropin.Containers.client;
import static io.embeddedcluster.dropin.Containers.redis;
import static io.embeddedcluster.dropin.Containers.shell;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.redis.RedisCluster;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.images.builder.Transferable;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisCluster;

/** Set-ups that projects copy from production and from guides. */
@Timeout(120)
@Tag("comparison")
@SuppressWarnings("deprecation") // Projects still use the older API of Jedis.
class OrdinarySetUpsTest {
    private static final String CLUSTER = "redis-server --cluster-enabled yes --cluster-config-file /data/nodes.conf";

    @BeforeEach
    void requireNoDocker() {
        WithoutDocker.assume();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --cluster-node-timeout 5000 --appendonly yes --dir /data | $(seq 0 16383)
            --cluster-announce-ip 127.0.0.1 --cluster-port 16379 --cluster-migration-barrier 1 --tls-port 0 | {0..16383}
            """)
    void clusterOfOneNodeStartsAndTakesItsSlots(String options, String slots) throws Exception {
        try (GenericContainer<?> redis = redis().withCommand(CLUSTER + " " + options)) {
            redis.start();
            assertThat(redis.execInContainer("bash", "-c", "redis-cli cluster addslots " + slots)
                            .getStdout())
                    .isEqualTo("OK\n");
            await().until(() -> shell(redis, "redis-cli cluster info").contains("cluster_state:ok"));
        }
    }

    @ParameterizedTest
    @CsvSource({"0-16383, 16384, ok", "0-99 200, 101, fail"})
    void nodeHasTheSlotsOfACopiedFile(String slots, int count, String state) throws Exception {
        String file = "a".repeat(40) + " :6379@16379 myself,master - 0 0 1 connected " + slots
                + "\nvars currentEpoch 1 lastVoteEpoch 0\n";
        try (GenericContainer<?> redis =
                redis().withCommand(CLUSTER).withCopyToContainer(Transferable.of(file), "/data/nodes.conf")) {
            redis.start();

            assertThat(shell(redis, "redis-cli cluster info")).contains("cluster_slots_assigned:" + count + "\r");
            await().until(() -> shell(redis, "redis-cli cluster info").contains("cluster_state:" + state));
        }
    }

    @Test
    void onlyNodeAnnouncesItsPublishedPort() throws Exception {
        try (GenericContainer<?> redis =
                redis().withCommand(CLUSTER + " --cluster-announce-ip localhost --cluster-announce-bus-port 16379")) {
            redis.start();
            int port = redis.getMappedPort(6379);
            shell(
                    redis,
                    "redis-cli -e config set cluster-announce-port " + port
                            + " && redis-cli cluster addslotsrange 0 16383");
            await().until(() -> shell(redis, "redis-cli cluster info").contains("cluster_state:ok"));

            assertThat(shell(redis, "redis-cli cluster nodes")).contains(" localhost:" + port + "@16379 myself");
            try (JedisCluster client = new JedisCluster(new HostAndPort(redis.getHost(), port))) {
                assertThat(client.set("cart", "coat")).isEqualTo("OK");
                assertThat(client.getClusterNodes()).containsOnlyKeys("localhost:" + port);
            }
        }
    }

    @Test
    void severalNodesAnnounceNoOtherAddress() throws Exception {
        assertThatThrownBy(() -> RedisCluster.builder()
                        .config("cluster-announce-port", "7000")
                        .start())
                .hasMessageContaining("a cluster of one node");
        try (GenericContainer<?> redis = new GenericContainer<>("grokzen/redis-cluster:7.0.10")) {
            redis.start();
            assertThat(shell(redis, "redis-cli -p 7000 config set cluster-announce-port 7000"))
                    .contains("only for a cluster of one node");
        }
    }

    @Test
    void shellCanStartRedis() {
        try (GenericContainer<?> redis = redis().withEnv("PASSWORD", "a b")
                .withEnv("MORE", "--hz 20 --timeout 0")
                .withCommand("sh", "-c", "exec redis-server --requirepass \"$PASSWORD\" --save '' $MORE $NONE")) {
            redis.start();
            try (Jedis client = client(redis)) {
                assertThat(client.auth("a b")).isEqualTo("OK");
            }
        }
    }

    @Test
    void userInACommentOfTheJaasFileDoesNotExist() {
        String jaas = "KafkaServer { Module required user_shop=\"a//b\" // user_old=\"c\"\n /* user_older=\"d\" */; };";
        try (GenericContainer<?> kafka = new GenericContainer<>("apache/kafka:3.9.0")
                .withEnv("KAFKA_LISTENERS", "SASL_PLAINTEXT://:9092")
                .withEnv("KAFKA_SASL_ENABLED_MECHANISMS", "PLAIN")
                .withEnv("KAFKA_OPTS", "-Djava.security.auth.login.config=/jaas.conf")
                .withCopyToContainer(Transferable.of(jaas), "/jaas.conf")) {
            kafka.start();

            assertThat(DropIn.<Cluster>clusterOf(kafka).users().names())
                    .contains("shop")
                    .doesNotContain("old", "older");
        }
    }

    @Test
    void embeddedKafkaTakesAndNamesTheProtocolBetweenBrokers() {
        PrintStream console = System.out;
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        System.setOut(new PrintStream(output, true, StandardCharsets.UTF_8));
        try {
            assertThat(Build.of(OlderProtocolTestCase.class, Map.of()).failures).isEmpty();
        } finally {
            System.setOut(console);
        }
        assertThat(output.toString(StandardCharsets.UTF_8)).contains("Without effect: inter.broker.protocol.version.");
    }

    @EmbeddedKafka(topics = "orders", brokerProperties = "inter.broker.protocol.version=3.6")
    static class OlderProtocolTestCase {
        @Test
        void test(EmbeddedKafkaBroker broker) throws Exception {
            Orders.send(broker.getBrokersAsString(), "a coat");
        }
    }
}
