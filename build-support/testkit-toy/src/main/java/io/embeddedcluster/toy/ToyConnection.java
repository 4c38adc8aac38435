package io.embeddedcluster.toy;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.internal.passage.Passage;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;

/** The connection of a client that sends one line at a time and waits for the answer. */
record ToyConnection(Host host, ToyNode node, Stream stream) implements StreamHandler {

    @Override
    public void onBytes(ByteBuffer bytes) {
        String[] words = StandardCharsets.UTF_8.decode(bytes).toString().strip().split(" ", 3);
        EdgeRequest request = new EdgeRequest(
                words[0], stream.peer(), "", 0, new TreeSet<>(List.of(new RequestSubject("key", words[1]))), false);
        Consumer<String> answer = text -> new Step(() -> send(text)).release(request);
        new Step(() -> node.serve(words[0], words[1], words[words.length - 1], answer)).admit(request);
    }

    private void send(String answer) {
        stream.send(ByteBuffer.wrap((answer + "\n").getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public void onClosed(String reason) {}

    /** A request or its answer at the edge. */
    private final class Step extends Passage {

        private final Runnable next;

        Step(Runnable next) {
            super(host);
            this.next = next;
        }

        @Override
        protected void pass() {
            next.run();
        }

        @Override
        protected void passTwice() {
            next.run();
            next.run();
        }

        @Override
        protected void refuse(String error) {
            send("ERROR " + error);
        }

        @Override
        protected void reset() {
            stream.reset();
        }

        @Override
        protected void close(String reason) {
            stream.close();
        }
    }
}
