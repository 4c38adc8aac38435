package io.embeddedcluster.internal.engine.real;

import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.server.MemberIds;
import io.embeddedcluster.internal.kafka.server.RequestSubjects;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import io.embeddedcluster.internal.kafka.wire.message.FetchRequest;
import io.embeddedcluster.internal.kafka.wire.message.FetchResponse;
import io.embeddedcluster.internal.kafka.wire.message.MetadataResponse;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The names and ids of topics. The nodes in front of real brokers learn them from the responses that pass. A client that names a topic by its
 * id has got the id from such a response.
 *
 * <p>Threading: one event loop.
 */
final class RelayedTopics {

    /** A real broker keeps as many fetch sessions. */
    private static final int MOST_SESSIONS = 1_000;

    private final Map<Uuid, String> names = new TreeMap<>();
    private final Map<String, Uuid> ids = new TreeMap<>();
    private final Map<List<Object>, Integer> leaderEpochs = new LinkedHashMap<>();
    private final Map<Object, SortedSet<RequestSubject>> sessions = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Object, SortedSet<RequestSubject>> eldest) {
            return size() > MOST_SESSIONS;
        }
    };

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
                                        NodeName.of("broker", partition.leaderId())),
                                partition.leaderEpoch(),
                                Math::max));
            }
        });
    }

    /** Remembers the topics of a fetch session. Later requests of the session name only changes. */
    void learn(FetchRequest request, FetchResponse response) {
        if (response.sessionId() != 0) {
            learn(response.sessionId(), request);
        }
    }

    /** Remembers the topics of a share session. */
    void learn(ShareFetchRequest request) {
        learn(MemberIds.of(request), request);
    }

    private void learn(Object session, WireMessage request) {
        RequestSubjects named = new RequestSubjects(this::name);
        request.tellSubjects(named);
        sessions.computeIfAbsent(session, id -> new TreeSet<>()).addAll(named.all());
    }

    /** {@return the topics of the fetch session or the share session to which a request belongs} */
    SortedSet<RequestSubject> inSession(WireMessage request) {
        return request instanceof FetchRequest fetch
                ? sessions.getOrDefault(fetch.sessionId(), new TreeSet<>())
                : request instanceof ShareFetchRequest
                        ? sessions.getOrDefault(MemberIds.of(request), new TreeSet<>())
                        : new TreeSet<>();
    }
}
