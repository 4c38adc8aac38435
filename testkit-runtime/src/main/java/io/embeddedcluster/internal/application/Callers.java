package io.embeddedcluster.internal.application;

import io.embeddedcluster.internal.catalog.ClientAddresses;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.SystemFaults;
import io.embeddedcluster.internal.catalog.SystemTraffic;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestRule;
import io.embeddedcluster.internal.edge.RequestVerdict;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.fault.ClusterParts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Knows which start of an instance is behind each connection, and what the servers keep for it. Threading: any thread. */
final class Callers implements AutoCloseable {

    /** An instance that opens more connections than this can leave its oldest sessions to the timeouts of the servers. */
    private static final int MOST_PRESENCES = 10_000;

    private record Presence(Incarnation incarnation, SystemFaults system, EdgeRequest request) {}

    private final Map<String, Incarnation> byConnection = new ConcurrentHashMap<>();
    private final Map<String, Presence> presences = new LinkedHashMap<>();
    private final Map<ClusterParts, List<Runnable>> watched = new ConcurrentHashMap<>();
    private final Set<String> reachedNodes = ConcurrentHashMap.newKeySet();
    private final Set<ClusterParts> consumedFrom = ConcurrentHashMap.newKeySet();
    private final Set<String> clientIds = ConcurrentHashMap.newKeySet();

    /** {@return a function that forgets the connection} */
    Runnable add(String node, String peer, Incarnation incarnation) {
        reachedNodes.add(node);
        byConnection.put(node + " " + peer, incarnation);
        return () -> byConnection.remove(node + " " + peer, incarnation);
    }

    Optional<Incarnation> behind(String node, String peer) {
        return Optional.ofNullable(byConnection.get(node + " " + peer));
    }

    boolean hasReached(String node) {
        return reachedNodes.contains(node);
    }

    boolean hasConsumedFrom(ClusterParts member) {
        return consumedFrom.contains(member);
    }

    boolean hasClient(String id) {
        return clientIds.contains(id);
    }

    /** Reads the requests to a cluster from now on. */
    void watch(ClusterParts member) {
        if (member.engine().capabilities().contains(NodeCapability.REQUEST_FAULTS)) {
            watched.computeIfAbsent(member, first -> List.of(watchRequests(member), translateBehindTls(member)));
        }
    }

    private Runnable watchRequests(ClusterParts member) {
        SystemFaults system = member.systemFaults();
        SystemTraffic traffic = member.traffic();
        return member.engine().edges().install("the sessions of instances", node -> new RequestRule() {
            @Override
            public RequestVerdict onRequest(EdgeRequest request) {
                behind(node, request.peer())
                        .ifPresent(incarnation -> note(member, traffic, new Presence(incarnation, system, request)));
                return RequestVerdict.PASS;
            }
        });
    }

    private Runnable translateBehindTls(ClusterParts member) {
        ClientAddresses addresses = member.addresses();
        return addresses.hasTls()
                ? member.engine()
                        .edges()
                        .addListener((node, peer) -> behind(node, peer)
                                .flatMap(incarnation -> addresses.translator(node, incarnation.ports())))
                : () -> {};
    }

    /** A consumer without partitions fetches nothing, but it has joined its group. */
    private void note(ClusterParts member, SystemTraffic traffic, Presence presence) {
        EdgeRequest request = presence.request();
        if (clientIds.size() < MOST_PRESENCES) {
            clientIds.add(request.clientId());
        }
        if (traffic.role(request.api()) == RequestRole.RECEIVES
                || !request.named("group").isEmpty()) {
            consumedFrom.add(member);
        }
        presence.system().presence(request).ifPresent(name -> note(name, presence));
    }

    /** Another instance can take a presence over, such as a transactional id. */
    private synchronized void note(String name, Presence presence) {
        presences.remove(name);
        presences.put(name, presence);
        if (presences.size() > MOST_PRESENCES) {
            presences.remove(presences.keySet().iterator().next());
        }
    }

    private synchronized List<Presence> take(Incarnation incarnation) {
        List<Presence> own = presences.values().stream()
                .filter(presence -> presence.incarnation() == incarnation)
                .toList();
        presences.values().removeIf(presence -> presence.incarnation() == incarnation);
        return own;
    }

    /** Lets all that the servers keep for one start of an instance expire at once. */
    void expire(Incarnation incarnation) {
        take(incarnation).forEach(presence -> presence.system().expire(presence.request()));
    }

    /** Forgets the connections of a start that has ended. */
    void forget(Incarnation incarnation) {
        byConnection.values().removeIf(other -> other == incarnation);
    }

    @Override
    public void close() {
        watched.values().stream().flatMap(List::stream).forEach(Runnable::run);
    }
}
