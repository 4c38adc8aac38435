package io.embeddedcluster.zeromq;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.host.HeapShare;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.zeromq.SocketType;
import org.zeromq.ZContext;
import org.zeromq.ZMQ;

/** A link and JeroMQ sockets for each test. In the text of a message, a bar separates two frames. */
@Timeout(120)
abstract class LinkTestBase {
    static final int PATIENCE_MILLIS = 20_000;
    static final String MORE_MAY_BE_LOST = "; more may be lost";
    static final String TOO_LARGE =
            "because it has a message of more than " + (HeapShare.limit(64 << 20, 32) >> 20) + " MiB";

    final ZeroMqLink link = ZeroMq.start("feed", "", 0, 1);
    final ZContext context = new ZContext();

    @AfterEach
    final void closeAll() {
        try (link) {
            context.close();
        }
    }

    final ZMQ.Socket socket(SocketType type) {
        ZMQ.Socket socket = context.createSocket(type);
        socket.setReceiveTimeOut(PATIENCE_MILLIS);
        socket.setSendTimeOut(PATIENCE_MILLIS);
        socket.setHandshakeIvl(1_000); // by default, a handshake that hangs costs 30 s
        return socket;
    }

    final ZMQ.Socket bind(SocketType type) {
        ZMQ.Socket socket = socket(type);
        socket.bind(link.boundEndpoint());
        return socket;
    }

    final ZMQ.Socket connect(SocketType type) {
        ZMQ.Socket socket = socket(type);
        socket.connect(link.endpoint());
        return socket;
    }

    static void send(ZMQ.Socket socket, String... messages) {
        for (String message : messages) {
            String[] frames = message.split("\\|", -1);
            for (int i = 0; i < frames.length; i++) {
                assertThat(socket.send(frames[i], i < frames.length - 1 ? ZMQ.SNDMORE : 0))
                        .isTrue();
            }
        }
    }

    static String receive(ZMQ.Socket socket) {
        List<String> frames = new ArrayList<>();
        do {
            String frame = socket.recvStr();
            assertThat(frame).as("a frame arrives").isNotNull();
            frames.add(frame);
        } while (socket.hasReceiveMore());
        return String.join("|", frames);
    }

    static void expect(ZMQ.Socket socket, String... messages) {
        for (String message : messages) {
            assertThat(receive(socket)).isEqualTo(message);
        }
    }

    final String summary() {
        return link.summary();
    }

    final void awaitSummary(String part) {
        link.await().until("the summary says " + part, () -> summary().contains(part));
    }

    final void awaitEntries(String kind, int count) {
        link.await()
                .until(
                        count + " entries " + kind,
                        () -> link.journal().entries().stream()
                                        .filter(entry -> entry.kind().equals(kind))
                                        .count()
                                >= count);
    }
}
