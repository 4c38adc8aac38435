package io.embeddedcluster.examples.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.internal.edge.AnswerVerdict;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.HeldRequests;
import io.embeddedcluster.internal.edge.RequestRule;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.world.RunningCluster;
import io.embeddedcluster.world.ServiceLink;
import io.embeddedcluster.world.World;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A late answer can end early only if its server reports that the client has left. */
@Timeout(120)
@EmbeddedCluster(brokers = 1)
class AbandonedAnswerTest {

    private static void assertReportsTheEnd(RunningCluster server, String address, String api, byte[] request)
            throws IOException {
        AtomicBoolean isHeld = new AtomicBoolean();
        AtomicBoolean isAbandoned = new AtomicBoolean();
        HeldRequests held = new HeldRequests(() -> isAbandoned.set(true));
        String[] parts = address.split(":", 2);
        Runnable removal;
        try (Socket client = new Socket(parts[0], Integer.parseInt(parts[1]))) {
            String port = ":" + client.getLocalPort();
            removal = ClusterParts.of(server).engine().edges().install("hold", node -> new RequestRule() {
                @Override
                public AnswerVerdict onAnswer(EdgeRequest answered) {
                    return answered.peer().endsWith(port) && answered.api().equals(api) && !isHeld.getAndSet(true)
                            ? new Verdict.Hold(held)
                            : AnswerVerdict.PASS;
                }
            });
            client.getOutputStream().write(request);
            server.await().until("the answer is held", isHeld::get);
            assertThat(isAbandoned).isFalse();
        }
        server.await().until("the server has reported the end", isAbandoned::get);
        held.release();
        removal.run();
    }

    @Test
    void brokerReportsTheEnd(Cluster cluster) throws IOException {
        // Version 0 of ApiVersions, with an empty client id.
        byte[] request = ByteBuffer.allocate(14).putInt(10).putShort((short) 18).array();

        assertReportsTheEnd(cluster, cluster.bootstrapServers(), "API_VERSIONS", request);
    }

    @Test
    void quorumNodeReportsTheEnd(Cluster cluster) throws IOException {
        // A request for a new session with a password of 16 zeros, and the question whether the root exists.
        ByteBuffer requests = ByteBuffer.allocate(66).putInt(44).putInt(28, 16);
        requests.position(48).putInt(14).putInt(1).putInt(3).putInt(1).put((byte) '/');

        assertReportsTheEnd(cluster, cluster.quorumNode(1).address(), "EXISTS", requests.array());
    }

    @Test
    void redisServerReportsTheEnd() throws IOException {
        try (RedisCluster redis = RedisCluster.builder().singleServer().start()) {
            assertReportsTheEnd(
                    redis, redis.nodes().get(0).address(), "GET", "GET a\r\n".getBytes(StandardCharsets.UTF_8));
        }
    }

    @Test
    void linkReportsTheEnd(World world) throws IOException {
        try (EchoService service = new EchoService()) {
            ServiceLink link = world.link("echo", service.address());

            assertReportsTheEnd(JoinedWorld.of(world).links().get(0), link.address(), "REQUEST", new byte[] {1});
        }
    }
}
