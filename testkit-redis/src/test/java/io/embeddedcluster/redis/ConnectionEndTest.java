package io.embeddedcluster.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.lettuce.core.RedisClient;
import io.lettuce.core.api.StatefulRedisConnection;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** The peers of a server that ends see what they would see in production. */
@Timeout(60)
class ConnectionEndTest {

    private static final int SOON_MILLIS = 200;

    private final RedisCluster redis =
            RedisCluster.builder().singleServer().replicasPerMaster(1).start();
    private final ClusterNode master = redis.node(1);

    @AfterEach
    void close() {
        redis.close();
    }

    @Test
    void aKilledServerClosesItsConnections() throws IOException {
        try (Socket client = RawConnections.accepted(master)) {
            master.kill();

            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    @DisabledIfEnvironmentVariable(
            named = "WINEHOMEDIR",
            matches = ".*",
            disabledReason = "Wine shows a reset as a close")
    void aKilledServerResetsAConnectionWithUnreadData() throws IOException {
        try (Socket client = RawConnections.accepted(master)) {
            master.pause();
            RawConnections.send(client, "PING");
            master.kill();

            assertThatThrownBy(client.getInputStream()::read).isInstanceOf(SocketException.class);
        }
    }

    @Test
    void lettuceSilentlyRepeatsACommandAfterAClose() {
        try (RedisClient client = RedisClient.create("redis://" + master.address());
                StatefulRedisConnection<String, String> connection = client.connect()) {
            Fault closed = redis.faults().on(master).command("INCR").once().closeAfter();

            assertThat(connection.sync().incr("sold")).isEqualTo(2);
            assertThat(closed.timesFired()).isOne();
        }
    }

    @Test
    void aMachineWithoutPowerSendsNothingAfterASplit() {
        assertThat(replicaAfter(master::powerLoss)).isNull();
    }

    @Test
    void theMachineOfAKilledServerStillSendsAfterASplit() {
        assertThat(replicaAfter(master::kill)).isEqualTo("coat");
    }

    private @Nullable String replicaAfter(Runnable end) {
        try (Jedis atMaster = RawConnections.jedis(master);
                Jedis atReplica = RawConnections.jedis(redis.node(2))) {
            try (Fault split = redis.faults().isolate(master)) {
                atMaster.set("cart", "coat");
                end.run();
                assertThat(split.timesFired()).isPositive();
            }
            redis.await()
                    .until(
                            "the replica has lost its master",
                            () -> atReplica.info("replication").contains("master_link_status:down"));
            return atReplica.get("cart");
        }
    }

    @Test
    @DisabledIfEnvironmentVariable(
            named = "WINEHOMEDIR",
            matches = ".*",
            disabledReason = "Wine shows a reset as a close")
    void aVanishedServerResetsOnlyTheClientsThatSendAndOnlyWhenItIsBack() throws IOException {
        try (Socket sending = RawConnections.accepted(master);
                Socket waiting = RawConnections.accepted(master);
                Jedis atReplica = RawConnections.jedis(redis.node(2))) {
            master.vanish();
            RawConnections.send(sending, "PING");

            assertThat(master.isRunning()).isFalse();
            assertSilent(sending);
            assertThat(atReplica.info("replication")).contains("master_link_status:up");
            assertThatThrownBy(master::vanish).hasMessage("redis-1 is down already");

            master.start();

            assertThatThrownBy(sending.getInputStream()::read).isInstanceOf(SocketException.class);
            assertSilent(waiting);
            RawConnections.send(waiting, "PING");
            assertThatThrownBy(waiting.getInputStream()::read).isInstanceOf(SocketException.class);
            RawConnections.accepted(master).close();
            redis.await().isFullyReplicated();
        }
    }

    @Test
    void aVanishedServerRefusesNoClient() throws IOException {
        master.vanish();
        HostAndPort address = HostAndPort.from(master.address());
        try (Socket client = new Socket()) {
            client.setSoTimeout(SOON_MILLIS);

            assertThatThrownBy(() -> {
                        client.connect(new InetSocketAddress(address.getHost(), address.getPort()), SOON_MILLIS);
                        client.getInputStream().skipNBytes(1);
                    })
                    .isInstanceOf(SocketTimeoutException.class);
        }
    }

    private static void assertSilent(Socket client) throws IOException {
        int usualMillis = client.getSoTimeout();
        client.setSoTimeout(SOON_MILLIS);
        assertThatThrownBy(client.getInputStream()::read).isInstanceOf(SocketTimeoutException.class);
        client.setSoTimeout(usualMillis);
    }
}
