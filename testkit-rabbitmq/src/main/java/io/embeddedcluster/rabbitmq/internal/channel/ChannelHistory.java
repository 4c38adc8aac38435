package io.embeddedcluster.rabbitmq.internal.channel;

import io.embeddedcluster.history.Operation;
import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.history.PlainRecording;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.rabbitmq.internal.cluster.NodeParts;
import io.embeddedcluster.rabbitmq.internal.message.Delivery;
import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;

/** Records the operations of one channel, if the cluster has a history. */
final class ChannelHistory {

    private final PlainRecording recording;
    private final String client;
    private final String node;
    private final int channel;
    private final Map<Request, Operation> open = new LinkedHashMap<>();

    ChannelHistory(NodeParts node, Login login, int channel) {
        this.recording = node.setup().history();
        this.client = login.client();
        this.node = node.host().name().value();
        this.channel = channel;
    }

    void begin(Request request, LongFunction<Optional<String>> queueOfTag) {
        if (recording.isOn()) {
            ClientMethod method = request.method();
            String subject = Subjects.of(method, queueOfTag).stream()
                    .findFirst()
                    .map(RequestSubject::name)
                    .orElse("");
            Operation operation = now(
                    method.id().name().toLowerCase(Locale.ROOT).replace('_', '-'),
                    subject,
                    detail(request),
                    Outcome.INFO);
            open.put(request, operation);
            recording.begin(request, List.of(operation));
        }
    }

    private static String detail(Request request) {
        if (request.method() instanceof ClientMethod.Publish publish) {
            return " key=" + publish.key() + " mandatory=" + publish.isMandatory() + " body="
                    + RecordText.of(request.content().body());
        }
        return request.method() instanceof ClientMethod.Settle settle
                ? " tag=" + settle.tag() + " multiple=" + settle.isMultiple() + " requeue=" + settle.requeues()
                : "";
    }

    /** The answer to a request has left the node. */
    void end(Request request, Outcome outcome, String result) {
        end(request, outcome, result, begun -> recording.tick());
    }

    private void end(Request request, Outcome outcome, String result, ToLongFunction<Operation> endMicros) {
        Operation begun = open.remove(request);
        if (begun != null) {
            recording.end(
                    request,
                    List.of(new Operation(
                            client,
                            node,
                            begun.function(),
                            begun.subject(),
                            begun.detail() + (result.isEmpty() ? "" : " " + result),
                            outcome,
                            begun.beginMicros(),
                            endMicros.applyAsLong(begun))));
        }
    }

    /** The node has refused a message, and the channel has no confirms that could report this. */
    void refusedSilently(Request request) {
        end(request, Outcome.INFO, "refused-without-confirms", Operation::beginMicros);
    }

    /** The request has no answer, so the client cannot know its outcome. */
    void giveUp(Request request) {
        if (open.remove(request) != null) {
            recording.giveUp(request);
        }
    }

    void delivered(QueueDefinition queue, long tag, Delivery delivery) {
        if (recording.isOn()) {
            recording.add(now(
                    "deliver",
                    queue.name().name(),
                    " tag=" + tag + " redelivered=" + delivery.isRedelivered() + " body="
                            + RecordText.of(delivery.message().content().body()),
                    Outcome.OK));
        }
    }

    private Operation now(String function, String subject, String detail, Outcome outcome) {
        long micros = recording.tick();
        return new Operation(client, node, function, subject, "channel=" + channel + detail, outcome, micros, micros);
    }
}
