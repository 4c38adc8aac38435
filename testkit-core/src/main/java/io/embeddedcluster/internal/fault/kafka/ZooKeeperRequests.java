package io.embeddedcluster.internal.fault.kafka;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.ZooKeeperError;
import io.embeddedcluster.fault.ZooKeeperRequest;
import io.embeddedcluster.fault.kafka.ZooKeeperRequestFaults;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.fault.RequestChoice;
import io.embeddedcluster.internal.fault.RequestInjector;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Injects faults into requests to quorum nodes. Immutable. Threading: any thread but an event loop. */
final class ZooKeeperRequests extends RequestInjector<ZooKeeperRequestFaults> implements ZooKeeperRequestFaults {

    private static final Pattern PATH = Pattern.compile("/|(/[^/]+)+");

    /** Requests that do not name a znode. */
    private static final Set<ZooKeeperRequest> WITHOUT_PATH = EnumSet.of(
            ZooKeeperRequest.CONNECT,
            ZooKeeperRequest.MULTI,
            ZooKeeperRequest.SET_WATCHES,
            ZooKeeperRequest.PING,
            ZooKeeperRequest.RECONFIG,
            ZooKeeperRequest.CLOSE_SESSION);

    private final ZooKeeperRequest request;

    ZooKeeperRequests(ZooKeeperRequest request, RequestChoice choice) {
        super(choice);
        this.request = request;
    }

    /** {@return the operations of ZooKeeper's protocol that clients use for this kind of request} */
    static SortedSet<String> operations(ZooKeeperRequest request) {
        SortedSet<String> operations = new TreeSet<>(List.of(request.name()));
        operations.addAll(
                switch (request) {
                    case CREATE -> List.of("CREATE2", "CREATE_CONTAINER", "CREATE_TTL");
                    case GET_CHILDREN -> List.of("GET_CHILDREN2");
                    case SET_WATCHES -> List.of("SET_WATCHES2");
                    case MULTI -> List.of("MULTI_READ");
                    case REMOVE_WATCHES -> List.of("CHECK_WATCHES");
                    default -> List.of();
                });
        return operations;
    }

    @Override
    protected ZooKeeperRequestFaults with(RequestChoice other) {
        return new ZooKeeperRequests(request, other);
    }

    @Override
    public ZooKeeperRequestFaults path(String path) {
        if (!PATH.matcher(path).matches()) {
            throw new IllegalArgumentException("path: " + path + " (expected: as in /orders)");
        }
        if (WITHOUT_PATH.contains(request)) {
            throw new IllegalArgumentException(
                    "requests of " + request + " do not name a znode (expected: a choice by session)");
        }
        String below = path.equals("/") ? path : path + "/";
        return with(choice().about(
                        "znode",
                        path,
                        asked -> asked.subjects().stream()
                                .map(RequestSubject::name)
                                .anyMatch(named -> named.equals(path) || named.startsWith(below))));
    }

    @Override
    public ZooKeeperRequestFaults session(long sessionId) {
        return with(choice().about("session", String.valueOf(sessionId), asked -> asked.session() == sessionId));
    }

    @Override
    public Fault answer(ZooKeeperError error) {
        return answer((Enum<?>) error);
    }
}
