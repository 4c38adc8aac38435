package io.embeddedcluster.redis.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.engine.RedisEngine;
import io.embeddedcluster.redis.internal.engine.ServerPlan;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;

/** A cluster of three masters, each with a replica, as its clients see it. */
class ClusterTest {

    private RedisEngine engine;

    @BeforeEach
    void start() {
        engine = new RedisEngine(new ServerPlan(true, 3, 6, Map.of("cluster-node-timeout", "500"), 1));
    }

    @AfterEach
    void close() {
        engine.close();
    }

    private String ask(int node, String command) throws IOException {
        try (RawClient client = new RawClient(address(node))) {
            return client.ask(Call.command((Object[]) command.split(" ", -1)));
        }
    }

    private InetSocketAddress address(int node) {
        String[] address = engine.nodes().get(node - 1).address().split(":", 2);
        return new InetSocketAddress(address[0], Integer.parseInt(address[1]));
    }

    @Test
    void eachNodeServesItsSlots() throws IOException {
        assertThat(ask(1, "SET b 1")).isEqualTo("+OK\r\n");
        assertThat(ask(2, "GET b"))
                .isEqualTo("-MOVED 3300 " + engine.nodes().get(0).address() + "\r\n");
        assertThat(ask(4, "GET b"))
                .isEqualTo("-MOVED 3300 " + engine.nodes().get(0).address() + "\r\n");
    }

    @Test
    void nodeTellsItsRole() throws IOException {
        assertThat(ask(1, "HELLO")).contains("mode\r\n$7\r\ncluster\r\n", "role\r\n$6\r\nmaster\r\n");
        assertThat(ask(4, "HELLO")).contains("mode\r\n$7\r\ncluster\r\n", "role\r\n$7\r\nreplica\r\n");
    }

    @Test
    void clientFindsTheReplicaOfAKilledMaster() {
        NodeControl master = engine.nodes().get(0);
        try (RedisClusterClient client = RedisClusterClient.builder()
                .nodes(Set.of(new HostAndPort("127.0.0.1", address(2).getPort())))
                .maxAttempts(20)
                .build()) {
            client.set("b", "before");
            Awaitility.await().until(() -> ask(1, "WAIT 1 100").equals(":1\r\n"));

            master.kill();

            Awaitility.await()
                    .atMost(Duration.ofSeconds(20))
                    .ignoreExceptions()
                    .until(() -> client.get("b").equals("before"));
            assertThat(ask(4, "ROLE")).startsWith("*3\r\n$6\r\nmaster");
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void manualFailoverKeepsAllWrites() throws IOException {
        ask(1, "SET b 1");

        assertThat(ask(4, "CLUSTER FAILOVER")).isEqualTo("+OK\r\n");

        Awaitility.await()
                .atMost(Duration.ofSeconds(10))
                .until(() -> ask(4, "GET b").equals("$1\r\n1\r\n"));
        Awaitility.await()
                .atMost(Duration.ofSeconds(10))
                .until(() -> ask(1, "GET b").startsWith("-MOVED 3300 "));
    }

    @Test
    @Tag("redis-server")
    void redisCliFindsNoProblem() throws IOException {
        assertThat(redisCli("--cluster", "check", engine.nodes().get(0).address()))
                .contains("[OK] All nodes agree about slots configuration.", "[OK] All 16384 slots covered.");
    }

    @Test
    @Tag("redis-server")
    void redisCliConnectsNodes() throws IOException {
        try (RedisEngine unconnected =
                new RedisEngine(new ServerPlan(true, 0, 6, Map.of("cluster-node-timeout", "500"), 2))) {
            List<String> arguments = new ArrayList<>(List.of("--cluster", "create"));
            unconnected.nodes().forEach(node -> arguments.add(node.address()));
            arguments.addAll(List.of("--cluster-replicas", "1", "--cluster-yes"));

            assertThat(redisCli(arguments.toArray(String[]::new)))
                    .contains("[OK] All nodes agree about slots configuration.", "[OK] All 16384 slots covered.");
        }
    }

    /** {@return all that redis-cli prints} */
    static String redisCli(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("timeout", "60", "redis-cli"));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
