package io.embeddedcluster.redis.internal.recording;

import io.embeddedcluster.internal.queue.QueueEvent;
import io.embeddedcluster.internal.queue.QueueEvent.Answer;
import io.embeddedcluster.internal.queue.QueueLog;
import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Records what the commands of clients do to the queues of one server, also inside transactions and scripts. The events of a request wait here until
 * its reply has left the server, or can no longer leave it.
 *
 * <p>Threading: the event loop of the node.
 */
public final class QueueRecorder {

    private final QueueRecording recording;
    private final QueueLog log;

    /** The events of the request that runs now. */
    private final List<QueueEvent> present = new ArrayList<>();

    private final Map<ClientState, List<QueueEvent>> unanswered = new LinkedHashMap<>();

    /** Makes the recorder of one run of a server. */
    public QueueRecorder(QueueRecording recording) {
        this.recording = recording;
        this.log = recording.log();
    }

    /** A command has run without an error. */
    public void ran(CommandTable.Entry command, Call call, Reply reply) {
        if (log.isOn() && call.waiting().isEmpty()) {
            new QueueCommand(recording, call, present::add).read(command, reply);
        }
    }

    /** A command that had waited has got its reply. */
    public void woke(CommandTable.Entry command, Call call, Reply reply) {
        if (log.isOn()) {
            new QueueCommand(recording, call, present::add).read(command, reply);
        }
    }

    /** A key has expired. */
    public void expired(int database, Bytes key) {
        addOfWholeQueue(database, key, QueueEvent.Kind.DISCARDED, Map.of());
    }

    /** The server has evicted a key. No client has asked for this, so the jobs of a queue count as lost. */
    public void evicted(int database, Bytes key, String policy) {
        String reason = "Redis has evicted the queue, as the maxmemory-policy " + policy + " allows"
                + (policy.startsWith("volatile") ? " because a client has given this key an expiry" : "");
        addOfWholeQueue(database, key, QueueEvent.Kind.VANISHED, Map.of(QueueEvent.REASON, reason));
    }

    private void addOfWholeQueue(int database, Bytes key, QueueEvent.Kind kind, Map<String, String> fields) {
        if (log.isOn()) {
            String queue = new QueueRecording.Place(database, key).name();
            recording
                    .place(queue)
                    .ifPresent(
                            known -> log.add(new QueueEvent(kind, queue, "", fields, "", "", Answer.SENT, log.tick())));
        }
    }

    /** The commands since the last request came from a master or from the disk, not from a client. */
    public void skip() {
        present.clear();
    }

    /** The commands since the last request belong to the request of this client. */
    public void served(ClientState client) {
        if (!present.isEmpty()) {
            List<QueueEvent> events = unanswered.computeIfAbsent(client, first -> new ArrayList<>());
            present.forEach(event -> events.add(event.with(ConnectionRecorder.nameOf(client), Answer.WAITING)));
            present.clear();
            log.begin(client, events);
        }
    }

    /** The reply to the request of a client has left the server, or never will. */
    public void replied(ClientState client, boolean hasLeft) {
        List<QueueEvent> events = unanswered.isEmpty() ? null : unanswered.remove(client);
        if (events != null) {
            log.end(
                    client,
                    events.stream()
                            .map(event -> event.with(event.client(), hasLeft ? Answer.SENT : Answer.LOST))
                            .toList());
        }
    }

    /** The server has ended. */
    public void close() {
        List.copyOf(unanswered.keySet()).forEach(client -> replied(client, false));
    }
}
