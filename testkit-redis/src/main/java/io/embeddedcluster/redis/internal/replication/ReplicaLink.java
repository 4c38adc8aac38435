package io.embeddedcluster.redis.internal.replication;

import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Numbers;
import io.embeddedcluster.redis.internal.wire.RequestException;
import io.embeddedcluster.redis.internal.wire.RequestReader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** One replica, as its master sees it. */
final class ReplicaLink implements StreamHandler {

    private final Replication replication;
    private final Stream stream;
    private final Address announced;
    private final RequestReader reader = new RequestReader();
    /** The offset of the first byte that the replica has not been sent. */
    private long nextOffset;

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

    /** Sends a part of the stream, if the replica does not have it. */
    void send(long offset, ByteBuffer bytes) {
        if (offset >= nextOffset) {
            nextOffset = offset + bytes.remaining();
            stream.send(bytes);
        }
    }

    @Override
    public void onBytes(ByteBuffer bytes) {
        reader.add(bytes);
        try {
            Optional<List<Bytes>> request = reader.next();
            while (request.isPresent()) {
                confirm(request.get());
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
