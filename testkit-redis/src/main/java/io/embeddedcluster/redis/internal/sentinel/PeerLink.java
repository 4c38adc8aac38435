package io.embeddedcluster.redis.internal.sentinel;

import io.embeddedcluster.internal.host.Clock;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.effect.EffectWriter;
import io.embeddedcluster.redis.internal.wire.Reply;
import io.embeddedcluster.redis.internal.wire.ReplyFrames;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;

/** One connection of a sentinel to a server or to another sentinel. */
final class PeerLink implements StreamHandler {

    private static final int MOST_PENDING_REQUESTS = 100;

    private final Clock clock;
    private final Stream stream;
    private final Consumer<Reply> messages;
    private final ReplyFrames frames = new ReplyFrames();
    private final Deque<Consumer<Reply>> pending = new ArrayDeque<>();
    private final long openedMillis;
    private long heardMillis;
    private boolean isClosed;

    /** @param messages receives each reply that answers no request */
    PeerLink(Host host, NodeName peer, Consumer<Reply> messages) {
        this.clock = host.clock();
        this.messages = messages;
        this.openedMillis = clock.millis();
        this.heardMillis = openedMillis;
        this.stream = host.network().connect(peer, this);
    }

    void send(Object... words) {
        ask(reply -> {}, words);
    }

    void ask(Consumer<Reply> whenAnswered, Object... words) {
        pending.add(whenAnswered);
        stream.send(EffectWriter.command(Call.command(words)));
    }

    boolean isOpen() {
        return !isClosed;
    }

    /** {@return whether the sentinel sends its periodic requests} */
    boolean hasRoom() {
        return !isClosed && pending.size() < MOST_PENDING_REQUESTS;
    }

    int pendingCount() {
        return pending.size();
    }

    long ageMillis() {
        return clock.millis() - openedMillis;
    }

    long silenceMillis() {
        return clock.millis() - heardMillis;
    }

    @Override
    public void onBytes(ByteBuffer bytes) {
        heardMillis = clock.millis();
        frames.add(bytes);
        for (Optional<Reply> reply = next(); reply.isPresent() && !isClosed; reply = next()) {
            (pending.isEmpty() ? messages : pending.remove()).accept(reply.get());
        }
    }

    /** A fault of the link can damage the bytes. */
    private Optional<Reply> next() {
        try {
            return frames.next().map(ReplyFrames::parse);
        } catch (RuntimeException damage) {
            close();
            return Optional.empty();
        }
    }

    void close() {
        isClosed = true;
        stream.close();
    }

    @Override
    public void onClosed(String reason) {
        isClosed = true;
    }
}
