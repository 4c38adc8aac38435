package io.embeddedcluster.internal.engine.real;

import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.server.MemberIds;
import io.embeddedcluster.internal.kafka.server.RequestParts;
import io.embeddedcluster.internal.kafka.wire.Part;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import io.embeddedcluster.internal.kafka.wire.message.FetchRequest;
import io.embeddedcluster.internal.kafka.wire.message.FetchResponse;
import io.embeddedcluster.internal.kafka.wire.message.MetadataResponse;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The names and ids of topics. The nodes in front of real brokers learn them from the responses that pass. A client that names a topic by its
 * id has got the id from such a response.
 *
 * <p>Threading: one event loop.
 */
final class RelayedTopics {

    /** A real broker keeps as many fetch sessions. */
    private static final int MOST_SESSIONS = 1_000;

    private final String cluster;
    private final Map<Uuid, String> names = new TreeMap<>();
    private final Map<String, Uuid> ids = new TreeMap<>();
    private final Map<List<Object>, Integer> leaderEpochs = new LinkedHashMap<>();
    private final Map<Object, List<Part>> sessions = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Object, List<Part>> eldest) {
            return size() > MOST_SESSIONS;
        }
    };

    /** @param cluster the name of the cluster; empty if it has no name */
    RelayedTopics(String cluster) {
        this.cluster = cluster;
    }

    Optional<String> name(Uuid id) {
        return Optional.ofNullable(names.get(id));
    }

    /** {@return the id of a topic; zeros if no client has asked for the topic} */
    Uuid id(String name) {
        return ids.getOrDefault(name, Uuid.ZERO);
    }

    /** {@return the newest leader epoch in which a response has named this broker as the leader; 0 if there was no such response} */
    int lastEpoch(Uuid topicId, int partition, NodeName broker) {
        return Math.max(0, leaderEpochs.getOrDefault(List.of(topicId, partition, broker), 0));
    }

    void learn(MetadataResponse response) {
        response.topics().forEach(topic -> {
            if (topic.name() != null && !topic.topicId().equals(Uuid.ZERO)) {
                names.put(topic.topicId(), topic.name());
                ids.put(topic.name(), topic.topicId());
                topic.partitions().stream()
                        .filter(partition -> partition.leaderId() >= 0)
                        .forEach(partition -> leaderEpochs.merge(
                                List.of(
                                        topic.topicId(),
                                        partition.partitionIndex(),
                                        NodeName.of(cluster, "broker", partition.leaderId())),
                                partition.leaderEpoch(),
                                Math::max));
            }
        });
    }

    /** Remembers the partitions of a fetch session. Later requests of the session name only changes. */
    void learn(FetchRequest request, FetchResponse response) {
        if (response.sessionId() != 0) {
            learn(response.sessionId(), request);
        }
    }

    /** Remembers the partitions of a share session. */
    void learn(ShareFetchRequest request) {
        learn(MemberIds.of(request), request);
    }

    private void learn(Object session, WireMessage request) {
        sessions.put(session, parts(request));
    }

    /** {@return the innermost parts of a request, with the partitions of its session} */
    List<Part> parts(WireMessage request) {
        return RequestParts.of(request, inSession(request));
    }

    /** {@return the partitions of the fetch session or the share session to which a request belongs} */
    List<Part> inSession(WireMessage request) {
        return switch (request) {
            case FetchRequest fetch -> sessions.getOrDefault(fetch.sessionId(), List.of());
            case ShareFetchRequest fetch -> sessions.getOrDefault(MemberIds.of(fetch), List.of());
            default -> List.of();
        };
    }
}
