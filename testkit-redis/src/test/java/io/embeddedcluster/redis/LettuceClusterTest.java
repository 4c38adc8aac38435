package io.embeddedcluster.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.RequestLog;
import io.lettuce.core.ReadFrom;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import io.lettuce.core.cluster.api.sync.RedisAdvancedClusterCommands;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lettuce in a cluster with faults, with and without the refresh of its topology. */
@SuppressWarnings(
        "deprecation") // Lettuce 7 has the triggers on by default, and deprecates the method that turns them on.
@Tag("slow")
@Tag("versions")
class LettuceClusterTest {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final RedisCluster redis = Outages.cluster();
    private final RedisClusterClient client = RedisClusterClient.create(redis.nodes().stream()
            .map(node -> RedisURI.create("redis://" + node.address()))
            .toList());

    @AfterEach
    void close() {
        client.shutdown();
        redis.close();
    }

    @Test
    void adaptiveRefreshFindsEachNewMaster() {
        RedisAdvancedClusterCommands<String, String> commands =
                connect(adaptive()).sync();
        List<String> stages = new ArrayList<>();

        Outages.cause(redis, stage -> {
            // The failed attempts are the triggers of the refresh.
            awaitSuccess(() -> commands.llen(Outages.KEY) == stages.size());
            stages.add(stage);
            commands.rpush(Outages.KEY, stage);
            assertThat(commands.lrange(Outages.KEY, 0, -1)).isEqualTo(stages);
        });
    }

    @Test
    void withoutRefreshOnlyRedirectionsLeadToANewMaster() throws ReflectiveOperationException {
        RedisAdvancedClusterCommands<String, String> commands =
                connect(withoutRefresh()).sync();
        List<String> stages = new ArrayList<>();

        Outages.cause(redis, stage -> {
            if (stage.equals("killed")) {
                assertThatThrownBy(() -> commands.llen(Outages.KEY)).isInstanceOf(RedisException.class);
                return;
            }
            // The client connects to the restarted server again after a pause.
            awaitSuccess(() -> commands.llen(Outages.KEY) == stages.size());
            stages.add(stage);
            commands.rpush(Outages.KEY, stage);
            assertThat(commands.lrange(Outages.KEY, 0, -1)).isEqualTo(stages);
        });
    }

    @Test
    void readsGoToTheReplicaOfEachNewMaster() {
        StatefulRedisClusterConnection<String, String> connection = connect(adaptive());
        connection.setReadFrom(ReadFrom.REPLICA);
        RedisAdvancedClusterCommands<String, String> commands = connection.sync();

        Outages.cause(redis, stage -> {
            client.refreshPartitions();
            awaitSuccess(() -> commands.set(Outages.KEY, stage).equals("OK"));
            List<ClusterNode> replicas = redis.replicasOf(redis.masterOf(Outages.KEY));
            if (stage.equals("killed")) {
                assertThat(replicas).isEmpty();
                assertThatThrownBy(() -> commands.get(Outages.KEY)).isInstanceOf(RedisException.class);
                return;
            }
            redis.await().isFullyReplicated();
            try (RequestLog reads =
                    redis.faults().on(replicas.get(0)).command("GET").record()) {
                awaitSuccess(() -> stage.equals(commands.get(Outages.KEY)));
                assertThat(reads.timesFired()).isPositive();
            }
        });
    }

    private static ClusterTopologyRefreshOptions adaptive() {
        return ClusterTopologyRefreshOptions.builder()
                .enableAllAdaptiveRefreshTriggers()
                .adaptiveRefreshTriggersTimeout(Duration.ofMillis(100))
                .build();
    }

    /** Only Lettuce 7 has a method that turns the triggers off. In Lettuce 6, they are off by default. */
    private static ClusterTopologyRefreshOptions withoutRefresh() throws ReflectiveOperationException {
        ClusterTopologyRefreshOptions.Builder builder = ClusterTopologyRefreshOptions.builder();
        for (Method method : builder.getClass().getMethods()) {
            if (method.getName().equals("disableAllAdaptiveRefreshTriggers")) {
                method.invoke(builder);
            }
        }
        ClusterTopologyRefreshOptions options = builder.build();
        assertThat(options.getAdaptiveRefreshTriggers()).isEmpty();
        return options;
    }

    /** The client refuses a command for a dead server at once. By default, the command would wait for a minute. */
    private StatefulRedisClusterConnection<String, String> connect(ClusterTopologyRefreshOptions refresh) {
        client.setOptions(ClusterClientOptions.builder()
                .topologyRefreshOptions(refresh)
                .disconnectedBehavior(ClusterClientOptions.DisconnectedBehavior.REJECT_COMMANDS)
                .build());
        return client.connect();
    }

    private static void awaitSuccess(Callable<Boolean> request) {
        await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .ignoreExceptionsInstanceOf(RedisException.class)
                .until(request);
    }
}
