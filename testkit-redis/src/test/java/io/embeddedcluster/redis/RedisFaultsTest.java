package io.embeddedcluster.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.RequestLog;
import io.embeddedcluster.history.JournalEntry;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.params.SetParams;

/** The faults that a test injects into a running cluster. */
class RedisFaultsTest {

    private static final String KEY = "b";

    private final RedisCluster redis = Outages.cluster();
    private final ClusterNode master = redis.masterOf(KEY);
    private final ClusterNode replica = redis.replicasOf(master).get(0);
    private final ClusterNode other = redis.masterOf("a");

    @AfterEach
    void close() {
        redis.close();
    }

    private static Jedis connect(ClusterNode node) {
        return new Jedis(HostAndPort.from(node.address()));
    }

    @Test
    void clientFollowsAScriptedMovedAndIsSentBack() {
        try (RedisClusterClient client = RedisClusterClient.create(HostAndPort.from(master.address()))) {
            client.set(KEY, "coat");
            RequestLog detour = redis.faults().on(other).command("GET").record();
            Fault moved =
                    redis.faults().on(master).command("GET").key(KEY).once().answerMovedTo(other);

            assertThat(client.get(KEY)).isEqualTo("coat");

            assertThat(moved.description()).contains("MOVED 3300 " + other.address());
            assertThat(moved.timesFired()).isOne();
            assertThat(detour.timesFired()).isOne();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"MIGRATE", "GEORADIUS", "XREAD", "ZUNION", "SORT"})
    void requestWithoutItsKeysGetsItsErrorWhileAFaultSelectsByKey(String command) {
        redis.faults().on(master).command(command).key(KEY).dropResponse().mayNotFire();
        try (Jedis client = connect(master)) {
            assertThatThrownBy(() -> client.sendCommand(Protocol.Command.valueOf(command)))
                    .hasMessageStartingWith("ERR wrong number of arguments");
        }
    }

    @Test
    void movedNeedsAKey() {
        assertThatThrownBy(() -> redis.faults().on(master).command("GET").answerMovedTo(other))
                .hasMessage(
                        "MOVED names the slot of a key (expected: key(...) before answerMovedTo, without a pattern)");
    }

    @Test
    void scriptedErrorSpoilsATransaction() {
        Fault moved = redis.faults().on(master).command("INCR").key(KEY).once().answerMovedTo(other);
        try (Jedis client = connect(master)) {
            client.sendCommand(Protocol.Command.MULTI);
            client.sendCommand(Protocol.Command.SET, KEY, "1");
            assertThatThrownBy(() -> client.sendCommand(Protocol.Command.INCR, KEY))
                    .hasMessageStartingWith("MOVED");

            assertThatThrownBy(() -> client.sendCommand(Protocol.Command.EXEC)).hasMessageStartingWith("EXECABORT");
            assertThat(client.get(KEY)).isNull();
        }
        assertThat(moved.timesFired()).isOne();
    }

    @Test
    void scriptedErrorOfExecEndsTheTransaction() {
        Fault down = redis.faults().on(master).command("EXEC").once().answer("CLUSTERDOWN The cluster is down");
        try (Jedis client = connect(master)) {
            client.sendCommand(Protocol.Command.MULTI);
            client.sendCommand(Protocol.Command.SET, KEY, "1");
            assertThatThrownBy(() -> client.sendCommand(Protocol.Command.EXEC)).hasMessageStartingWith("CLUSTERDOWN");

            assertThat(client.get(KEY)).isNull();
        }
        assertThat(down.timesFired()).isOne();
    }

    @Test
    void frozenTopologyHidesAFailoverButNotItsRedirections() {
        try (Jedis client = connect(other);
                Jedis successor = connect(replica)) {
            Fault frozen = redis.faults().on(other).freezeTopology();
            String nodes = client.clusterNodes();
            assertThat(masterOfFirstSlot(client)).isEqualTo(master.address());

            successor.clusterFailover();
            redis.await()
                    .until(
                            other + " knows the new master",
                            () -> redirection(client).endsWith(replica.address()));

            assertThat(client.clusterNodes()).isEqualTo(nodes);
            assertThat(masterOfFirstSlot(client)).isEqualTo(master.address());
            assertThat(masterOfFirstSlot(successor)).isEqualTo(replica.address());
            assertThat(frozen.timesFired()).isEqualTo(4);

            frozen.close();
            assertThat(masterOfFirstSlot(client)).isEqualTo(replica.address());
        }
    }

    private static String masterOfFirstSlot(Jedis client) {
        List<?> ranges = (List<?>) client.sendCommand(Protocol.Command.CLUSTER, "SLOTS");
        List<?> owner = (List<?>) ((List<?>) ranges.get(0)).get(2);
        return "127.0.0.1:" + owner.get(1);
    }

    private static String redirection(Jedis client) {
        return assertThrows(JedisDataException.class, () -> client.get(KEY)).getMessage();
    }

    @Test
    void frozenTopologyOutlastsARestart() {
        Fault frozen = redis.faults().on(replica).freezeTopology();
        String nodes = Outages.nodesKnownTo(replica);

        replica.shutdown();
        assertThatThrownBy(() -> redis.faults().on(replica).freezeTopology())
                .hasMessage(replica + " is down or paused (expected: a node that answers)");
        replica.wipe();
        replica.start();

        assertThat(Outages.nodesKnownTo(replica)).isEqualTo(nodes).hasLineCount(6);
        frozen.close();
        assertThat(Outages.nodesKnownTo(replica)).hasLineCount(1);
    }

    @Test
    void singleServerHasNoTopology() {
        try (RedisCluster single = RedisCluster.builder().singleServer().start()) {
            assertThatThrownBy(() -> single.faults().on(single.node(1)).freezeTopology())
                    .hasMessage("redis-1 has no topology (expected: a node of a Redis Cluster)");
        }
    }

    @Test
    void responseIsDroppedAfterTheCommandHasRun() {
        Fault dropped = redis.faults().on(master).command("SET").key(KEY).once().dropResponse();
        try (Jedis writer = connect(master);
                Jedis reader = connect(master)) {
            writer.ping();
            writer.getConnection().setSoTimeout(100);
            assertThatThrownBy(() -> writer.set(KEY, "coat")).isInstanceOf(JedisConnectionException.class);
            redis.await().until("the value is set", () -> "coat".equals(reader.get(KEY)));
        }
        assertThat(dropped.timesFired()).isOne();
    }

    @Test
    void fullDiskMakesAMasterRefuseWrites() {
        try (Jedis client = connect(master)) {
            Fault full = redis.faults().disk(master).full();
            client.set(KEY, "accepted before the server notices");
            redis.await()
                    .until(
                            "the write has failed",
                            () -> client.info("persistence").contains("write_status:err"));

            assertThatThrownBy(() -> client.set(KEY, "coat")).hasMessageStartingWith("MISCONF");
            assertThat(full.timesFired()).isPositive();
        }
    }

    @Test
    void clockThatIsAheadEndsALeaseEarly() {
        try (Jedis client = connect(master)) {
            client.set(KEY, "lease", SetParams.setParams().ex(3_600));
            redis.faults().clock(master).ahead(Duration.ofHours(2));

            assertThat(client.get(KEY)).isNull();
        }
    }

    @ParameterizedTest
    @CsvSource({"1, true", "20, false"})
    void replicaCatchesUpFromTheBacklogIfItHasMissedLittle(int missedWrites, boolean isPartial) {
        try (Jedis client = connect(master);
                Jedis reader = connect(replica)) {
            client.set(KEY, "");
            redis.await().isFullyReplicated();
            int attachments = attachments().size();

            Fault cut = redis.faults().between(master, replica).cut();
            redis.faults().between(master, replica).reset();
            redis.await()
                    .until(
                            "the master has no replica",
                            () -> client.info("replication").contains("connected_slaves:0"));
            for (int i = 0; i < missedWrites; i++) {
                client.append(KEY, "x".repeat(100_000));
            }
            cut.close();
            redis.await().isFullyReplicated();

            assertThat(attachments().get(attachments)).endsWith("partial=" + isPartial);
            reader.readonly();
            assertThat(reader.strlen(KEY)).isEqualTo(missedWrites * 100_000L);
        }
    }

    private List<String> attachments() {
        return redis.journal().entries().stream()
                .filter(entry -> entry.kind().equals("replica-attached"))
                .map(JournalEntry::detail)
                .toList();
    }

    @Test
    void masterWithoutEnoughReplicasRefusesWrites() {
        try (Jedis client = connect(master)) {
            client.configSet("min-replicas-to-write", "1");
            assertThat(client.set(KEY, "coat")).isEqualTo("OK");

            replica.kill();
            redis.await()
                    .until("no replica counts", () -> client.info("replication").contains("min_slaves_good_slaves:0"));

            assertThatThrownBy(() -> client.set(KEY, "hat"))
                    .hasMessage("NOREPLICAS Not enough good replicas to write.");
        }
    }

    @Test
    void deadShardTakesTheClusterDownUnlessPartialCoverageIsAllowed() {
        try (Jedis client = connect(other)) {
            replica.kill();
            master.powerLoss();
            redis.await()
                    .until("the cluster is down", () -> client.clusterInfo().contains("cluster_state:fail"));
            assertThatThrownBy(() -> client.set("a", "coat")).hasMessage("CLUSTERDOWN The cluster is down");

            client.configSet("cluster-require-full-coverage", "no");
            redis.await().masterOf("a").hasMaster();

            assertThat(client.set("a", "coat")).isEqualTo("OK");
            assertThat(redirection(client)).isEqualTo("MOVED 3300 " + master.address());
        }
    }

    @Test
    void replacedMasterIsNotFullyReplicatedBeforeItKnowsItsSuccessor() {
        Fault split = redis.faults().isolate(master);
        redis.await().masterOf(KEY).isNot(master);
        assertThat(redis.topology().isFullyReplicated()).isFalse();

        split.close();
        redis.await().isFullyReplicated();

        assertThat(redis.replicasOf(replica)).containsExactly(master);
    }
}
