package io.embeddedcluster.redis.internal.replication;

import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The clients that wait until replicas have their writes. */
final class AckWaiters {

    private final Timers timers;
    private final Replication replication;
    private final List<Waiter> waiting = new ArrayList<>();

    /**
     * A client that waits.
     *
     * @param isServed returns whether enough servers have its writes
     * @param reply counts the servers that have its writes
     */
    record Waiter(ClientState client, BooleanSupplier isServed, Supplier<Reply> reply, Consumer<Reply> answer) {}

    AckWaiters(Timers timers, Replication replication) {
        this.timers = timers;
        this.replication = replication;
    }

    /** {@return how many replicas have applied the stream up to this offset} */
    long count(long offset) {
        return confirmed(offset).size();
    }

    private List<ReplicaLink> confirmed(long offset) {
        return replication.replicas().stream()
                .filter(replica -> replica.isOnline() && replica.confirmedOffset() >= offset)
                .toList();
    }

    /** {@return the reply to a client that has asked how many replicas have its writes} */
    Reply reply(long offset) {
        List<ReplicaLink> confirmed = confirmed(offset);
        confirmed.forEach(replica -> replication.data().history().confirmed(replication.id(), replica.peer(), offset));
        return Reply.of(confirmed.size());
    }

    /** {@return how many replicas have the stream up to this offset on their disks} */
    long countDurable(long offset) {
        return replication.replicas().stream()
                .filter(replica -> replica.isOnline() && replica.durableOffset() >= offset)
                .count();
    }

    /** @param time after which the client gets the present number; zero means forever */
    void add(Waiter waiter, Duration time) {
        waiting.add(waiter);
        if (!time.isZero()) {
            timers.schedule(time, () -> end(waiter));
        }
        replication.askForConfirmation();
    }

    /** Answers the clients whose writes have reached enough replicas. */
    void serve() {
        for (Waiter waiter : List.copyOf(waiting)) {
            if (waiter.isServed().getAsBoolean()) {
                end(waiter);
            }
        }
    }

    private void end(Waiter waiter) {
        if (waiting.remove(waiter)) {
            waiter.answer().accept(waiter.reply().get());
        }
    }

    boolean has(ClientState client) {
        return waiting.stream().anyMatch(waiter -> waiter.client().equals(client));
    }

    /** Forgets a client whose connection has ended. */
    void forget(ClientState client) {
        waiting.removeIf(waiter -> waiter.client().equals(client));
    }

    /** Ends the connections of all clients that wait, because this server is a master no longer. */
    void refuseAll(Reply error) {
        List<Waiter> refused = List.copyOf(waiting);
        waiting.clear();
        refused.forEach(waiter -> {
            waiter.client().end();
            waiter.answer().accept(error);
        });
    }
}
