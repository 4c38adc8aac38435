package io.embeddedcluster.rabbitmq.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The Netty transport of amqp-client gives up after one silent timeout, so the first heartbeat must not wait for a silent interval. */
@Tag("rabbitmq-server")
@ExtendWith(Oracle.Resolver.class)
class HeartbeatTest {

    private static final String TIMEOUT_SECONDS = "4";

    @Test
    void firstHeartbeatComesAlthoughTheNodeAnswersAllTheTime(Oracle oracle) throws Exception {
        for (InetSocketAddress node :
                List.of(oracle.real().address(), oracle.ours().address())) {
            try (RawConnection client = new RawConnection(node)) {
                client.write("AMQP\0\0\11\1");
                client.method(0, "start-ok", "{}", "PLAIN", "%00guest%00guest");
                client.method(0, "tune-ok", "2047", "131072", TIMEOUT_SECONDS);
                client.method(0, "open", "/");
                client.method(1, "channel");
                long endNanos = System.nanoTime() + RawConnection.LIMIT_MILLIS * 1_000_000L;
                while (!client.has("heartbeat") && System.nanoTime() - endNanos < 0) {
                    client.events.clear();
                    client.method(1, "qos", "0", "1");
                    client.readUntil(() -> client.has("qos-ok"));
                }

                assertThat(client.has("heartbeat")).as("from %s", node).isTrue();
            }
        }
    }
}
