package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Says whether a silent application can still have work after a fault. The servers know whether consumers have work. They do not know it of a
 * client that writes: after an error, such a client can wait for any time before it tries again. A <em>source</em> writes without having received.
 *
 * <p>Threading: any thread.
 */
public final class Outlook implements Moments.Listener, AutoCloseable {

    private static final int MOST_CLIENTS = 10_000;

    /** With these findings, the sender got no error, so it has no reason to try again. */
    private static final Set<String> SILENT_LOSSES = Set.of("lost-write", "lost-message", "unroutable-message");

    private final Moments moments;
    private final boolean hasConsumers;

    private final Set<String> receivingApplications = new HashSet<>();

    /** The clients outside of instances that have sent before any such client has received. */
    private final Set<String> earlyClients = new HashSet<>();

    private boolean hasClientReceived;
    private boolean hasApplicationWritten;
    private Runnable removal = () -> {};

    private Outlook(Moments moments, boolean hasConsumers) {
        this.moments = moments;
        this.hasConsumers = hasConsumers;
    }

    /**
     * Begins to listen.
     *
     * @param hasConsumers whether a client receives messages in a run without faults
     */
    public static Outlook begin(Moments moments, boolean hasConsumers) {
        Outlook outlook = new Outlook(moments, hasConsumers);
        outlook.removal = moments.listen(outlook);
        return outlook;
    }

    @Override
    public synchronized Optional<Verdict> at(Occurrence occurrence) {
        Optional<String> application = applicationOf(occurrence);
        if (occurrence.isReceipt()) {
            application.ifPresentOrElse(receivingApplications::add, () -> hasClientReceived = true);
        } else if (application.isPresent() || hasClientReceived) {
            hasApplicationWritten |= isWrite(occurrence);
        } else if (!occurrence.isEffect() && earlyClients.size() < MOST_CLIENTS) {
            earlyClients.add(clientOf(occurrence));
        }
        return Optional.empty();
    }

    private static boolean isWrite(Occurrence occurrence) {
        return !occurrence.isEffect()
                && (occurrence.role() == RequestRole.SENDS || occurrence.role() == RequestRole.WRITES);
    }

    private static Optional<String> applicationOf(Occurrence occurrence) {
        return occurrence.instance().map(instance -> instance.application().name());
    }

    private static String clientOf(Occurrence occurrence) {
        return occurrence.who().orElse(occurrence.request().peer());
    }

    /** {@return whether no message will come to a consumer any more, and no client has a reason to try again} Threading: no event loop. */
    public boolean isSettled(ArmedFault fault) {
        Hit hit = fault.hit().orElseThrow();
        return moments.isDrained()
                ? !mayHaveDisturbedWriter(hit) || hasLostSilently(hit)
                : !hasConsumers && hasLostSilently(hit);
    }

    private static boolean hasLostSilently(Hit hit) {
        return hit.occurrence().role() == RequestRole.SENDS
                && hit.occurrence().member().recordedHistory().stream()
                        .flatMap(history -> history.findings().stream())
                        .anyMatch(finding -> SILENT_LOSSES.contains(finding.name()));
    }

    private synchronized boolean mayHaveDisturbedWriter(Hit hit) {
        boolean reachesAllClients = Collections.disjoint(
                hit.faultType().traits(), Set.of(FaultType.Trait.NEEDS_INSTANCE, FaultType.Trait.LEAVES_NO_TRACE));
        return isWrite(hit.occurrence())
                || (reachesAllClients && hasApplicationWritten)
                || isOfSource(hit.occurrence());
    }

    private boolean isOfSource(Occurrence occurrence) {
        return applicationOf(occurrence)
                .map(application -> !receivingApplications.contains(application))
                .orElseGet(() -> earlyClients.contains(clientOf(occurrence)));
    }

    @Override
    public void close() {
        removal.run();
    }
}
