package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.Verdict;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tells the connections on which the application sends messages from the connections of the test. Without instances, a connection belongs to the test if it
 * has sent before the first delivery to a consumer.
 *
 * <p>Threading: any thread.
 */
public final class Senders implements Moments.Listener, AutoCloseable {

    private static final int MOST_CONNECTIONS = 10_000;

    private record Sender(EdgeRequest request, boolean isInstance, boolean isEarly) {}

    private final Moments moments;
    private final Map<String, Sender> byPeer = new HashMap<>();
    private boolean hasDelivered;

    private Runnable removal = () -> {};

    private Senders(Moments moments) {
        this.moments = moments;
    }

    /** Begins to listen. Arm the faults afterwards. */
    public static Senders begin(Moments moments) {
        Senders senders = new Senders(moments);
        senders.removal = moments.listen(senders);
        return senders;
    }

    @Override
    public synchronized Optional<Verdict> at(Occurrence occurrence) {
        hasDelivered |= occurrence.role() == RequestRole.DELIVERS;
        if (occurrence.role() == RequestRole.SENDS && byPeer.size() < MOST_CONNECTIONS) {
            byPeer.computeIfAbsent(
                    occurrence.request().peer(),
                    peer -> new Sender(
                            occurrence.request(), occurrence.instance().isPresent(), !hasDelivered));
        }
        return Optional.empty();
    }

    /** {@return whether these faults may have lost or doubled a message or a write of the test itself} Threading: any thread but an event loop. */
    public boolean mayHaveHitTheTest(List<Hit> hits) {
        return hits.stream().anyMatch(Hit::isOfTheTest) || hasTestLostMessage();
    }

    @Override
    public void close() {
        removal.run();
    }

    private boolean hasTestLostMessage() {
        Collection<EdgeRequest> excused = ofApplication();
        return moments.members().stream().anyMatch(member -> member.adapter().hasLostUnsafeMessage(excused));
    }

    private synchronized List<EdgeRequest> ofApplication() {
        boolean hasInstances = !moments.applications().isEmpty();
        return byPeer.values().stream()
                .filter(sender -> hasInstances ? sender.isInstance() : !(hasDelivered && sender.isEarly()))
                .map(Sender::request)
                .toList();
    }
}
