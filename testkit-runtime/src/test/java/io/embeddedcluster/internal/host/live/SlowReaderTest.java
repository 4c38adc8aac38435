package io.embeddedcluster.internal.host.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.internal.host.DiskSpace;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node sends responses to a client that reads late or never. */
@Tag("versions")
class SlowReaderTest {

    /** The same buffer is sent many times, so that waiting responses need no extra memory. */
    private static final ByteBuffer ANSWER = ByteBuffer.allocate(32 << 20);

    private final LiveCluster cluster = new LiveCluster("127.0.0.1", 42);
    private final LiveMachine machine = cluster.add(NodeName.of("broker", 1), 0, DiskSpace.unlimited());
    private final List<String> events = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void nodeHearsWhenItsClientHasRead() throws Exception {
        answerEachByteWith(1);
        try (Socket client = connect()) {
            client.getOutputStream().write(1);
            await().until(() -> events.contains("sent, writable: false"));

            client.getInputStream().readNBytes(ANSWER.remaining());

            await().until(() -> events.size() > 1);
            assertThat(events).containsExactly("sent, writable: false", "writable: true");
        }
    }

    @Test
    void clientForWhichTooMuchWaitsIsResetAndTheJournalSaysWhy() throws Exception {
        answerEachByteWith(9);
        try (Socket client = connect()) {
            client.getOutputStream().write(1);

            await().until(() -> events.contains("closed"));
            assertThat(cluster.journal().entries())
                    .filteredOn(event -> event.kind().equals("connection-reset"))
                    .singleElement()
                    .asString()
                    .contains("peer=client 127.0.0.1:" + client.getLocalPort())
                    .contains("more than " + Stream.MAX_BACKLOG_BYTES + " bytes wait");
        }
    }

    private void answerEachByteWith(int count) throws Exception {
        CompletableFuture.runAsync(
                        () -> machine.boot(host -> host.network().listen(stream -> new Server(stream, count))), machine)
                .get(5, TimeUnit.SECONDS);
    }

    private Socket connect() throws IOException {
        InetSocketAddress address = machine.address();
        return new Socket(address.getAddress(), address.getPort());
    }

    /** Sends a number of responses for each byte. */
    private final class Server implements StreamHandler {

        private final Stream stream;
        private final int count;

        Server(Stream stream, int count) {
            this.stream = stream;
            this.count = count;
        }

        @Override
        public void onBytes(ByteBuffer bytes) {
            for (int i = 0; i < count; i++) {
                stream.send(ANSWER.duplicate());
            }
            events.add("sent, writable: " + stream.isWritable());
        }

        @Override
        public void onWritable() {
            events.add("writable: " + stream.isWritable());
        }

        @Override
        public void onClosed(String reason) {
            events.add("closed");
        }
    }
}
