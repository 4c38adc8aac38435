package io.embeddedcluster.zeromq.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.world.Lifetime;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.WorldResource;
import io.embeddedcluster.zeromq.ZeroMqLink;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.RepeatedTest;
import org.zeromq.SocketType;
import org.zeromq.ZContext;
import org.zeromq.ZMQ;

/** A link of the lifetime CLASS serves both tests, and each test sees only its own messages and faults. */
@EmbeddedZeroMq(name = "feed", seed = 7, lifetime = Lifetime.CLASS)
class InjectionTest {
    private static final Set<String> ENDPOINTS = new TreeSet<>();

    @WorldResource
    ZeroMqLink field;

    @RepeatedTest(2)
    void testBeginsWithoutTheMessagesAndFaultsOfOtherTests(ZeroMqLink link, World world) {
        try (ZContext context = new ZContext()) {
            ENDPOINTS.add(link.endpoint());
            assertThat(ENDPOINTS).hasSize(1);
            assertThat(world.clusters()).containsExactly(field).containsExactly(link);
            assertThat(link.seed()).isEqualTo(7);
            assertThat(link.faults().active()).isEmpty();
            ZMQ.Socket receiver = context.createSocket(SocketType.PULL);
            receiver.setReceiveTimeOut(20_000);
            receiver.bind(link.boundEndpoint());
            ZMQ.Socket sender = context.createSocket(SocketType.PUSH);
            sender.setHandshakeIvl(1_000);
            sender.connect(link.endpoint());
            link.faults().message().topic("a").drop();

            sender.send("a");
            sender.send("b");

            assertThat(receiver.recvStr()).isEqualTo("b");
            assertThat(link.summary()).startsWith("messages at feed: 1 passed, 1 lost (\"a\")");
        }
    }
}
