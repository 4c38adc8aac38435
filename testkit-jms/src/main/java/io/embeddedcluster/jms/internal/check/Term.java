package io.embeddedcluster.jms.internal.check;

import io.embeddedcluster.internal.history.PlainRecording;
import io.embeddedcluster.jms.internal.wire.Traffic;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The time in which one broker is active without a break. Messages can get lost only between two terms. Threading: any thread. */
public final class Term {

    private final String node;
    private final PlainRecording operations;
    private final Consumer<String> whenConfirmed;
    private final Map<Integer, ClientAccount> clients = new ConcurrentHashMap<>();
    private final AtomicReference<@Nullable Ending> ending = new AtomicReference<>();

    private record Ending(String how, long micros) {}

    /** @param whenConfirmed gets the {@code JMSMessageID} of each send whose confirmation has left */
    Term(String node, PlainRecording operations, Consumer<String> whenConfirmed) {
        this.whenConfirmed = whenConfirmed;
        this.node = node;
        this.operations = operations;
    }

    /** {@return the account for a new connection of a client} */
    public Traffic admit(String peer) {
        return new ClientAccount(peer.replaceFirst("^client ", ""), operations, clients, whenConfirmed);
    }

    /**
     * Ends the term. Only the first call counts.
     *
     * @param how completes a sentence about the broker, as in {@code was killed}
     */
    public void end(String how) {
        ending.compareAndSet(null, new Ending(how, operations.tick()));
    }

    /** {@return the connection that the broker sees at this port} */
    Optional<ClientAccount> client(int port) {
        return Optional.ofNullable(clients.get(port));
    }

    boolean hasEndedBefore(long micros) {
        Ending known = ending.get();
        return known != null && known.micros() < micros;
    }

    /** {@return the end of the term in words} */
    String ending() {
        Ending known = ending.get();
        return node + " " + (known == null ? "has dropped it" : known.how());
    }

    @Override
    public String toString() {
        return node;
    }
}
