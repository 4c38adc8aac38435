package io.embeddedcluster.internal.explore.plan.count;

import io.embeddedcluster.internal.application.ApplicationEngine;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.moment.Moments;
import io.embeddedcluster.internal.moment.Occurrence;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Finds the instances whose clients use the addresses of a cluster instead of their own ports. Three facts together show this. A request comes from
 * outside of all instances. A thread of an instance is in the client library of this system at that time, or its process has got the address of the cluster. And no instance of its application ever
 * uses its own ports for this cluster. One client of an instance can be right and another client wrong, so the same facts also count for its
 * consumers alone, and for one producer whose thread has its client id.
 *
 * <p>Threading: one thread at a time.
 */
final class WrongAddresses {

    /** Each look stops the threads of an instance for a moment. */
    private static final int MOST_LOOKS_PER_CONNECTION = 5;

    private static final int MOST_CONNECTIONS = 100;

    /** @param isCleared whether the client has used the ports of an instance after all */
    private record Suspect(
            ApplicationEngine application, String instance, ClusterParts member, BooleanSupplier isCleared) {}

    private final Moments moments;
    private final Map<String, Integer> lookCounts = new HashMap<>();
    private final List<Suspect> suspects = new ArrayList<>();

    WrongAddresses(Moments moments) {
        this.moments = moments;
    }

    void add(Occurrence occurrence) {
        if (occurrence.isEffect()
                || occurrence.instance().isPresent()
                || moments.applications().isEmpty()
                || lookCounts.size() > MOST_CONNECTIONS
                || lookCounts.merge(occurrence.request().peer(), 1, Integer::sum) > MOST_LOOKS_PER_CONNECTION) {
            return;
        }
        ClusterParts member = occurrence.member();

        String clientId = occurrence.request().clientId();
        for (ApplicationEngine application : moments.applications()) {
            if (member.systemFaults().hasServers() && !application.hasReached(member)) {
                look(application, member, member.traffic().libraryPackages(), () -> application.hasReached(member));
            }
            if (occurrence.isReceipt() && !application.hasConsumedFrom(member)) {
                look(
                        application,
                        member,
                        member.traffic().consumerPackages(),
                        () -> application.hasConsumedFrom(member));
            }
            member.traffic()
                    .sendingThread(occurrence.request())
                    .flatMap(application::instanceWithThread)
                    .ifPresent(instance -> suspects.add(
                            new Suspect(application, instance, member, () -> application.hasClient(clientId))));
        }
    }

    private void look(
            ApplicationEngine application, ClusterParts member, List<String> packages, BooleanSupplier isCleared) {
        if (!packages.isEmpty()) {
            application
                    .instanceThatUses(member, packages)
                    .ifPresent(instance -> suspects.add(new Suspect(application, instance, member, isCleared)));
        }
    }

    /** {@return one sentence for each such instance and cluster} An instance can connect late, so ask at the end of the run. */
    List<String> findings() {
        return suspects.stream()
                .filter(suspect -> !suspect.isCleared().getAsBoolean() && !hasUsedLink(suspect))
                .map(suspect -> "a client of " + suspect.instance() + " connects directly to the cluster of "
                        + suspect.member().name())
                .distinct()
                .toList();
    }

    /** The requests that pass through a link reach the cluster from outside of the instance. */
    private boolean hasUsedLink(Suspect suspect) {
        return moments.members().stream()
                .filter(suspect.application()::hasReached)
                .anyMatch(link -> suspect.member().nodes().stream()
                        .anyMatch(node -> link.engine().forwardsTo(node.address())));
    }
}
