package io.embeddedcluster.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.LinkFaults;
import io.embeddedcluster.world.ServiceLink;
import io.embeddedcluster.world.World;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** The network forgets connections between clients and servers, between servers, and over a link to a service. */
@Timeout(60)
class ForgottenConnectionTest {

    private static final int SOON_MILLIS = 50;
    private static final int STALL_MILLIS = 500;

    private final RedisCluster redis =
            RedisCluster.builder().singleServer().replicasPerMaster(0).start();
    private final ClusterNode master = redis.node(1);

    private final LinkFaults requests = redis.faults().clients().to(master);

    @AfterEach
    void close() {
        redis.close();
    }

    @Test
    void aSilentConnectionPassesNothingWhileANewOneWorks() {
        try (Jedis old = named(master.address())) {
            Fault silence = requests.silence();

            old.getConnection().setSoTimeout(SOON_MILLIS);
            assertThatThrownBy(() -> old.set("cart", "coat")).hasRootCauseInstanceOf(SocketTimeoutException.class);
            assertThat(silence.timesFired()).isOne();
        }
        try (Jedis fresh = RawConnections.jedis(master)) {
            assertThat(fresh.get("cart")).isNull();
        }
        assertThat(knowsOldClient()).isTrue();

        assertThat(requests.reset()).isPositive();
        redis.await().until("the reset has ended the silent connection", () -> !knowsOldClient());
    }

    @Test
    void afterTheFaultOnlyAnEndThatSendsGetsAReset() {
        try (Jedis old = named(master.address())) {
            requests.silence().close();

            assertIsReset(old);
            assertThat(knowsOldClient()).isTrue();
        }
    }

    @Test
    void aClientThatOnlyWaitsDoesNotLearnOfTheResetOfTheServer() throws IOException {
        try (Socket old = RawConnections.accepted(master)) {
            RawConnections.send(old, "CLIENT SETNAME old");
            assertThat(old.getInputStream().readNBytes(5)).asString().isEqualTo("+OK\r\n");

            redis.faults().clients().from(master).resetSender().close();

            redis.await().until("the server has lost its client", () -> !knowsOldClient());
            old.setSoTimeout(SOON_MILLIS);
            assertThatThrownBy(old.getInputStream()::read).isInstanceOf(SocketTimeoutException.class);
        }
    }

    @Test
    void aLinkToAServiceResetsEitherEndAlone() {
        try (World world = World.of(redis)) {
            ServiceLink link = world.link("cache", master.address());
            try (Jedis old = named(link.address());
                    Fault reset = link.responses().resetSender()) {
                redis.await().until("the service has lost its client", () -> !knowsOldClient());
                assertIsSilent(old);
                assertThat(reset.timesFired()).isOne();
            }
            try (Jedis old = named(link.address());
                    Fault reset = link.requests().resetSender()) {
                assertIsReset(old);
                assertThat(knowsOldClient()).isTrue();
                assertThat(reset.timesFired()).isOne();
            }
            assertThatIllegalArgumentException()
                    .isThrownBy(link::resetSender)
                    .withMessageContaining("expected: one direction");
        }
    }

    /** The service reads nothing, so the link has stopped reading too. */
    @Test
    @Tag("comparison")
    void aClientWithFullBuffersGetsItsResetAfterTheFault() throws IOException {
        try (World world = World.of(redis);
                ServerSocket service = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                SocketChannel client = SocketChannel.open();
                Selector selector = Selector.open()) {
            ServiceLink link = world.link("db", "127.0.0.1:" + service.getLocalPort());
            client.connect(new InetSocketAddress(
                    service.getInetAddress(), HostAndPort.from(link.address()).getPort()));
            client.configureBlocking(false).register(selector, SelectionKey.OP_WRITE);
            while (selector.select(key -> {}, STALL_MILLIS) > 0) {
                client.write(ByteBuffer.allocate(65_536));
            }

            link.responses().resetSender().close();

            world.await()
                    .until(
                            "the client has got a reset",
                            () -> catchThrowable(() -> client.write(ByteBuffer.allocate(1))) != null);
        }
    }

    @Test
    void anInstanceOfAnApplicationMeetsTheFaultsOfClients() {
        try (World world = World.of(redis)) {
            String address = world.application("shop", 1, started -> () -> {})
                    .instance(1)
                    .properties()
                    .getProperty("redis.nodes");
            try (Jedis old = named(address);
                    Fault reset = redis.faults().clients().from(master).resetSender()) {
                redis.await().until("the server has lost the instance", () -> !knowsOldClient());
                assertIsSilent(old);
                assertThat(reset.timesFired()).isPositive();
            }
            try (Jedis old = named(address);
                    Fault silence = requests.silence()) {
                assertIsSilent(old);
                assertThat(silence.timesFired()).isPositive();
            }
            assertThat(requests.reset()).isPositive();
            redis.await().until("the reset has ended the silent connection", () -> !knowsOldClient());
            try (Jedis old = named(address);
                    Fault reset = requests.resetSender()) {
                assertIsReset(old);
                assertThat(knowsOldClient()).isTrue();
                assertThat(reset.timesFired()).isPositive();
            }
        }
    }

    @Test
    void aResetOfSomeConnectionsSparesTheOtherConnections() {
        List<Jedis> clients =
                Stream.generate(() -> named(master.address())).limit(40).toList();

        int count = requests.onSomeConnections(0.5).reset();

        assertThat(count).isStrictlyBetween(0, clients.size());
        assertThat(clients.stream().filter(client -> catchThrowable(() -> pingAndClose(client)) != null))
                .hasSize(count);
    }

    @Test
    @Tag("comparison")
    void nodesThatHaveOnlyTheirBusRefuseTheFaults() {
        try (RedisCluster cluster =
                RedisCluster.builder().masters(3).replicasPerMaster(0).start()) {
            LinkFaults bus = cluster.faults().link(cluster.node(1), cluster.node(2));

            assertThatThrownBy(bus::silence).hasMessageContaining("these nodes have no open connection");
            assertThatThrownBy(bus::resetSender).isInstanceOf(UnsupportedOperationException.class);
            assertThat(cluster.faults().active()).isEmpty();
        }
    }

    @Test
    @Tag("comparison")
    void aReplicaFollowsAgainAfterEachOfTheFaults() {
        try (RedisCluster pair = RedisCluster.builder()
                        .singleServer()
                        .replicasPerMaster(1)
                        .start();
                Jedis atMaster = RawConnections.jedis(pair.node(1));
                Jedis atReplica = RawConnections.jedis(pair.node(2))) {
            List<Supplier<Fault>> faults = List.of(
                    pair.faults().link(pair.node(2), pair.node(1))::resetSender,
                    pair.faults().link(pair.node(1), pair.node(2))::resetSender,
                    pair.faults().between(pair.node(1), pair.node(2))::silence);
            for (Supplier<Fault> inject : faults) {
                try (Fault fault = inject.get()) {
                    atMaster.set("cart", fault.description());
                    assertThat(fault.timesFired()).isPositive();
                }
                pair.await()
                        .until(
                                "the replica has the value",
                                () -> atMaster.get("cart").equals(atReplica.get("cart")));
            }
        }
    }

    private static Jedis named(String address) {
        Jedis jedis = new Jedis(HostAndPort.from(address));
        jedis.clientSetname("old");
        jedis.getConnection().setTimeoutInfinite();
        return jedis;
    }

    private static void assertIsReset(Jedis client) {
        assertThatThrownBy(() -> pingAndClose(client)).isInstanceOf(JedisConnectionException.class);
    }

    /** After a failed write, {@code close()} fails too. */
    private static void pingAndClose(Jedis client) {
        try (client) {
            client.ping();
        }
    }

    private static void assertIsSilent(Jedis client) {
        client.getConnection().setSoTimeout(SOON_MILLIS);
        assertThatThrownBy(client::ping).hasRootCauseInstanceOf(SocketTimeoutException.class);
    }

    private boolean knowsOldClient() {
        try (Jedis fresh = RawConnections.jedis(master)) {
            return fresh.clientList().contains("name=old");
        }
    }
}
