package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.host.live.PortReservation;
import io.embeddedcluster.world.ClusterStateException;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** A node keeps its port from the start of its cluster to the end, and listens while it runs. */
@Tag("portable")
@Isolated("while another test starts a process, this process holds all sockets of the JVM, even closed ones")
class PortsTest {

    private static final int ROUNDS = 10;

    @Test
    void ofTwoClustersWithTheSamePortsOneStartsAndTheOtherNamesThePort() throws Exception {
        int base = freePort() - 1;
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try {
            for (int round = 0; round < ROUNDS; round++) {
                CyclicBarrier both = new CyclicBarrier(2);
                CyclicBarrier ended = new CyclicBarrier(2);
                Callable<Optional<ClusterStateException>> start = () -> {
                    both.await();
                    try (Cluster cluster =
                            Cluster.builder().brokers(1).brokerPortBase(base).start()) {
                        assertThat(cluster.bootstrapServers()).endsWith(":" + (base + 1));
                        ended.await(30, TimeUnit.SECONDS);
                        return Optional.empty();
                    } catch (ClusterStateException e) {
                        ended.await(30, TimeUnit.SECONDS);
                        return Optional.of(e);
                    }
                };
                Future<Optional<ClusterStateException>> one = threads.submit(start);
                Future<Optional<ClusterStateException>> other = threads.submit(start);
                List<Optional<ClusterStateException>> ends = List.of(one.get(), other.get());
                assertThat(ends)
                        .filteredOn(Optional::isPresent)
                        .singleElement()
                        .satisfies(end -> assertThat(end.get())
                                .hasMessageContaining("127.0.0.1:" + (base + 1))
                                .hasMessageContaining("broker-1"));
            }
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void anExtraListenerHasAFixedPortToo() throws IOException {
        int base = freePort() - 1;
        ClusterBuilder builder = Cluster.builder().brokerPortBase(base).extraListeners(SecurityProtocol.SASL_PLAINTEXT);
        try (ServerSocket taken = new ServerSocket(base + 101, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(builder::start)
                    .isInstanceOf(ClusterStateException.class)
                    .hasMessageContaining("broker-1 cannot take 127.0.0.1:" + taken.getLocalPort());
        }
        for (int round = 0; round < 2; round++) {
            try (Cluster cluster = builder.start()) {
                assertThat(cluster.listener(SecurityProtocol.SASL_PLAINTEXT).bootstrapServers())
                        .isEqualTo("127.0.0.1:" + (base + 101));
            }
        }
    }

    @Test
    void stoppedNodeRefusesClientsAndNoOtherClusterTakesItsPort() throws IOException {
        try (Cluster cluster = Cluster.builder().brokers(0).quorum(1).start()) {
            QuorumNode node = cluster.quorumNode(1);
            node.kill();

            assertThatThrownBy(() -> connectTo(node)).isInstanceOf(ConnectException.class);
            assertThatThrownBy(Cluster.builder()
                            .brokers(0)
                            .quorumPortBase(address(node).getPort() - 1)::start)
                    .hasMessageContaining("quorum-1 cannot take " + node.address());

            node.start();
            connectTo(node);
        }
    }

    @Test
    void nodeSaysThatAnotherProgramHasTakenItsPortAndStartsWhenThePortIsFreeAgain() throws IOException {
        assumeTrue(PortReservation.isPortable(), "on this system, no other program can take the port");
        try (Cluster cluster = Cluster.builder().brokers(0).quorum(1).start()) {
            QuorumNode node = cluster.quorumNode(1);
            node.kill();

            try (ServerSocket other = new ServerSocket()) {
                other.bind(address(node));
                assertThatThrownBy(node::start)
                        .isInstanceOf(ClusterStateException.class)
                        .hasMessageContainingAll(
                                "quorum-1 cannot listen on " + node.address(), "another program has taken the port");
                assertThat(node.isRunning()).isFalse();
            }

            node.start();
            connectTo(node);
        }
    }

    @Test
    void thePortOfAStoppedNodeStaysReserved() throws IOException {
        assumeFalse(PortReservation.isPortable(), "this system cannot keep other programs from the port");
        try (Cluster cluster = Cluster.builder().brokers(0).quorum(1).start();
                ServerSocket other = new ServerSocket()) {
            QuorumNode node = cluster.quorumNode(1);
            node.kill();

            other.setReuseAddress(true);
            assertThatThrownBy(() -> other.bind(address(node))).isInstanceOf(BindException.class);

            node.start();
            connectTo(node);
        }
    }

    @Test
    void nodeThatOneThreadKillsAndAnotherStartsListensWheneverItIsUp() throws Exception {
        try (Cluster cluster = Cluster.builder().brokers(0).quorum(1).start()) {
            QuorumNode node = cluster.quorumNode(1);
            CompletableFuture<Void> killer = CompletableFuture.runAsync(() -> {
                for (int kills = 0; kills < 100; ) {
                    kills += succeeds(node::kill) ? 1 : 0;
                }
            });
            while (!killer.isDone()) {
                succeeds(node::start);
            }
            killer.get();
            succeeds(node::start);

            connectTo(node);
        } // close() fails if a node could not listen
    }

    private static boolean succeeds(Runnable transition) {
        try {
            transition.run();
            return true;
        } catch (IllegalStateException notInThisState) {
            assertThat(notInThisState).message().containsAnyOf("is down already", "is running already");
            return false;
        }
    }

    /** {@return a free port below those that the system gives to other tests, so that none of them takes it meanwhile} */
    private static int freePort() throws IOException {
        int port = ThreadLocalRandom.current().nextInt(20_000, 30_000);
        try (ServerSocket free = new ServerSocket(port)) {
            return free.getLocalPort();
        } catch (BindException taken) {
            return freePort();
        }
    }

    private static InetSocketAddress address(ClusterNode node) {
        int port = Integer.parseInt(node.address().substring(node.address().indexOf(':') + 1));
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    private static void connectTo(ClusterNode node) throws IOException {
        try (Socket client = new Socket()) {
            client.connect(address(node));
        }
    }
}
