package io.embeddedcluster.zeromq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.embeddedcluster.fault.ApplicationFault;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.support.ExplorationFiles;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.Storm;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ChaosTest;
import io.embeddedcluster.world.junit.ExploreTest;
import io.embeddedcluster.zeromq.junit.EmbeddedZeroMq;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.zeromq.SocketType;
import org.zeromq.ZContext;
import org.zeromq.ZMQ;

/** Explorations and storms with a link alone. The corpus in {@code testkit-examples} shows what else explorations find. */
@Timeout(300)
@Tag("explores")
@Tag("comparison")
class ZeroMqExplorationTest {

    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private record Outcome(EngineExecutionResults results) {

        static Outcome of(Class<?> testCase) {
            return new Outcome(EngineTestKit.engine("junit-jupiter")
                    .selectors(selectClass(ExplorationFiles.forget(testCase)))
                    .execute());
        }

        List<String> failures() {
            return results.allEvents().failed().stream()
                    .flatMap(event -> event.getRequiredPayload(TestExecutionResult.class).getThrowable().stream())
                    .map(Throwable::toString)
                    .toList();
        }

        String table() {
            return results.allEvents().reportingEntryPublished().stream()
                    .flatMap(event -> event.getRequiredPayload(ReportEntry.class).getKeyValuePairs().values().stream())
                    .collect(Collectors.joining("\n"));
        }
    }

    /** A socket with its own thread, which repeats a step. */
    private static final class Peer implements AutoCloseable {

        private final Thread thread;
        private volatile boolean isOpen = true;

        Peer(SocketType type, Consumer<ZMQ.Socket> setup, Consumer<ZMQ.Socket> step) {
            ZContext context = new ZContext();
            ZMQ.Socket socket = open(context, type);
            setup.accept(socket);
            thread = new Thread(() -> {
                try (context) {
                    while (isOpen) {
                        step.accept(socket);
                    }
                }
            });
            thread.start();
        }

        @Override
        public void close() {
            isOpen = false;
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static ZMQ.Socket open(ZContext context, SocketType type) {
        ZMQ.Socket socket = context.createSocket(type);
        socket.setReceiveTimeOut(100);
        socket.setHandshakeIvl(500);
        return socket;
    }

    private static Peer echo(String endpoint, Consumer<String> served) {
        return new Peer(SocketType.REP, socket -> socket.bind(endpoint), socket -> {
            String request = socket.recvStr();
            if (request != null) {
                served.accept(request);
                socket.send(request);
            }
        });
    }

    /** A publisher that never stops, and a subscriber. Both outlive the test method. */
    @EmbeddedZeroMq
    abstract static class Feed {

        private final List<Peer> peers = new ArrayList<>();
        private final AtomicInteger receivedCount = new AtomicInteger();

        void start(ZeroMqLink link, int heartbeatMillis) {
            peers.add(new Peer(SocketType.PUB, socket -> socket.bind(link.boundEndpoint()), socket -> {
                socket.send("a price");
                LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
            }));
            peers.add(new Peer(
                    SocketType.SUB,
                    socket -> {
                        socket.setHeartbeatIvl(heartbeatMillis);
                        socket.subscribe("");
                        socket.connect(link.endpoint());
                    },
                    socket -> receivedCount.addAndGet(socket.recv() == null ? 0 : 1)));
        }

        void awaitMorePrices(ZeroMqLink link) {
            int count = receivedCount.get() + 20;
            link.await().atMost(PATIENCE).until("more prices have come", () -> receivedCount.get() >= count);
        }

        void receiveDuring(Storm storm, ZeroMqLink link) {
            do {
                awaitMorePrices(link);
            } while (storm.lastsFor(5));
            awaitMorePrices(link);
        }

        @AfterEach
        void stop() {
            peers.forEach(Peer::close);
        }
    }

    @Test
    void messagesIntoASilentConnectionAreNoProgress() {
        assertThat(Outcome.of(DeafTestCase.class).failures())
                .isNotEmpty()
                .allSatisfy(find -> assertThat(find)
                        .asString()
                        .contains("The SUB socket has not connected again", ".inject(\"silence\");"));
    }

    static class DeafTestCase extends Feed {

        /** The number of prices differs between runs, so only a silence at the first price is sure to come in time. */
        @ExploreTest(except = {"HANDSHAKE", "stall", "lose", "reset", "outage"})
        void test(ZeroMqLink link) {
            start(link, 0);
            awaitMorePrices(link);
        }
    }

    @Test
    void onlyASubscriberWithHeartbeatsPassesAStormOfSilences() {
        assertThat(Outcome.of(SilencesTestCase.class).failures())
                .singleElement()
                .asString()
                .contains("more prices have come");
        assertThat(Outcome.of(HeartbeatsTestCase.class)
                        .results()
                        .testEvents()
                        .succeeded()
                        .count())
                .isEqualTo(4);
    }

    static class SilencesTestCase extends Feed {

        @ChaosTest(
                runs = 1,
                everyMillis = 50,
                shrinkSeconds = 0,
                applicationFaults = ApplicationFault.SILENCE_CONNECTIONS)
        void test(Storm storm, ZeroMqLink link) {
            start(link, 0);
            receiveDuring(storm, link);
        }
    }

    static class HeartbeatsTestCase extends Feed {

        @ChaosTest(
                runs = 2,
                shrinkSeconds = 0,
                applicationFaults = {ApplicationFault.SILENCE_CONNECTIONS, ApplicationFault.RESET_ONE_END})
        void silences(Storm storm, ZeroMqLink link) {
            start(link, 200);
            receiveDuring(storm, link);
        }

        @ChaosTest(runs = 2, everyMillis = 50, shrinkSeconds = 0)
        void defaultFaults(Storm storm, ZeroMqLink link) {
            silences(storm, link);
        }
    }

    @Test
    void scheduleSilencesAnEncryptedConnectionToo() {
        ZMQ.Curve.KeyPair keys = ZMQ.Curve.generateKeyPair();
        try (ZeroMqLink link = ZeroMq.start("secret", "", 0, 1);
                ZContext context = new ZContext()) {
            ZMQ.Socket server = open(context, SocketType.PULL);
            server.setCurveServer(true);
            server.setCurveSecretKey(keys.secretKey.getBytes(ZMQ.CHARSET));
            server.bind(link.boundEndpoint());
            ZMQ.Socket client = open(context, SocketType.PUSH);
            client.setCurveServerKey(keys.publicKey.getBytes(ZMQ.CHARSET));
            client.setCurvePublicKey(keys.publicKey.getBytes(ZMQ.CHARSET));
            client.setCurveSecretKey(keys.secretKey.getBytes(ZMQ.CHARSET));
            client.connect(link.endpoint());

            try (Fault storm = link.faults()
                    .schedule(1)
                    .withApplicationFaults(ApplicationFault.SILENCE_CONNECTIONS)
                    .start()) {
                link.await().until("the connection is silent", () -> storm.timesFired() > 0);
            }
        }
    }

    @Test
    void lostRequestOfTheTestItselfIsNoFind() {
        Outcome outcome = Outcome.of(OwnRequestTestCase.class);

        assertThat(outcome.failures()).singleElement().asString().contains("no case could be judged");
        assertThat(outcome.table()).contains("hit the test", "lose-request");
    }

    @EmbeddedZeroMq
    static class OwnRequestTestCase {

        @ExploreTest(except = {"HANDSHAKE", "MESSAGE", "stall", "answer", "silence", "reset", "outage"})
        void test(ZeroMqLink link) {
            Peer server = echo(link.boundEndpoint(), request -> {});
            try (server;
                    ZContext context = new ZContext()) {
                ZMQ.Socket client = open(context, SocketType.REQ);
                client.setReceiveTimeOut(3_000);
                client.connect(link.endpoint());
                client.send("a coat");
                assertThat(client.recvStr()).isEqualTo("a coat");
            }
        }
    }

    @Test
    void instanceThatBindsMeetsTheFaultsOfItsLinkAndCanStartAgain() {
        Outcome outcome = Outcome.of(BindingInstanceTestCase.class);

        assertThat(outcome.failures()).isEmpty();
        assertThat(outcome.table())
                .contains("kill-instance-before", "restart-instance", "SEND of link zeromq")
                .contains(" 0 not judged, ")
                .doesNotContain("add-instance");
    }

    @EmbeddedZeroMq
    static class BindingInstanceTestCase {

        @ExploreTest(except = {"pause", "HANDSHAKE", "MESSAGE", "stall", "silence", "reset", "outage", "unnoticed"})
        void test(World world, ZeroMqLink link) {
            Effects<String> served = world.effects("served");
            world.application(
                    "server",
                    1,
                    instance ->
                            echo(instance.properties().getProperty("zeromq.zeromq.bind"), served.by(instance)::add));
            // After a slow handshake, three requests can be served before any reply has become a moment.
            AtomicBoolean hasReply = new AtomicBoolean();
            BooleanSupplier isDone = () -> served.count() >= 3 && hasReply.get();
            Peer client = new Peer(
                    SocketType.REQ,
                    socket -> {
                        socket.setReqRelaxed(true);
                        socket.setSendTimeOut(100);
                        socket.connect(link.endpoint());
                    },
                    socket -> {
                        if (!isDone.getAsBoolean() && socket.send("a coat") && socket.recv() != null) {
                            hasReply.set(true);
                        }
                    });
            try (client) {
                world.await().until("three requests are served, and one is answered", isDone);
            }
        }
    }
}
