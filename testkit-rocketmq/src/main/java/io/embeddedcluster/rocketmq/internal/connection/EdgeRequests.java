package io.embeddedcluster.rocketmq.internal.connection;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import io.embeddedcluster.rocketmq.internal.wire.Json;
import io.embeddedcluster.rocketmq.internal.wire.RequestCode;
import io.embeddedcluster.rocketmq.internal.wire.RequestException;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** Describes requests for the rules of the edge. */
public final class EdgeRequests {

    /** The kind of a subject that is a topic. */
    public static final String TOPIC = "topic";

    /** The kind of a subject that is a consumer group. */
    public static final String GROUP = "group";

    private static final Set<String> WITH_JSON =
            Set.of(RequestCode.HEART_BEAT.kind(), RequestCode.LOCK_BATCH_MQ.kind(), RequestCode.UNLOCK_BATCH_MQ.kind());

    private EdgeRequests() {}

    static EdgeRequest of(Client client, Frame request) {
        RequestCode code = RequestCode.of(request.code());
        return of(client, request, code == null ? "CODE_" + request.code() : code.kind());
    }

    /** The client id at the edge is the name of the sender's group, because the client's own id changes with each run. */
    static EdgeRequest of(Client client, Frame request, String kind) {
        SortedSet<RequestSubject> subjects = new TreeSet<>();
        add(subjects, TOPIC, request.field("topic", request.field("b", request.field("originTopic", ""))));
        add(subjects, GROUP, request.field("consumerGroup", request.field("group", "")));
        if (WITH_JSON.contains(kind)) {
            addFromBody(subjects, request);
        }
        Optional<String> group = firstGroup(subjects);
        String sender = group.orElse(request.field("producerGroup", request.field("a", "")));
        return new EdgeRequest(
                kind, client.peer(), sender, 0, subjects, false, group.isPresent() ? client.id() : "", false);
    }

    private static Optional<String> firstGroup(SortedSet<RequestSubject> subjects) {
        for (RequestSubject subject : subjects) {
            if (subject.kind().equals(GROUP)) {
                return Optional.of(subject.name());
            }
        }
        return Optional.empty();
    }

    private static void addFromBody(SortedSet<RequestSubject> subjects, Frame request) {
        try {
            Json body = Json.read(request.body());
            add(subjects, GROUP, body.string("consumerGroup", ""));
            body.objects("mqSet").forEach(queue -> add(subjects, TOPIC, queue.string("topic")));
            body.objects("consumerDataSet").forEach(consumer -> add(subjects, GROUP, consumer.string("groupName")));
        } catch (RequestException malformed) {
            // The handler tells the client.
        }
    }

    private static void add(SortedSet<RequestSubject> subjects, String kind, String name) {
        if (!name.isEmpty()) {
            subjects.add(new RequestSubject(kind, name));
        }
    }
}
