package io.embeddedcluster.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.world.World;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** A test and a service send with one client. The service answers a message on {@code orders} with a message on {@code payments}. */
public final class SharedClientSaga {

    private static final String SPARED = "[^\n]*(\n  [^\n]*)*\n  left out, because the test itself";

    private final Set<String> received = ConcurrentHashMap.newKeySet();
    private final Sender client;

    /** Sends one message with the shared client. */
    public interface Sender {
        /** Sends to the topic or queue with this name. */
        void send(String destination) throws Exception;
    }

    /** Takes the shared client. */
    public SharedClientSaga(Sender client) {
        this.client = client;
    }

    /** Requires that an exploration spares the messages of the test, and tries its faults on the message of the service. */
    public static void requireOnlyTheServiceGetsFaults(Class<?> testCase) {
        assertThat(Summaries.of(testCase, Map.of("fail", "none")))
                .containsPattern("\n(PRODUCE|PUBLISH|SEND) of \\w+ orders" + SPARED)
                .containsPattern("\n(PRODUCE|PUBLISH|SEND) of \\w+ refunds" + SPARED)
                .containsPattern("\n(PRODUCE|PUBLISH|SEND) of \\w+ payments")
                .doesNotContainPattern("\n(PRODUCE|PUBLISH|SEND) of \\w+ payments" + SPARED);
    }

    /** The listener of the service calls this method with the destination of each message. */
    public void receive(String destination) {
        if (destination.equals("orders")) {
            send("payments");
        }
        received.add(destination);
    }

    private void send(String destination) {
        try {
            client.send(destination);
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }

    /** The test sends its second message from another thread. */
    public void test(World world) {
        Consumer<String> awaiting = destination ->
                world.await().until(destination + " has a message", () -> received.contains(destination));
        send("orders");
        awaiting.accept("payments");
        CompletableFuture.runAsync(() -> send("refunds")).join();
        awaiting.accept("refunds");
    }
}
