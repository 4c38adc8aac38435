package io.embeddedcluster.internal.judge.recording;

import io.embeddedcluster.internal.judge.operation.Call;
import io.embeddedcluster.internal.judge.operation.Sender;
import io.embeddedcluster.internal.zookeeper.server.ConnectionObserver;
import io.embeddedcluster.internal.zookeeper.wire.JuteReader;
import io.embeddedcluster.internal.zookeeper.wire.OpCode;
import io.embeddedcluster.internal.zookeeper.wire.ReplyHeader;
import io.embeddedcluster.internal.zookeeper.wire.RequestHeader;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Records the requests on one connection of a ZooKeeper client, except pings. Threading: the event loop of the quorum node. */
public final class QuorumRecorder implements ConnectionObserver {

    private static final int REQUEST_HEADER_BYTES = 2 * Integer.BYTES;

    private final Recording recording;
    private final String node;

    /** Oldest first. The server stops reading if there are too many. */
    private final Deque<QuorumExchange> unanswered = new ArrayDeque<>();

    private long seenZxid;

    /** Makes the recorder of a new connection to this node. */
    public QuorumRecorder(Recording recording, String node) {
        this.recording = recording;
        this.node = node;
        recording.quorumClientConnects();
    }

    @Override
    public void connected(long zxid) {
        seenZxid = zxid;
    }

    @Override
    public void requested(long session, ByteBuffer request) {
        if (!recording.isOn() || request.remaining() < REQUEST_HEADER_BYTES) {
            return;
        }
        JuteReader in = new JuteReader(request);
        RequestHeader header = RequestHeader.read(in);
        OpCode op = OpCode.of(header.type());
        if (op != null && op != OpCode.PING) {
            Call call = Call.begun(new Sender("0x" + Long.toHexString(session), "", node), recording.tick());
            QuorumExchange exchange = new QuorumExchange(call, header.xid(), op, in);
            unanswered.add(exchange);
            recording.begin(exchange, List.of(exchange.unanswered()));
        }
    }

    @Override
    public void applied(int xid, long zxid) {
        if (!unanswered.isEmpty()) {
            find(xid).ifPresent(exchange -> exchange.applied(zxid));
        }
    }

    @Override
    public void replied(ByteBuffer frame) {
        if (unanswered.isEmpty()) {
            return;
        }
        JuteReader in = new JuteReader(frame);
        in.readInt("length");
        ReplyHeader header = ReplyHeader.read(in);
        find(header.xid()).ifPresent(exchange -> {
            unanswered.remove(exchange);
            recording.end(exchange, List.of(exchange.answered(recording.tick(), seenZxid, header, in)));
        });
        seenZxid = Math.max(seenZxid, header.zxid());
    }

    /** The reply to a login overtakes other replies, so the oldest request is not always the right one. */
    private Optional<QuorumExchange> find(int xid) {
        return unanswered.stream().filter(exchange -> exchange.xid() == xid).findFirst();
    }

    @Override
    public void closed() {
        while (!unanswered.isEmpty()) {
            recording.giveUp(unanswered.remove());
        }
    }
}
