package io.embeddedcluster.zeromq.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.embeddedcluster.zeromq.ZeroMqLink;
import io.embeddedcluster.zeromq.junit.EmbeddedZeroMq;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.zeromq.SocketType;
import org.zeromq.ZContext;
import org.zeromq.ZMQ;

@Tag("portable")
@DisabledIfEnvironmentVariable(
        named = "UNDER_WINE",
        matches = "true",
        disabledReason = "under Wine, JeroMQ crashes the JVM as it closes a socket, also without the testkit")
// tag::first[]
@EmbeddedZeroMq
class LostOrderTest {

    @Test
    void laterOrderStillArrives(ZeroMqLink link) {
        try (ZContext context = new ZContext()) {
            ZMQ.Socket shipper = context.createSocket(SocketType.PULL);
            shipper.setReceiveTimeOut(10_000);
            shipper.bind(link.boundEndpoint());
            ZMQ.Socket shop = context.createSocket(SocketType.PUSH);
            shop.setHandshakeIvl(1_000);
            shop.connect(link.endpoint());
            link.faults().message().once().drop();

            shop.send("a coat");
            shop.send("a hat");

            assertEquals("a hat", shipper.recvStr());
            assertEquals("messages at zeromq: 1 passed, 1 lost (\"a coat\"), 0 doubled, 0 reordered", link.summary());
        }
    }
}
// end::first[]
