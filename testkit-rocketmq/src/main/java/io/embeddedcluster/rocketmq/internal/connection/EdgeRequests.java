package io.embeddedcluster.rocketmq.internal.connection;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import io.embeddedcluster.rocketmq.internal.wire.Json;
import io.embeddedcluster.rocketmq.internal.wire.RequestCode;
import io.embeddedcluster.rocketmq.internal.wire.RequestException;
import java.util.SortedSet;
import java.util.TreeSet;

/** Describes requests for the rules of the edge. */
public final class EdgeRequests {

    /** The kind of a subject that is a topic. */
    public static final String TOPIC = "topic";

    /** The kind of a subject that is a consumer group. */
    public static final String GROUP = "group";

    private EdgeRequests() {}

    static EdgeRequest of(Client client, Frame request) {
        RequestCode code = RequestCode.of(request.code());
        SortedSet<RequestSubject> subjects = new TreeSet<>();
        add(subjects, TOPIC, request.field("topic", request.field("b", request.field("originTopic", ""))));
        add(subjects, GROUP, request.field("consumerGroup", request.field("group", "")));
        if (code == RequestCode.HEART_BEAT
                || code == RequestCode.LOCK_BATCH_MQ
                || code == RequestCode.UNLOCK_BATCH_MQ) {
            addFromBody(subjects, request);
        }
        boolean isOfMember =
                subjects.stream().anyMatch(subject -> subject.kind().equals(GROUP));
        return new EdgeRequest(
                code == null ? "CODE_" + request.code() : code.kind(),
                client.peer(),
                client.id(),
                0,
                subjects,
                false,
                isOfMember ? client.id() : "",
                false);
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
