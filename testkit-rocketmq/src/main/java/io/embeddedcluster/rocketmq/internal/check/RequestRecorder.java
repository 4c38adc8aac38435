package io.embeddedcluster.rocketmq.internal.check;

import io.embeddedcluster.history.Operation;
import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.history.PlainRecording;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.observer.ClusterEvent;
import io.embeddedcluster.internal.observer.ClusterObserver;
import io.embeddedcluster.rocketmq.internal.connection.EdgeRequests;
import io.embeddedcluster.rocketmq.internal.event.ClientEvent;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.stream.Collectors;

/** Records the requests of clients as the operations of a history. Threading: any thread. */
public final class RequestRecorder implements ClusterObserver {

    /** Clients send the other requests from their timers. */
    private static final Set<String> RECORDED =
            Set.of("SEND", "PULL", "SEND_BACK", "END_TRANSACTION", "QUERY_OFFSET", "COMMIT_OFFSET", "LOCK", "UNLOCK");

    private static final List<String> SHOWN_FIELDS = List.of(
            "queueId",
            "queueOffset",
            "nextBeginOffset",
            "offset",
            "commitOffset",
            "commitOrRollback",
            "fromTransactionCheck");
    private static final Set<ResponseCode> SUCCESSES = EnumSet.of(
            ResponseCode.SUCCESS,
            ResponseCode.PULL_NOT_FOUND,
            ResponseCode.PULL_RETRY_IMMEDIATELY,
            ResponseCode.QUERY_NOT_FOUND);

    private final PlainRecording recording;

    /** A request that never gets an answer leaves this map when the recording has given it up. */
    private final Map<Object, Operation> unanswered = Collections.synchronizedMap(new WeakHashMap<>());

    /** Makes a recorder that works while the recording is on. */
    public RequestRecorder(PlainRecording recording) {
        this.recording = recording;
    }

    @Override
    public void observe(NodeName node, ClusterEvent event) {
        if (recording.isOn()
                && event instanceof ClientEvent.Asked asked
                && RECORDED.contains(asked.request().api())) {
            begin(node, asked);
        } else if (recording.isOn() && event instanceof ClientEvent.Answered answered) {
            Optional.ofNullable(unanswered.remove(answered.key())).ifPresent(begun -> end(begun, answered));
        }
    }

    private void begin(NodeName node, ClientEvent.Asked asked) {
        EdgeRequest request = asked.request();
        long micros = recording.tick();
        Operation operation = new Operation(
                request.peer().substring(request.peer().indexOf(' ') + 1),
                node.value(),
                request.api().toLowerCase(Locale.ROOT).replace('_', '-'),
                request.named(EdgeRequests.TOPIC).stream().findFirst().orElse(""),
                "group=" + request.clientId() + detail(asked.fields()) + (asked.isOneWay() ? " oneWay=true" : ""),
                Outcome.INFO,
                micros,
                micros);
        if (asked.isOneWay()) {
            recording.add(operation);
        } else {
            unanswered.put(asked.key(), operation);
            recording.begin(asked.key(), List.of(operation));
        }
    }

    private void end(Operation begun, ClientEvent.Answered answered) {
        ResponseCode code = ResponseCode.of(answered.response().code());
        Outcome outcome = SUCCESSES.contains(code) ? Outcome.OK : code.isWarning() ? Outcome.INFO : Outcome.FAIL;
        String detail =
                begun.detail() + " result=" + code + detail(answered.response().fields());
        recording.end(
                answered.key(),
                List.of(new Operation(
                        begun.client(),
                        begun.node(),
                        begun.function(),
                        begun.subject(),
                        detail,
                        outcome,
                        begun.beginMicros(),
                        recording.tick())));
    }

    private static String detail(Map<String, String> fields) {
        return SHOWN_FIELDS.stream()
                .filter(fields::containsKey)
                .map(name -> " " + name + "=" + RecordText.of(fields.getOrDefault(name, "")))
                .collect(Collectors.joining());
    }
}
