package io.embeddedcluster.redis.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.engine.RedisEngine;
import io.embeddedcluster.redis.internal.engine.ServerPlan;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code FAILOVER} and {@code WAITAOF} on a master with two replicas. */
class HandoverTest {

    private RedisEngine engine;

    @BeforeEach
    void start() {
        engine = new RedisEngine(new ServerPlan(false, 1, 3, Map.of("appendonly", "yes"), 1));
    }

    @AfterEach
    void close() {
        engine.close();
    }

    private String ask(int node, String command) throws IOException {
        String[] address = engine.nodes().get(node - 1).address().split(":", 2);
        try (RawClient client = new RawClient(new InetSocketAddress(address[0], Integer.parseInt(address[1])))) {
            return client.ask(Call.command((Object[]) command.split(" ", -1)));
        }
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await().atMost(Duration.ofSeconds(10)).until(condition);
    }

    @Test
    void replicaTakesOverWithAllData() throws IOException {
        ask(1, "SET a before");
        String target = engine.nodes().get(1).address().replace(':', ' ');

        assertThat(ask(1, "FAILOVER TO " + target)).isEqualTo("+OK\r\n");

        await(() -> ask(2, "ROLE").startsWith("*3\r\n$6\r\nmaster"));
        assertThat(ask(1, "ROLE")).startsWith("*5\r\n$5\r\nslave");
        assertThat(ask(2, "GET a")).isEqualTo("$6\r\nbefore\r\n");
        assertThat(ask(2, "SET a after")).isEqualTo("+OK\r\n");
        await(() -> ask(1, "GET a").equals("$5\r\nafter\r\n"));
        await(() -> ask(3, "GET a").equals("$5\r\nafter\r\n"));
        assertThat(ask(1, "SET a late")).startsWith("-READONLY ");
    }

    @Test
    void failoverNeedsAReplica() throws IOException {
        assertThat(ask(1, "FAILOVER TO 127.0.0.1 1"))
                .isEqualTo("-ERR FAILOVER target HOST and PORT is not a replica.\r\n");
        assertThat(ask(1, "FAILOVER TIMEOUT 100 FORCE"))
                .isEqualTo("-ERR FAILOVER with force option requires both a timeout and target HOST and IP.\r\n");
        assertThat(ask(2, "FAILOVER")).isEqualTo("-ERR FAILOVER is not valid when server is a replica.\r\n");
    }

    @Test
    void writesContinueIfNoReplicaTakesOver() throws IOException {
        engine.nodes().get(1).pause();
        engine.nodes().get(2).pause();
        ask(1, "SET a 1");

        assertThat(ask(1, "FAILOVER TIMEOUT 200")).isEqualTo("+OK\r\n");
        assertThat(ask(1, "FAILOVER")).isEqualTo("-ERR FAILOVER already in progress.\r\n");

        assertThat(ask(1, "SET a 2")).isEqualTo("+OK\r\n");
        assertThat(ask(1, "FAILOVER ABORT")).isEqualTo("-ERR No failover in progress.\r\n");
        engine.nodes().get(1).resume();
        engine.nodes().get(2).resume();
    }

    @Test
    void clientWaitsUntilItsWriteIsOnDisks() throws IOException {
        String[] address = engine.nodes().get(0).address().split(":", 2);
        try (RawClient client = new RawClient(new InetSocketAddress(address[0], Integer.parseInt(address[1])))) {
            client.ask(Call.command("SET", "a", "1"));
            assertThat(client.ask(Call.command("WAITAOF", "1", "2", "10000"))).isEqualTo("*2\r\n:1\r\n:2\r\n");
            client.ask(Call.command("SET", "a", "2"));
            assertThat(client.ask(Call.command("WAITAOF", "0", "3", "1"))).startsWith("*2\r\n:");
        }
        assertThat(ask(1, "WAITAOF 2 0 0")).isEqualTo("-ERR value is out of range, value must between 0 and 1\r\n");
        assertThat(ask(1, "WAITAOF 1 -1 0")).isEqualTo("-ERR value is out of range, must be positive\r\n");
        assertThat(ask(1, "WAITAOF 1 0 -1")).isEqualTo("-ERR timeout is negative\r\n");
        assertThat(ask(2, "WAITAOF 0 0 0")).startsWith("-ERR WAITAOF cannot be used with replica instances.");
        ask(1, "CONFIG SET appendonly no");
        assertThat(ask(1, "WAITAOF 1 0 0"))
                .isEqualTo("-ERR WAITAOF cannot be used when numlocal is set but appendonly is disabled.\r\n");
    }
}
