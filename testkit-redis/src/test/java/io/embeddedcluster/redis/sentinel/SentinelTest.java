package io.embeddedcluster.redis.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.Lifetime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;

/** The actions and replies of sentinels. The deep stage also runs this class with the engine {@code redis}, so real sentinels do the same. */
@Tag("slow")
@EmbeddedRedis(
        cluster = false,
        replicasPerMaster = 2,
        sentinels = 3,
        sentinelConfig = {"master-name=shop", "quorum=1"},
        lifetime = Lifetime.METHOD)
class SentinelTest {

    private static Jedis connect(ClusterNode node) {
        return new Jedis(
                HostAndPort.from(node.address()),
                DefaultJedisClientConfig.builder().timeoutMillis(30_000).build());
    }

    private static String masterAt(ClusterNode sentinel) {
        try (Jedis client = connect(sentinel)) {
            return String.join(":", client.sentinelGetMasterAddrByName("shop"));
        }
    }

    private static String ask(Jedis client, String... words) {
        try {
            return String.valueOf(SafeEncoder.encodeObject(client.sendCommand(
                    () -> SafeEncoder.encode(words[0]), Arrays.copyOfRange(words, 1, words.length))));
        } catch (JedisDataException error) {
            return error.getMessage();
        }
    }

    @Test
    void sentinelDescribesTheNodesAndHasNoData(RedisCluster redis) {
        String common =
                "name ip port runid flags link-pending-commands link-refcount last-ping-sent last-ok-ping-reply last-ping-reply down-after-milliseconds ";
        String ofServer = common + "info-refresh role-reported role-reported-time ";
        try (Jedis client = connect(redis.sentinels().get(0))) {
            assertThat(client.sentinelMasters().get(0))
                    .containsOnlyKeys((ofServer
                                    + "config-epoch num-slaves num-other-sentinels quorum failover-timeout parallel-syncs")
                            .split(" ", -1))
                    .containsAllEntriesOf(
                            Map.of("name", "shop", "num-slaves", "2", "num-other-sentinels", "2", "quorum", "1"));
            assertThat(client.sentinelReplicas("shop"))
                    .allSatisfy(replica -> assertThat(replica)
                            .containsOnlyKeys((ofServer
                                            + "master-link-down-time master-link-status master-host master-port slave-priority slave-repl-offset replica-announced")
                                    .split(" ", -1)))
                    .map(replica -> replica.get("ip") + ":" + replica.get("port"))
                    .containsExactlyInAnyOrder(
                            redis.node(2).address(), redis.node(3).address());
            assertThat(client.sentinelSentinels("shop").get(0))
                    .containsOnlyKeys((common + "last-hello-message voted-leader voted-leader-epoch").split(" ", -1));
            assertThat(client.info())
                    .contains(
                            "redis_mode:sentinel",
                            "master0:name=shop,status=ok,address="
                                    + redis.node(1).address() + ",slaves=2,sentinels=3");
            assertThat(ask(client, "ROLE")).isEqualTo("[sentinel, [shop]]");
            assertThat(ask(client, "HELLO", "2")).endsWith("mode, sentinel, modules, []]");
            assertThat(ask(client, "SENTINEL", "CKQUORUM", "shop"))
                    .isEqualTo("OK 3 usable Sentinels. Quorum and failover authorization can be reached");
            assertThat(ask(client, "SENTINEL", "MASTER", "other")).isEqualTo("ERR No such master with that name");
            assertThat(ask(client, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", "other"))
                    .isEqualTo("null");
            assertThat(ask(client, "PUBLISH", "news", "1"))
                    .isEqualTo("ERR Only HELLO messages are accepted by Sentinel instances.");
            assertThat(List.of("GET", "SELECT", "QUIT"))
                    .allMatch(name -> ask(client, name, "0").startsWith("ERR unknown command"));
        }
    }

    @Test
    void preferredReplicaTakesOverAndAllNodesKeepTheirRolesAtARestart(RedisCluster redis) {
        ClusterNode sentinel = redis.sentinels().get(0);
        try (Jedis replica = connect(redis.node(3))) {
            replica.configSet("replica-priority", "1");
        }
        redis.await()
                .until(
                        "all sentinels know the priority",
                        () -> redis.sentinels().stream().allMatch(node -> {
                            try (Jedis client = connect(node)) {
                                return client.sentinelReplicas("shop").stream()
                                        .anyMatch(replica ->
                                                replica.get("slave-priority").equals("1"));
                            }
                        }));
        try (Jedis subscriber = connect(sentinel)) {
            ask(subscriber, "SUBSCRIBE", "+switch-master");

            redis.node(1).kill();

            assertThat(SafeEncoder.encodeObject(subscriber.getConnection().getOne()))
                    .isEqualTo(List.of(
                            "message",
                            "+switch-master",
                            ("shop " + redis.node(1).address() + " "
                                            + redis.node(3).address())
                                    .replace(':', ' ')));
        }
        redis.node(1).start();
        redis.await().isRecovered();
        ClusterNode master = redis.masterOf("any");
        redis.sentinels().forEach(ClusterNode::kill);
        redis.servers().forEach(ClusterNode::kill);

        redis.servers().forEach(ClusterNode::start);
        redis.await().isFullyReplicated();
        assertThat(redis.replicasOf(master)).hasSize(2);
        redis.restart(redis.sentinels());
        assertThat(masterAt(sentinel)).isEqualTo(master.address());
    }

    @Test
    void quorumWithoutAMajorityPromotesNoReplica(RedisCluster redis) {
        List<ClusterNode> sentinels = redis.sentinels();
        sentinels.subList(1, 3).forEach(ClusterNode::kill);
        try (Jedis subscriber = connect(sentinels.get(0));
                Jedis client = connect(sentinels.get(0))) {
            ask(subscriber, "SUBSCRIBE", "-failover-abort-not-elected");

            redis.node(1).kill();

            assertThat(SafeEncoder.encodeObject(subscriber.getConnection().getOne())
                            .toString())
                    .contains("master shop");
            assertThat(client.sentinelMaster("shop").get("flags")).startsWith("s_down,o_down,master");
            assertThat(ask(client, "SENTINEL", "CKQUORUM", "shop"))
                    .isEqualTo(
                            "NOQUORUM 1 usable Sentinels. Not enough available Sentinels to reach the majority and authorize a failover");
        }
        assertThat(masterAt(sentinels.get(0))).isEqualTo(redis.node(1).address());

        sentinels.get(1).start();
        assertThat(redis.await().masterOf("any").isNot(redis.node(1))).isIn(redis.node(2), redis.node(3));
    }

    @Test
    void sentinelInTheMinorityNamesTheOldMasterWhoseWritesAreLost(RedisCluster redis) {
        ClusterNode former = redis.node(1);
        List<ClusterNode> sentinels = redis.sentinels();
        try (Jedis client = connect(former)) {
            try (Fault split = redis.faults()
                    .split(
                            Set.of(former, sentinels.get(0)),
                            Set.of(redis.node(2), redis.node(3), sentinels.get(1), sentinels.get(2)))) {
                redis.await().masterOf("cart").isNot(former);
                client.set("cart", "coat");

                assertThat(masterAt(sentinels.get(0))).isEqualTo(former.address());
                assertThat(split.timesFired()).isPositive();
            }
            redis.await().isRecovered();

            assertThatThrownBy(client::ping).isInstanceOf(JedisConnectionException.class);
        }
        try (Jedis client = connect(former)) {
            assertThat(client.get("cart")).isNull();
            assertThat(ask(client, "SET", "cart", "hat")).startsWith("READONLY");
        }
    }

    @Test
    void plannedFailoverKeepsTheNewRoles(RedisCluster redis) {
        redis.faults().failOver(redis.node(1)).close();
        redis.await().isRecovered();

        assertThat(redis.replicasOf(redis.masterOf("any"))).contains(redis.node(1));
    }
}
