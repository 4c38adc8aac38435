package io.embeddedcluster.redis.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.engine.RedisEngine;
import io.embeddedcluster.redis.internal.engine.ServerPlan;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A master and two replicas, as their clients see them. */
class ReplicasTest {

    private static RedisEngine engine;

    @BeforeAll
    static void start() {
        engine = new RedisEngine(new ServerPlan(false, 1, 3, Map.of("appendonly", "yes"), 1));
    }

    @AfterAll
    static void close() {
        engine.close();
    }

    @Test
    void replicaHasWritesOfMaster() throws IOException {
        ask(1, "SET a b");

        assertThat(ask(1, "WAIT 2 0")).isEqualTo(":2\r\n");
        assertThat(ask(2, "GET a")).isEqualTo("$1\r\nb\r\n");
        assertThat(ask(3, "GET a")).isEqualTo("$1\r\nb\r\n");
    }

    @Test
    void replicaRefusesWrites() throws IOException {
        assertThat(ask(2, "SET a b")).isEqualTo("-READONLY You can't write against a read only replica.\r\n");
        assertThat(ask(2, "WAIT 0 0")).startsWith("-ERR WAIT cannot be used with replica instances.");
    }

    @Test
    void restartedReplicaGetsWhatItMissed() throws IOException {
        NodeControl replica = engine.nodes().get(2);
        replica.kill();
        ask(1, "SET missed yes");
        replica.start();

        Awaitility.await()
                .atMost(Duration.ofSeconds(10))
                .until(() -> ask(3, "GET missed").equals("$3\r\nyes\r\n"));
    }

    @Test
    void restartedMasterLoadsItsData() throws IOException {
        ask(1, "SET kept yes");
        engine.nodes().get(0).kill();
        engine.nodes().get(0).start();

        assertThat(ask(1, "GET kept")).isEqualTo("$3\r\nyes\r\n");
        Awaitility.await()
                .atMost(Duration.ofSeconds(10))
                .until(() -> ask(1, "WAIT 2 100").equals(":2\r\n"));
    }

    private static String ask(int node, String command) throws IOException {
        String[] address = engine.nodes().get(node - 1).address().split(":", 2);
        try (RawClient client = new RawClient(new InetSocketAddress(address[0], Integer.parseInt(address[1])))) {
            return client.ask(Call.command((Object[]) command.split(" ", -1)));
        }
    }
}
