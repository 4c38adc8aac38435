package io.embeddedcluster.redis.internal.replication;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.host.HeapShare;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.effect.EffectWriter;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Numbers;
import io.embeddedcluster.redis.internal.wire.RequestException;
import io.embeddedcluster.redis.internal.wire.RequestReader;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;

/** One replica, as its master sees it. */
final class ReplicaLink implements StreamHandler {

    /**
     * The size of the writes that a master buffers for a replica that does not confirm them. The limit is an eighth of the heap if
     * that is less. Beyond the limit, the master disconnects the replica, which later copies all data again.
     */
    @Limit("Redis")
    private static final int REAL_WAITING_BYTES = 256 << 20;

    private static final int MOST_WAITING_BYTES = HeapShare.limit(REAL_WAITING_BYTES);

    /** The heap for a part of the stream on its way, beside its bytes. */
    private static final int PART_HEAP_BYTES = 256;

    /** So many bytes of a snapshot can be on their way. The stream would end with a whole large snapshot. */
    private static final long WINDOW_BYTES = Stream.MAX_BACKLOG_BYTES / 4;

    private final Replication replication;

    private final Stream stream;
    private final Address announced;
    private final RequestReader reader = new RequestReader();
    /** The offset of the first byte that the replica has not been sent. */
    private long nextOffset;

    /** The pieces of the snapshot that wait, and the stream behind them. */
    private final Queue<ByteBuffer> unsent = new ArrayDeque<>(1);

    private long snapshotBytes;
    private long sentBytes;

    /** How many bytes of the snapshot the replica has read. */
    private long readBytes;

    /** The parts of the stream that the replica has not confirmed: their length, and about how much of the heap they need. */
    private long unconfirmedBytes;

    private long unconfirmedHeapBytes;

    private long confirmedOffset;
    private long durableOffset = -1;
    private long confirmedSecond;
    private boolean isOnline;

    /**
     * Makes the link of a replica that has just been sent its first bytes.
     *
     * @param announced where the replica serves clients
     * @param isOnline whether the replica has data already, because it continues
     */
    ReplicaLink(Replication replication, Stream stream, Address announced, long nextOffset, boolean isOnline) {
        this.replication = replication;
        this.stream = stream;

        this.announced = announced;
        this.nextOffset = nextOffset;
        this.isOnline = isOnline;
        this.confirmedSecond = replication.second();
    }

    /** Sends all data. {@code FULLRESYNC} has the last piece, and each earlier piece is a command of its own. */
    void sendSnapshot(ReplicatedData data, String id, long offset) {
        Queue<Bytes> last = new ArrayDeque<>(2);
        data.snapshot(piece -> {
            byte[] content = new byte[piece.remaining()];
            piece.get(content);
            last.add(Bytes.wrap(content));
            if (last.size() > 1) {
                addToSnapshot(Call.command("PIECE", last.remove()));
            }
        });
        addToSnapshot(Call.command("FULLRESYNC", id, offset, last.remove()));
    }

    private void addToSnapshot(List<Bytes> command) {
        ByteBuffer bytes = EffectWriter.command(command);
        snapshotBytes += bytes.remaining();
        unsent.add(bytes);
        sendUnsent();
    }

    private void sendUnsent() {
        while (!unsent.isEmpty() && (sentBytes >= snapshotBytes || sentBytes - readBytes < WINDOW_BYTES)) {
            sentBytes += unsent.element().remaining();
            stream.send(unsent.remove());
        }
    }

    /** Sends a part of the stream, if the replica does not have it. */
    void send(long offset, ByteBuffer bytes) {
        if (unconfirmedHeapBytes > MOST_WAITING_BYTES) {
            replication.drop(this, unconfirmedBytes);
        } else if (offset >= nextOffset) {
            nextOffset = offset + bytes.remaining();
            unconfirmedBytes += bytes.remaining();
            unconfirmedHeapBytes += bytes.remaining() + PART_HEAP_BYTES;
            unsent.add(bytes);
            sendUnsent();
        }
    }

    @Override
    public void onBytes(ByteBuffer bytes) {
        reader.add(bytes);
        try {
            Optional<List<Bytes>> request = reader.next();
            while (request.isPresent()) {
                if (request.get().size() == 2) {
                    readBytes = Numbers.whole(request.get().get(1)).orElse(readBytes);
                    confirmedSecond = replication.second();
                    sendUnsent();
                } else {
                    confirm(request.get());
                }
                request = reader.next();
            }
        } catch (RequestException damage) {
            disconnect();
        }
    }

    /** The replica has applied the stream up to an offset, and has it on its disk up to another one if it has a disk. */
    private void confirm(List<Bytes> request) {
        confirmedOffset =
                Math.max(confirmedOffset, Numbers.whole(request.get(2)).orElse(0));
        long leftBytes = Math.clamp(nextOffset - 1 - confirmedOffset, 0, unconfirmedBytes);
        unconfirmedHeapBytes = (long) ((double) unconfirmedHeapBytes * leftBytes / Math.max(1, unconfirmedBytes));
        unconfirmedBytes = leftBytes;
        durableOffset = request.size() > 4 ? Numbers.whole(request.get(4)).orElse(-1) : -1;
        confirmedSecond = replication.second();
        isOnline = true;
        replication.confirmed();
    }

    @Override
    public void onClosed(String reason) {
        replication.forget(this);
    }

    void disconnect() {

        stream.close();
        replication.forget(this);
    }

    /** {@return the name of the node} */
    String peer() {
        return stream.peer();
    }

    boolean isOnline() {
        return isOnline;
    }

    long confirmedOffset() {
        return confirmedOffset;
    }

    /** {@return up to which offset the replica has the stream on its disk; -1 if it has nothing} */
    long durableOffset() {
        return durableOffset;
    }

    /** {@return for how many seconds the replica has been silent} */
    long lagSeconds() {
        return replication.second() - confirmedSecond;
    }

    String host() {
        String address = stream.localAddress();
        return announced.host().isEmpty()
                ? address.substring(0, Math.max(0, address.lastIndexOf(':')))
                : announced.host();
    }

    long port() {
        return announced.port();
    }

    /** {@return the replica as {@code INFO} shows it} */
    String describe() {
        return "ip=" + host() + ",port=" + port() + ",state=" + (isOnline ? "online" : "send_bulk") + ",offset="
                + confirmedOffset + ",lag=" + (isOnline ? lagSeconds() : 0);
    }

    /** @param host empty if the replica announces no host */
    record Address(String host, long port) {}
}
