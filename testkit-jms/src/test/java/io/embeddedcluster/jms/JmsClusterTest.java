package io.embeddedcluster.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.LinkFaults;
import io.embeddedcluster.world.World;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the handle refuses, and how its nodes behave. */
@Timeout(120)
class JmsClusterTest {

    @Test
    void builderRefusesWhatNoClusterCanBe() {
        JmsClusterBuilder builder = JmsCluster.builder();

        assertThatThrownBy(() -> builder.nodes(3)).hasMessage("nodes: 3 (expected: 1, or 2 for a pair)");
        assertThatThrownBy(() -> builder.nodes(0)).hasMessageStartingWith("nodes: 0 (expected: ");
        assertThatThrownBy(() -> builder.port(-1)).hasMessage("port: -1 (expected: 0 to 65535)");
        assertThatThrownBy(() -> builder.queue("a,b")).hasMessageStartingWith("queue: \"a,b\" (expected: ");
        assertThatThrownBy(() -> builder.topic("")).hasMessageStartingWith("topic: \"\" (expected: ");
    }

    @Test
    void takenPortIsNamed() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(JmsCluster.builder().broker(JmsBroker.CLASSIC).port(taken.getLocalPort())::start)
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageStartingWith("jms-1 cannot take 127.0.0.1:" + taken.getLocalPort());
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("comparison")
    void unknownConfigIsRefused(JmsBroker broker) {
        assertThatThrownBy(JmsCluster.builder().broker(broker).nodes(2).config("maxDeliveries", "3")::start)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("maxDeliveries", "(expected: ");
    }

    @ParameterizedTest
    @EnumSource
    @Tag("comparison")
    void whatAForeignBrokerCannotDoIsRefusedByName(JmsBroker kind) {
        try (JmsCluster jms = JmsCluster.builder().broker(kind).start()) {
            ClusterNode broker = jms.active();
            Map<String, Runnable> faults = Map.of(
                    "power loss",
                    broker::powerLoss,
                    "pause",
                    broker::pause,
                    "vanishing",
                    broker::vanish,
                    "wipe",
                    broker::wipe,
                    "real disk",
                    () -> jms.faults().disk(broker).syncFails().close(),
                    "clock of the JVM",
                    () -> jms.faults()
                            .clock(broker)
                            .ahead(Duration.ofMinutes(1))
                            .close());

            faults.forEach((words, fault) -> assertThatThrownBy(fault::run)
                    .isInstanceOf(UnsupportedOperationException.class)
                    .hasMessageContainingAll(words, " is not supported by ", ", because "));
            assertThatThrownBy(jms::lock).hasMessageContaining("(expected: a pair of Artemis brokers)");
            assertThatThrownBy(() -> jms.messages("nothing"))
                    .hasMessageStartingWith("queue: nothing (expected: one of [");
        }
    }

    @Test
    @Tag("comparison")
    void questionWaitsForABrokerAndThenSaysWhatIsMissing() {
        try (JmsCluster jms =
                JmsCluster.builder().broker(JmsBroker.CLASSIC).queue("orders").start()) {
            ClusterNode broker = jms.active();
            broker.kill();
            assertThatThrownBy(jms::check)
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessage("no broker is active (expected: a running broker)");

            CompletableFuture<List<String>> answer = CompletableFuture.supplyAsync(() -> jms.messages("orders"));
            broker.start();
            assertThat(answer.join()).isEmpty();
        }
    }

    @Test
    @Tag("comparison")
    void brokersThatShareAStoreCannotBeSplit() {
        try (JmsCluster jms =
                JmsCluster.builder().broker(JmsBroker.CLASSIC).nodes(2).start()) {
            assertThatThrownBy(() -> jms.faults().isolate(jms.active()))
                    .isInstanceOf(UnsupportedOperationException.class)
                    .hasMessageContaining("share a store");
            LinkFaults link =
                    jms.faults().link(jms.brokers().get(0), jms.brokers().get(1));
            assertThatThrownBy(link::silence).hasMessageContaining("share a store");
            assertThatThrownBy(link::resetSender).hasMessageContaining("share a store");
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("comparison")
    void onlyTheActiveBrokerHasAnOpenPortAndThePageShowsIt(JmsBroker kind, @TempDir Path folder) throws IOException {
        try (JmsCluster jms = JmsCluster.builder().broker(kind).nodes(2).start();
                World world = World.of(jms)) {
            ClusterNode first = jms.brokers().get(0);
            ClusterNode second = jms.brokers().get(1);
            assertThat(jms.active()).isEqualTo(first);
            assertThatThrownBy(() -> connect(second)).isInstanceOf(ConnectException.class);

            first.shutdown();
            assertThat(jms.active()).isEqualTo(second);
            first.start();
            jms.await().isRecovered();

            connect(second);
            assertThatThrownBy(() -> connect(first)).isInstanceOf(ConnectException.class);
            world.report(folder.resolve("run.html"));
            assertThat(factsOf(folder.resolve("run.html"))).contains("\"active\"", "\"backup\"");
        }
    }

    private static String factsOf(Path page) throws IOException {
        String text = Files.readString(page);
        String start = "class=\"run\">";
        byte[] packed = Base64.getDecoder()
                .decode(text.substring(text.lastIndexOf(start) + start.length(), text.lastIndexOf("</script>")));
        return new String(new GZIPInputStream(new ByteArrayInputStream(packed)).readAllBytes(), StandardCharsets.UTF_8);
    }

    private static void connect(ClusterNode node) throws IOException {
        new Socket(
                        InetAddress.getLoopbackAddress(),
                        Integer.parseInt(node.address().replaceFirst(".*:", "")))
                .close();
    }
}
