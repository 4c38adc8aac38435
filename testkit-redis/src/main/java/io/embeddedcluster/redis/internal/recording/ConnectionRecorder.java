package io.embeddedcluster.redis.internal.recording;

import io.embeddedcluster.history.Operation;
import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.history.Excerpt;
import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Reply;
import io.embeddedcluster.redis.internal.wire.RequestException;
import io.embeddedcluster.redis.internal.wire.RequestReader;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;

/**
 * Records the requests on one connection. It reads the bytes itself, because the server does not look at the requests behind a command that waits.
 * A command inside {@code MULTI} ends with its transaction, and gets its part of the reply to {@code EXEC}.
 *
 * <p>Threading: the event loop of the node.
 */
public final class ConnectionRecorder {

    private static final Reply QUEUED = new Reply.Status("QUEUED");

    private final RedisRecording recording;
    private final String node;
    private final ClientState client;
    private final CommandTable commands;

    /** The requests that the server still has, oldest first. */
    private final Queue<RecordedRequest> unanswered = new ArrayDeque<>();

    /** The requests that the client's transaction has. */
    private final List<RecordedRequest> queued = new ArrayList<>();

    private final RequestReader requests;
    private boolean isMalformed;
    private boolean skipsReply;

    /**
     * Begins to record, possibly in the middle of a connection.
     *
     * @param unread a copy of the server's reader, with the bytes that the server has not served yet
     * @param isServing whether the next reply belongs to a request that the server has read already
     */
    public ConnectionRecorder(
            RedisRecording recording,
            String node,
            ClientState client,
            CommandTable commands,
            RequestReader unread,
            boolean isServing) {
        this.recording = recording;
        this.node = node;
        this.client = client;
        this.commands = commands;
        this.requests = unread;
        this.skipsReply = isServing;
    }

    /** Bytes have arrived, which the server gets next. The position of the buffer stays as it is. */
    public void received(ByteBuffer bytes) {
        if (isMalformed) {
            return;
        }
        requests.add(bytes.duplicate());
        try {
            for (Optional<List<Bytes>> next = requests.next(); next.isPresent(); next = requests.next()) {
                RecordedRequest request =
                        new RecordedRequest(commands.renamed().original(next.get()), commands, recording.tick());
                unanswered.add(request);
                recording.begin(request, List.of(request.unanswered(clientName(), node)));
            }
        } catch (RequestException malformed) {
            isMalformed = true; // The server ends the connection at the same place.
        }
    }

    /**
     * The server has served the oldest request.
     *
     * @param isSent whether the reply leaves next; a client can switch replies off
     */
    public void served(Reply reply, boolean isSent) {
        RecordedRequest request = skipsReply ? null : unanswered.poll();
        skipsReply = false;
        if (request == null) {
            return;
        }
        boolean isInTransaction = client.transaction().isPresent();
        if (isInTransaction && reply.equals(QUEUED)) {
            queued.add(request);
            return;
        }
        if (isSent) {
            end(request, reply);
        } else {
            recording.giveUp(request);
        }
        if (!isInTransaction) {
            endQueued(request, reply, isSent);
        }
    }

    /** If the recording began inside the transaction, the results cannot be matched with the requests. */
    private void endQueued(RecordedRequest last, Reply reply, boolean isSent) {
        for (int i = 0; i < queued.size(); i++) {
            RecordedRequest request = queued.get(i);
            if (!isSent) {
                recording.giveUp(request);
            } else if (!(last.isExec() && reply instanceof Reply.Many results)) {
                end(
                        request,
                        request.ended(clientName(), node, "transaction=discarded", Outcome.FAIL, recording.tick()));
            } else if (results.elements().size() == queued.size()) {
                end(request, results.elements().get(i));
            } else {
                recording.giveUp(request);
            }
        }
        queued.clear();
    }

    private void end(RecordedRequest request, Reply reply) {
        end(request, request.answered(clientName(), node, reply, recording.tick()));
    }

    private void end(RecordedRequest request, Operation operation) {
        recording.end(request, List.of(operation));
    }

    private String clientName() {
        return nameOf(client);
    }

    static String nameOf(ClientState client) {
        return client.name().isEmpty() ? client.address() : Excerpt.of(client.name());
    }

    /** The connection has ended, so no reply follows. */
    public void closed() {
        queued.forEach(recording::giveUp);
        queued.clear();
        unanswered.forEach(recording::giveUp);
        unanswered.clear();
    }
}
