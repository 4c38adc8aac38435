package io.embeddedcluster.published.fifth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.images.builder.Transferable;
import redis.clients.jedis.Jedis;

@Timeout(120)
class OtherContainersTest {
    private static final int SHORT_MILLIS = 300;

    private static GenericContainer<?> redis() {
        return new GenericContainer<>("redis:7-alpine").withExposedPorts(6379);
    }

    private static Jedis client(GenericContainer<?> redis) {
        return new Jedis(redis.getHost(), redis.getMappedPort(6379));
    }

    @Test
    void commandAndConfigFileOfRedisAct() {
        try (GenericContainer<?> valkey = new GenericContainer<>("valkey/valkey:8")
                .withExposedPorts(6379)
                .withCopyToContainer(
                        Transferable.of(String.join(
                                "\r\n",
                                "# for tests",
                                "bind 0.0.0.0",
                                "maxmemory 1mb",
                                "requirepass old",
                                "rename-command FLUSHALL \"\"",
                                "rename-command KEYS list-keys",
                                "")),
                        "/etc/valkey.conf")
                .withCommand("valkey-server /etc/valkey.conf --requirepass secret --rename-command DBSIZE size")) {
            valkey.start();

            try (Jedis client = client(valkey)) {
                assertThatThrownBy(client::ping).hasMessageStartingWith("NOAUTH");
                client.auth("secret");
                assertThat(client.configGet("maxmemory")).containsEntry("maxmemory", "1048576");
                assertThat(client.eval("return 7")).isEqualTo(7L);
                assertThatThrownBy(client::flushAll).hasMessageStartingWith("ERR unknown command");
                assertThatThrownBy(() -> client.keys("*")).hasMessageStartingWith("ERR unknown command");
                assertThat(client.sendCommand(() -> "list-keys".getBytes(StandardCharsets.UTF_8), "*"))
                        .isEqualTo(List.of());
                assertThat(client.sendCommand(() -> "size".getBytes(StandardCharsets.UTF_8)))
                        .isEqualTo(0L);
            }
        }
    }

    @Test
    void pauseRestartAndStopAreFaults() {
        try (GenericContainer<?> redis = redis()) {
            redis.start();
            int port = redis.getMappedPort(6379);
            try (Jedis client = client(redis)) {
                client.set("cart", "coat");
            }

            redis.getDockerClient().pauseContainerCmd(redis.getContainerId()).exec();
            assertThatThrownBy(() -> new Jedis("localhost", port, SHORT_MILLIS).ping())
                    .hasRootCauseInstanceOf(SocketTimeoutException.class);
            redis.getDockerClient().unpauseContainerCmd(redis.getContainerId()).exec();
            redis.getDockerClient().restartContainerCmd(redis.getContainerId()).exec();
            try (Jedis client = client(redis)) {
                assertThat(client.get("cart")).isEqualTo("coat");
            }

            redis.stop();
            assertThatThrownBy(() -> new Socket("localhost", port).close()).isInstanceOf(ConnectException.class);
        }
    }
}
