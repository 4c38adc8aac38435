package io.embeddedcluster.jms.internal.wire;

import io.embeddedcluster.history.Operation;
import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.history.PlainRecording;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Records the operations of one connection, if the cluster has a history. */
final class ConnectionHistory {

    private final PlainRecording recording;
    private final String node;
    private final Map<Request, Operation> open = new LinkedHashMap<>();

    ConnectionHistory(PlainRecording recording, String node) {
        this.recording = recording;
        this.node = node;
    }

    void begin(String client, Request request) {
        if (recording.isOn()) {
            Operation operation = now(
                    client,
                    request.kind.name().toLowerCase(Locale.ROOT),
                    request.destination(),
                    request.messageId,
                    Outcome.INFO);
            if (request.wantsAnswer) {
                open.put(request, operation);
                recording.begin(request, List.of(operation));
            } else {
                recording.add(operation);
            }
        }
    }

    /** The answer to a request has left the node. */
    void end(Request request, boolean isError) {
        Operation begun = open.remove(request);
        if (begun != null) {
            Outcome outcome = isError ? Outcome.FAIL : Outcome.OK;
            recording.end(
                    request,
                    List.of(new Operation(
                            begun.client(),
                            node,
                            begun.function(),
                            begun.subject(),
                            begun.detail(),
                            outcome,
                            begun.beginMicros(),
                            recording.tick())));
        }
    }

    void giveUpAll() {
        open.keySet().forEach(recording::giveUp);
        open.clear();
    }

    void delivered(String client, Destination source, String messageId) {
        if (recording.isOn()) {
            recording.add(now(client, "deliver", source.name(), messageId, Outcome.OK));
        }
    }

    private Operation now(String client, String function, String subject, String messageId, Outcome outcome) {
        long micros = recording.tick();
        return new Operation(
                client, node, function, subject, messageId.isEmpty() ? "" : "id=" + messageId, outcome, micros, micros);
    }
}
