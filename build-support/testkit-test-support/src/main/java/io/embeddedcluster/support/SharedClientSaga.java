package io.embeddedcluster.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.world.World;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** A test and a service send with one client. The service answers a message on {@code orders} with a message on {@code payments}. */
public abstract class SharedClientSaga {

    /** The topics or queues from which the service receives. */
    protected static final List<String> DESTINATIONS = List.of("orders", "payments", "refunds");

    private static final String SPARED = "[^\n]*(\n  [^\n]*)*\n  left out, because the test itself";

    private final Set<String> received = ConcurrentHashMap.newKeySet();

    /** Requires that an exploration spares the messages of the test, and tries its faults on the message of the service. */
    public static void requireOnlyTheServiceGetsFaults(Class<?> testCase) {
        assertThat(Summaries.of(testCase, Map.of("fail", "none")))
                .containsPattern("\n(PUBLISH|SEND) of \\w+ orders" + SPARED)
                .containsPattern("\n(PUBLISH|SEND) of \\w+ refunds" + SPARED)
                .containsPattern("\n(PUBLISH|SEND) of \\w+ payments")
                .doesNotContainPattern("\n(PUBLISH|SEND) of \\w+ payments" + SPARED);
    }

    /** Sends one message with the shared client. */
    protected abstract void send(String destination) throws Exception;

    /** Handles one message, on the thread of the listener. */
    protected final void receive(String destination) {
        if (destination.equals("orders")) {
            sendUnchecked("payments");
        }
        received.add(destination);
    }

    private void sendUnchecked(String destination) {
        try {
            send(destination);
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }

    /** Runs the steps of the test, which sends its second message from another thread. */
    public final void test(World world) {
        sendUnchecked("orders");
        await(world, "payments");
        CompletableFuture.runAsync(() -> sendUnchecked("refunds")).join();
        await(world, "refunds");
    }

    private void await(World world, String destination) {
        world.await().until(destination + " has a message", () -> hasReceived(destination));
    }

    /** {@return whether the service has received a message from this destination} */
    public final boolean hasReceived(String destination) {
        return received.contains(destination);
    }
}
