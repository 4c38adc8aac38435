package io.embeddedcluster.zeromq.internal.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.support.OwnProcess;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.zeromq.SocketType;
import org.zeromq.ZContext;
import org.zeromq.ZMQ;

/** The program as another program uses it, with its standard input and output. */
@Timeout(120)
@Tag("comparison")
class ZeroMqProgramTest {

    private static final int LIMIT_MILLIS = 30_000;
    private static final int HANDSHAKE_MILLIS = 1_000;
    private static final int PATIENCE_MILLIS = 300;

    private final ZContext context = new ZContext();
    private OwnProcess program;

    @BeforeEach
    void start() throws IOException {
        program = new OwnProcess(Main.class, 64, "--name", "orders", "--history");
    }

    @AfterEach
    void close() {
        program.close();
        context.close();
    }

    @Test
    void commandsDisturbMessagesInTheirDirection() throws Exception {
        ZMQ.Socket binder = socket(SocketType.DEALER);
        binder.bind(program.announced("zeromq.orders.bind"));
        ZMQ.Socket caller = connect(SocketType.DEALER);
        order(
                "drop-message client->orders once",
                "duplicate-message orders->client topic=hat",
                "delay-message client<->orders 1s topic=sock");

        caller.send("coat");
        caller.send("sock");
        caller.send("hat");
        assertThat(binder.recvStr()).isEqualTo("hat");
        assertThat(binder.recvStr()).isEqualTo("sock");
        binder.send("hat");
        assertThat(caller.recvStr()).isEqualTo("hat");
        assertThat(caller.recvStr()).isEqualTo("hat");

        assertThat(program.ask("summary")).startsWith("ok ").contains("3 passed, 1 lost", "1 doubled", "1 reordered");
        assertThat(program.ask("findings")).contains("lost-message", "duplicate-message", "reordered-message");
        assertThat(program.ask("check-strictly")).startsWith("error ").contains("coat");
        assertThat(program.end()).isZero();
    }

    /** The publisher sees the end of a subscription only if it learns of the end of the connection. */
    @Test
    void commandsSilenceAConnectionAndResetOneEnd() throws Exception {
        ZMQ.Socket publisher = socket(SocketType.XPUB);
        publisher.bind(program.announced("zeromq.orders.bind"));
        ZMQ.Socket subscriber = subscribeAt(publisher);
        subscriber.setReceiveTimeOut(PATIENCE_MILLIS);

        order("silence client<->orders");
        publisher.send("coat");
        assertThat(subscriber.recvStr()).isNull();
        assertThat(program.ask("faults")).contains("\"timesFired\":1");

        order("reset-sender orders->client");
        assertThat(publisher.recvStr()).isEqualTo("\0");
        assertThat(subscriber.recvStr()).isNull();
        assertThat(program.ask("journal")).containsOnlyOnce("connection-ready");
    }

    @Test
    void cutMessageEndsTheConnection() throws Exception {
        ZMQ.Socket publisher = socket(SocketType.XPUB);
        publisher.bind(program.announced("zeromq.orders.bind"));
        subscribeAt(publisher);

        order("cut-message orders->client once");
        publisher.send("coat");

        assertThat(publisher.recvStr()).isEqualTo("\0");
        assertThat(program.ask("summary")).contains("0 passed, 1 lost");
    }

    @Test
    void wrongCommandsGetOneSentence() throws Exception {
        assertThat(program.ask("drop-message orders"))
                .startsWith("error link: orders (expected: one of [client->orders, ");
        assertThat(program.ask("drop-message client->orders queue=a")).startsWith("error choice: queue=a (expected: ");
        assertThat(program.ask("delay-message client->orders 0s")).startsWith("error time: 0s (expected: ");
        assertThat(program.ask("reset-sender client<->orders")).startsWith("error both ends send over ");
        assertThat(program.ask("kill orders")).startsWith("error ").contains("is not supported");
        assertThat(program.ask("status")).isEqualTo("ok orders=up faults=0");
    }

    private void order(String... commands) throws IOException {
        for (String command : commands) {
            assertThat(program.ask(command)).startsWith("ok ");
        }
    }

    /** If its first handshake fails, a subscriber subscribes again only while its thread polls it. */
    private ZMQ.Socket subscribeAt(ZMQ.Socket publisher) {
        ZMQ.Socket subscriber = connect(SocketType.SUB);
        subscriber.subscribe("");
        try (ZMQ.Poller both = context.createPoller(2)) {
            both.register(publisher, ZMQ.Poller.POLLIN);
            both.register(subscriber, ZMQ.Poller.POLLIN);
            assertThat(both.poll(LIMIT_MILLIS)).isOne();
        }
        assertThat(publisher.recvStr()).isEqualTo("\1");
        return subscriber;
    }

    private ZMQ.Socket connect(SocketType type) {
        ZMQ.Socket socket = socket(type);
        socket.connect(program.announced("zeromq.orders"));
        return socket;
    }

    private ZMQ.Socket socket(SocketType type) {
        ZMQ.Socket socket = context.createSocket(type);
        socket.setReceiveTimeOut(LIMIT_MILLIS);
        socket.setHandshakeIvl(HANDSHAKE_MILLIS);
        return socket;
    }
}
