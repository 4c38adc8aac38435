package io.embeddedcluster.jms.internal.pair;

import io.embeddedcluster.internal.engine.live.JoinedStreams;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.jms.internal.bridge.PairLock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Function;

/**
 * The part of a broker's node that belongs to a replicated pair. It keeps the lease of the lock, and passes the broker's connections on to
 * its partner over a link.
 *
 * <p>A broker that has lost its backup confirms messages alone as soon as its question to the lock has an end, good or bad. So a question
 * fails only after the node has cut off the clients.
 *
 * <p>Threading: the event loop of the node; any thread may call the methods of {@link PairLock}.
 */
public final class PairMember implements PairLock {

    private static final Duration WISH_INTERVAL = Duration.ofMillis(100);
    private static final long LEASE_NANOS = LockNode.LEASE.toNanos();
    private static final long NO_LEASE = Long.MIN_VALUE;

    private final Host host;
    private final Runnable whenFenced;

    /** Each question blocks one thread of the broker, so there are few. */
    private final Deque<Question<?>> questions = new ArrayDeque<>();

    private long stampNanos = Long.MIN_VALUE;
    private boolean wantsLock;
    private long wantsSinceNanos;
    private OptionalLong wantedSequence = OptionalLong.empty();
    private volatile long leaseEndNanos = NO_LEASE;
    private volatile Runnable whenLost = () -> {};

    /**
     * Makes the member for one run of a node.
     *
     * @param whenFenced must end all connections of clients; it runs when the lease has ended, before the broker learns of this
     */
    public PairMember(Host host, Runnable whenFenced) {
        this.host = host;
        this.whenFenced = whenFenced;
    }

    /**
     * Begins to talk with the lock node and the partner.
     *
     * @param partnerPort the program port at which the broker reaches its partner
     */
    public void start(NodeName partner, int partnerPort) {
        host.network().listen(partnerPort, stream -> {
            JoinedStreams near =
                    JoinedStreams.join(stream, far -> host.network().connect(partner, far));
            SilentPartner.watch(host, near.other());
            return near;
        });
        start();
    }

    /** Begins to talk with the lock node. */
    void start() {
        host.network().onMessage((lock, bytes) -> receive(LockMessage.read(bytes)));
        tick();
    }

    private void tick() {
        endLateLease();
        long nowNanos = host.clock().nanos();
        while (leaseEndNanos == NO_LEASE
                && !questions.isEmpty()
                && nowNanos - questions.element().stampNanos() > LEASE_NANOS) {
            forgetLock();
            questions.remove().fail();
        }
        wish();
        host.timers().scheduleLoosely(WISH_INTERVAL, this::tick);
    }

    // Reference jms#pairs: the active Artemis broker is cut off | it disconnects its clients before the backup takes
    // over. When the network heals, it becomes the backup
    private void endLateLease() {
        if (leaseEndNanos != NO_LEASE && !isHeld()) {
            forgetLock();
            host.journal().record("lock-lost", "reason=no answer for " + LockNode.LEASE.toMillis() + " ms");
            whenFenced.run();
            whenLost.run();
            questions.forEach(Question::fail);
            questions.clear();
        }
    }

    private void forgetLock() {
        wantsLock = false;
        wantedSequence = OptionalLong.empty();
        leaseEndNanos = NO_LEASE;
    }

    private void wish() {
        stampNanos = Math.max(stampNanos + 1, host.clock().nanos());
        host.network().send(LockNode.NAME, new LockMessage(stampNanos, wantsLock, wantedSequence).bytes());
    }

    private void receive(LockMessage answer) {
        endLateLease();
        if (wantsLock && answer.stampNanos() > wantsSinceNanos) {
            long endNanos = answer.stampNanos() + LEASE_NANOS;
            if (answer.holds()
                    && endNanos > Math.max(leaseEndNanos, host.clock().nanos())) {
                leaseEndNanos = endNanos;
                host.timers()
                        .schedule(
                                Duration.ofNanos(
                                        Math.max(0, endNanos - host.clock().nanos())),
                                this::endLateLease);
            } else if (leaseEndNanos == NO_LEASE) {
                forgetLock();
            }
        }
        while (!questions.isEmpty() && questions.element().stampNanos() <= answer.stampNanos()) {
            questions.remove().complete(answer);
        }
    }

    @Override
    public Future<Boolean> tryLock() {
        return ask(this::wantLock, answer -> leaseEndNanos != NO_LEASE);
    }

    private void wantLock() {
        if (!wantsLock) {
            wantsLock = true;
            wantsSinceNanos = stampNanos;
        }
    }

    // Reference jms#pairs: the lock service of an Artemis pair (the node `jms-lock`) is down or unreachable | no
    // Artemis broker is active
    @Override
    public boolean isHeld() {
        return host.clock().nanos() < leaseEndNanos;
    }

    @Override
    public void unlock() {
        host.execute(() -> {
            endLateLease();
            forgetLock();
            wish();
        });
    }

    @Override
    public Future<Long> sequence() {
        return ask(() -> {}, answer -> answer.sequence().orElseThrow());
    }

    @Override
    public Future<Boolean> setSequence(long value) {
        return ask(() -> wantedSequence = isHeld() ? OptionalLong.of(value) : OptionalLong.empty(), LockMessage::holds);
    }

    @Override
    public void whenLost(Runnable listener) {
        whenLost = listener;
    }

    private <T> Future<T> ask(Runnable change, Function<LockMessage, T> reading) {
        CompletableFuture<T> result = new CompletableFuture<>();
        host.execute(() -> {
            endLateLease();
            change.run();
            wish();
            questions.add(new Question<>(stampNanos, reading, result));
        });
        return result;
    }

    /** The answer to the wish with this stamp, or to any later wish, answers the question. */
    private record Question<T>(long stampNanos, Function<LockMessage, T> reading, CompletableFuture<T> result) {

        void complete(LockMessage answer) {
            result.complete(reading.apply(answer));
        }

        void fail() {
            result.completeExceptionally(new IOException("the lock does not answer"));
        }
    }
}
