package io.embeddedcluster.dropin;

import static io.embeddedcluster.dropin.Containers.client;
import static io.embeddedcluster.dropin.Containers.freePort;
import static io.embeddedcluster.dropin.Containers.redis;
import static io.embeddedcluster.dropin.Containers.shell;
import static io.embeddedcluster.dropin.Containers.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectContainerResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.utility.TestcontainersConfiguration;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisCluster;

/** A served container behaves as a container in Docker. */
@Timeout(120)
@Tag("versions")
@SuppressWarnings("deprecation") // Projects still use the older API of Jedis.
class RedisContainersTest {
    @BeforeEach
    void requireNoDocker() {
        WithoutDocker.assume();
    }

    @Test
    void killLosesTheWritesSinceTheLastSnapshot() throws Throwable {
        assertThat(valueAfterKill()).isEmpty();
        with(
                "embeddedcluster.dropIn.ignore=appendonly",
                () -> assertThat(valueAfterKill()).isEqualTo("coat"));
    }

    @Test
    void fileThatTheTestkitAddsHasEachAcknowledgedWrite() throws Throwable {
        with("embeddedcluster.dropIn.ignore=appendonly", () -> {
            try (GenericContainer<?> redis = redis()) {
                redis.start();
                assertThat(shell(redis, "redis-cli config get appendfsync")).contains("always");
            }
        });
    }

    private static String valueAfterKill() throws Exception {
        try (GenericContainer<?> redis = redis()) {
            redis.start();
            shell(redis, "redis-cli set cart coat");
            redis.getDockerClient().killContainerCmd(redis.getContainerId()).exec();
            assertThat(redis.getCurrentContainerInfo().getState().getExitCodeLong())
                    .isEqualTo(137);
            redis.getDockerClient().startContainerCmd(redis.getContainerId()).exec();
            return shell(redis, "redis-cli get cart").strip();
        }
    }

    @Test
    void secondContainerForReuseIsTheFirst() throws Exception {
        Properties settings = TestcontainersConfiguration.getInstance().getUserProperties();
        settings.setProperty("testcontainers.reuse.enable", "true");
        try (GenericContainer<?> first = redis().withReuse(true);
                GenericContainer<?> second = redis().withReuse(true)) {
            first.start();
            shell(first, "redis-cli set cart coat");
            second.start();
            try (Jedis client = client(second)) {
                assertThat(client.get("cart")).isEqualTo("coat");
            }
        } finally {
            settings.remove("testcontainers.reuse.enable");
        }
    }

    @Test
    void containerOnTheHostListensAtItsOwnPort() throws IOException {
        int port = freePort();
        try (GenericContainer<?> redis =
                new GenericContainer<>("redis:7").withNetworkMode("host").withCommand("--port " + port)) {
            redis.start();
            try (Jedis client = new Jedis("localhost", port)) {
                assertThat(client.ping()).isEqualTo("PONG");
            }
        }
    }

    @Test
    void containerHasItsNamesLabelsAndAnAddress() {
        try (GenericContainer<?> redis = redis().withLabel("shop", "north")
                .withCreateContainerCmdModifier(
                        order -> order.withName("shop-cache").withHostName("cache"))) {
            redis.start();
            DockerClient docker = redis.getDockerClient();
            InspectContainerResponse seen =
                    docker.inspectContainerCmd(redis.getContainerName()).exec();
            assertThat(seen.getName()).isEqualTo("/shop-cache");
            assertThat(seen.getConfig().getHostName()).isEqualTo("cache");
            assertThat(seen.getNetworkSettings().getNetworks().values())
                    .singleElement()
                    .satisfies(network -> assertThat(network.getIpAddress()).startsWith("192.0.2."));
            assertThat(docker.listContainersCmd()
                            .withLabelFilter(Map.of("shop", "north"))
                            .exec())
                    .hasSize(1);
            assertThat(docker.listContainersCmd()
                            .withLabelFilter(Map.of("shop", "south"))
                            .exec())
                    .isEmpty();
        }
    }

    @Test
    void redisCliRunsInAShellAndAsAWait() throws Exception {
        try (GenericContainer<?> redis = redis().withCommand("--requirepass secret")
                .withEnv("LANG", "secret")
                .waitingFor(Wait.forSuccessfulCommand("redis-cli -a \"$LANG\" ping | grep -q PONG || exit 1"))) {
            redis.start();
            assertThat(shell(redis, "redis-cli ping")).startsWith("NOAUTH");
            assertThat(shell(redis, "redis-cli -e ping >/dev/null 2>&1 && echo yes || echo no"))
                    .isEqualTo("no\n");
            assertThat(
                            shell(
                                    redis,
                                    "redis-cli -a secret -n 1 rpush cart 'a $coat' a\\ hat; REDISCLI_AUTH=secret redis-cli -n 1 lrange cart 0 -1"))
                    .isEqualTo("2\na $coat\na hat\n");
            assertThat(redis.execInContainer("redis-cli", "-p", "6380", "ping").getStderr())
                    .contains("Connection refused");
            assertThatThrownBy(() -> shell(redis, "echo $(date)")).hasMessageContaining("its syntax");
        }
    }

    @Test
    void clusterOfOneNodeGetsItsSlotsFromTheTest() throws Exception {
        try (GenericContainer<?> redis = redis().withCommand("--cluster-enabled yes")) {
            redis.start();
            assertThat(shell(redis, "redis-cli cluster addslotsrange 0 16383")).isEqualTo("OK\n");
            await().until(() -> shell(redis, "redis-cli cluster info").contains("cluster_state:ok"));
            requireCluster(redis, 6379, 1);
        }
    }

    @Test
    void wholeClusterRunsInOneContainer() throws Exception {
        try (GenericContainer<?> redis = new GenericContainer<>("grokzen/redis-cluster:7.0.10")
                .withEnv("IP", "0.0.0.0")
                .withExposedPorts(7000)
                .waitingFor(Wait.forLogMessage(".*Cluster state changed: ok.*", 6))) {
            redis.start();
            requireCluster(redis, 7000, 6);
        }
    }

    private static void requireCluster(GenericContainer<?> redis, int port, int nodeCount) throws Exception {
        try (Jedis first = new Jedis(redis.getHost(), redis.getMappedPort(port));
                JedisCluster client = new JedisCluster(new HostAndPort(redis.getHost(), redis.getMappedPort(port)))) {
            assertThat(first.clusterNodes().lines()).hasSize(nodeCount);
            assertThat(client.getClusterNodes().keySet())
                    .allMatch(node -> redis.getMappedPort(HostAndPort.from(node).getPort()) > 0);
            for (String key : List.of("a", "b", "c")) {
                client.set(key, "coat");
                assertThat(shell(redis, "redis-cli -c -p " + port + " get " + key))
                        .isEqualTo("coat\n");
            }
        }
    }
}
