package io.embeddedcluster.redis.oracle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.internal.fault.EngineHandle;
import io.embeddedcluster.redis.internal.check.LossKind;
import io.embeddedcluster.redis.internal.check.LossStory;
import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.engine.RedisEngine;
import io.embeddedcluster.redis.internal.engine.ServerPlan;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Faults that make a real server lose acknowledged writes have the same result here, and the check names these writes. */
class LostWritesTest {

    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private static RedisEngine cluster() {
        return new RedisEngine(new ServerPlan(true, 3, 4, Map.of("cluster-node-timeout", "500"), 1));
    }

    private static EngineHandle handle(RedisEngine engine) {
        return new EngineHandle(engine);
    }

    private static InetSocketAddress address(RedisEngine engine, int node) {
        String[] address = engine.nodes().get(node - 1).address().split(":", 2);
        return new InetSocketAddress(address[0], Integer.parseInt(address[1]));
    }

    private static List<Bytes> command(String text) {
        return Call.command((Object[]) text.split(" ", -1));
    }

    private static String ask(InetSocketAddress server, String command) throws IOException {
        try (RawClient client = new RawClient(server)) {
            return client.ask(command(command));
        }
    }

    @Test
    void masterThatIsCutOffLosesItsWrites() throws IOException {
        try (RedisEngine engine = cluster();
                EngineHandle handle = handle(engine)) {
            int acknowledged = loseInSplit(
                    address(engine, 1),
                    address(engine, 4),
                    () -> handle.faults().isolate(handle.nodes().get(0)),
                    handle.faults()::heal);
            CheckResult result = handle.check();
            assertThat(engine.lostWrites()).hasSize(acknowledged).allSatisfy(lost -> {
                assertThat(lost.node()).isEqualTo("redis-1");
                assertThat(lost.key()).isEqualTo("b");
                assertThat(lost.cause()).isEqualTo(LossKind.CUT_OFF);
            });
            assertThat(result.summary())
                    .contains(acknowledged
                            + " writes were lost, which Redis allows: redis-1 acknowledged SET b at offset ")
                    .contains(" while it was cut off; redis-4 was promoted at offset ");
            assertThat(handle.journal().entries())
                    .filteredOn(entry -> entry.kind().equals("lost-write"))
                    .hasSize(acknowledged);
        }
    }

    @Test
    @Tag("redis-server")
    void realMasterThatIsCutOffLosesTheSameWrites() throws IOException {
        try (RealCluster real = new RealCluster()) {
            loseInSplit(real.address(1), real.address(4), real::isolateFirst, real::heal);
        }
    }

    /** The write before the split stays, and all writes during the split are lost. Returns how many of them the master has acknowledged. */
    private static int loseInSplit(InetSocketAddress master, InetSocketAddress replica, Split split, Runnable heal)
            throws IOException {
        try (RawClient client = new RawClient(master)) {
            client.ask(command("SET b before"));
            assertThat(client.ask(command("WAIT 1 5000"))).isEqualTo(":1\r\n");
            split.begin();
            int acknowledged = 0;
            String reply = client.ask(command("SET b during"));
            for (; reply.equals("+OK\r\n"); reply = client.ask(command("SET b " + acknowledged))) {
                acknowledged++;
            }
            assertThat(reply).isEqualTo("-CLUSTERDOWN The cluster is down\r\n");
            awaitRole(replica, "master");
            heal.run();
            awaitRole(master, "slave");

            assertThat(acknowledged).isPositive();
            assertThat(ask(replica, "GET b")).isEqualTo("$6\r\nbefore\r\n");
            client.ask(command("READONLY"));
            await().atMost(PATIENCE).until(() -> ask(master, "CLUSTER INFO").contains("cluster_state:ok"));
            assertThat(client.ask(command("GET b"))).isEqualTo("$6\r\nbefore\r\n");
            return acknowledged;
        }
    }

    private interface Split {
        void begin() throws IOException;
    }

    private static void awaitRole(InetSocketAddress server, String role) {
        await().atMost(PATIENCE).until(() -> {
            String reply = ask(server, "ROLE");
            return reply.contains(role) && (role.equals("master") || reply.contains("connected"));
        });
    }

    @Test
    @Tag("redis-server")
    void realMasterThatWakesFromAPauseLosesTheSameWrite() throws IOException {
        try (RealCluster real = new RealCluster()) {
            loseInPause(real.address(1), real.address(4), () -> real.signal(1, "STOP"), () -> real.signal(1, "CONT"));
        }
    }

    @Test
    void masterThatWakesFromAPauseLosesWhatWaitedInItsSockets() throws IOException {
        try (RedisEngine engine = cluster()) {
            loseInPause(
                    address(engine, 1),
                    address(engine, 4),
                    engine.nodes().get(0)::pause,
                    engine.nodes().get(0)::resume);

            assertThat(engine.check().isValid()).isTrue();
            assertThat(engine.lostWrites())
                    .singleElement()
                    .extracting(LossStory::command, LossStory::key, LossStory::cause)
                    .containsExactly("SET", "b", LossKind.REPLACED);
        }
    }

    private static void loseInPause(
            InetSocketAddress master, InetSocketAddress replica, Runnable pause, Runnable resume) throws IOException {
        try (RawClient client = new RawClient(master)) {
            client.ask(command("SET b before"));
            assertThat(client.ask(command("WAIT 1 5000"))).isEqualTo(":1\r\n");

            pause.run();
            client.send(command("SET b late"));
            awaitRole(replica, "master");
            resume.run();

            assertThat(client.read()).isEqualTo("+OK\r\n");
            awaitRole(master, "slave");
            assertThat(ask(replica, "GET b")).isEqualTo("$6\r\nbefore\r\n");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "no, always, false, STARTED_EMPTY",
        "yes, always, false,",
        "yes, always, true,",
        "yes, everysec, false,",
        "yes, no, false,"
    })
    void restartLosesWhatIsNotOnTheDisk(String appendOnly, String policy, boolean isPowerLoss, LossKind cause)
            throws IOException {
        try (RedisEngine engine = new RedisEngine(
                new ServerPlan(false, 1, 1, Map.of("appendonly", appendOnly, "appendfsync", policy), 1))) {
            ask(address(engine, 1), "SET a 1");

            if (isPowerLoss) {
                engine.nodes().get(0).powerLoss();
            } else {
                engine.nodes().get(0).kill();
            }
            engine.nodes().get(0).start();

            assertThat(ask(address(engine, 1), "GET a")).isEqualTo(cause == null ? "$1\r\n1\r\n" : "$-1\r\n");
            assertThat(engine.lostWrites())
                    .extracting(LossStory::cause)
                    .isEqualTo(cause == null ? List.of() : List.of(cause));
            assertThat(engine.check().isValid()).isTrue();
        }
    }
}
