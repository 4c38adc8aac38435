package io.embeddedcluster.jms;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.ClusterNode;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.URI;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a client of STOMP sees of a kill, and what the check says about its messages. */
class CheckStompTest extends CheckTestBase {

    private record Stomp(Socket socket, Scanner frames) implements AutoCloseable {

        static Stomp connect(String address) throws IOException {
            Socket socket = open(address);
            socket.setSoTimeout(RECEIVE_MILLIS);
            Stomp stomp = new Stomp(socket, new Scanner(socket.getInputStream(), UTF_8).useDelimiter("\0"));
            stomp.write("CONNECT accept-version:1.2 host:localhost", "");
            stomp.await("CONNECTED");
            return stomp;
        }

        void write(String head, String body) throws IOException {
            socket.getOutputStream().write((head.replace(' ', '\n') + "\n\n" + body + "\0").getBytes(UTF_8));
        }

        void ask(String head, String body) throws IOException {
            write(head + " receipt:r", body);
            await("RECEIPT");
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }

        String await(String command) {
            String frame = frames.next().strip();
            assertThat(frame).startsWith(command);
            return frame;
        }
    }

    private static Socket open(String address) throws IOException {
        URI uri = URI.create("tcp://" + address);
        return new Socket(uri.getHost(), uri.getPort());
    }

    @ParameterizedTest
    @EnumSource(names = {"ARTEMIS_CORE", "CLASSIC_OPENWIRE"})
    void onlyTheMessageThatIsNotPersistentIsLost(Setup setup) throws IOException {
        start(setup);
        String orders = setup.broker == JmsBroker.ARTEMIS ? " destination:orders" : " destination:/queue/orders";
        String send = "SEND persistent:true" + orders;
        Stomp client = Stomp.connect(jms.active().address());
        try (client) {
            client.ask(send, "acknowledged");
            client.write("SUBSCRIBE id:1 ack:client-individual" + orders, "");
            String ack = client.await("MESSAGE").replaceFirst("(?s).*\nack:([^\n]*).*", "$1");
            client.ask("BEGIN transaction:ack", "");
            client.write("ACK transaction:ack id:" + ack, "");
            client.ask("COMMIT transaction:ack", "");
            client.ask("UNSUBSCRIBE id:1", "");
            client.ask("SEND" + orders, "not persistent");
            client.write(send, "no receipt");
            for (String end : new String[] {"ABORT", "COMMIT", "open"}) {
                client.write("BEGIN transaction:" + end, "");
                client.ask(send + " transaction:" + end, end);
                if (!end.equals("open")) {
                    client.ask(end + " transaction:" + end, "");
                }
            }
            awaitOrders("not persistent", "no receipt", "COMMIT");
            crash();
        }

        assertThat(jms.messages("orders")).containsExactly("no receipt", "COMMIT");
        assertThat(jms.check().summary())
                .startsWith("3 confirmed messages, 1 lost, 0 stored twice, 0 delivered again, 0 out of order;"
                        + " message \"not persistent\" is lost");
    }

    /** A client of Artemis connects again at once, and would wait half a minute on a connection that the dying port has accepted. */
    @Test
    void portIsShutBeforeAClientNoticesTheKill() throws IOException {
        start(Setup.ARTEMIS_CORE);
        ClusterNode broker = jms.active();
        String address = broker.address();
        for (int round = 0; round < 10; round++) {
            Stomp client = Stomp.connect(address);
            try (client) {
                CompletableFuture<Void> kill = CompletableFuture.runAsync(broker::kill);
                client.frames().forEachRemaining(rest -> assertThat(rest).isBlank());
                assertThatThrownBy(() -> open(address).close()).isInstanceOf(ConnectException.class);
                kill.join();
            }
            broker.start();
            jms.await().isRecovered();
        }
    }
}
