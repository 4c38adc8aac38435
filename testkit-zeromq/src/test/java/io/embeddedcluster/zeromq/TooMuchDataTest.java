package io.embeddedcluster.zeromq;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.support.SmallHeap;
import io.embeddedcluster.zeromq.junit.EmbeddedZeroMq;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.zeromq.SocketType;
import org.zeromq.ZContext;
import org.zeromq.ZMQ;

/** The link shares a small heap with both sockets. */
@Tag("slow")
class TooMuchDataTest {

    @Test
    void linkServesOn() throws Exception {
        SmallHeap.assertPasses(FloodTestCase.class);
    }

    @EmbeddedZeroMq(history = true)
    static class FloodTestCase {

        private final ZContext context = new ZContext();
        private final ZMQ.Socket sender = context.createSocket(SocketType.PUSH);
        private final ZMQ.Socket receiver = context.createSocket(SocketType.PULL);

        @BeforeEach
        void connect(ZeroMqLink link) {
            receiver.setReceiveTimeOut(LinkTestBase.PATIENCE_MILLIS);
            sender.setHandshakeIvl(1_000); // by default, a handshake that hangs costs 30 s
            receiver.setHandshakeIvl(1_000);
            receiver.bind(link.boundEndpoint());
            sender.connect(link.endpoint());
        }

        @AfterEach
        void close() {
            context.close();
        }

        private void pass(int frameCount, int frameBytes) {
            byte[] frame = new byte[frameBytes];
            Arrays.fill(frame, (byte) 0xFF);
            for (int number = 1; number <= frameCount; number++) {
                sender.send(frame, number < frameCount ? ZMQ.SNDMORE : 0);
            }
            for (int number = 1; number <= frameCount; number++) {
                assertThat(Arrays.equals(receiver.recv(), frame)).isTrue();
            }
        }

        @ParameterizedTest
        @Order(1)
        @CsvSource({
            "1, 7000000, 1 passed",
            "1, 40000000, (expected: a larger -Xmx)",
            "1000, 10000, (expected: a larger -Xmx)"
        })
        void hugeMessagePasses(int frameCount, int frameBytes, String summary, ZeroMqLink link) {
            pass(frameCount, frameBytes);

            assertThat(link.summary()).contains(summary);
        }

        @Test
        @Order(2)
        void moreBytesThanTheHeapHasPass(ZeroMqLink link) {
            for (int number = 0; number < 300; number++) {
                pass(1, 1_000_000);
            }

            assertThat(link.summary()).contains("300 passed");
        }

        @Test
        void nextTestPasses(ZeroMqLink link) {
            pass(2, 10);

            assertThat(link.summary()).contains("1 passed").doesNotContain("cannot count");
        }
    }
}
