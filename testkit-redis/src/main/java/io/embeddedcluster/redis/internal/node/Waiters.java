package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.replication.Replication;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The clients that wait for a value, as in {@code BLPOP}. A key serves its clients in the order in which they began to wait. If several keys get
 * values in one command, the key that got its value first comes first.
 */
final class Waiters {

    private final Map<Place, Set<Waiter>> byKey = new LinkedHashMap<>();
    private final Set<Place> changed = new LinkedHashSet<>();

    /** Remembers a client until one of its keys has a value. */
    void add(Waiter waiter) {
        waiter.places()
                .forEach(place -> byKey.computeIfAbsent(place, key -> new LinkedHashSet<>())
                        .add(waiter));
    }

    /** A key has changed. Its clients try again in {@link #serve}. */
    void changed(int database, Bytes key) {
        if (!byKey.isEmpty() && byKey.containsKey(new Place(database, key))) {
            changed.add(new Place(database, key));
        }
    }

    /** Lets the clients of all changed keys try again. Must be called after each command, transaction and script. */
    void serve() {
        while (!changed.isEmpty()) {
            Place place = changed.iterator().next();
            changed.remove(place);
            for (Waiter waiter : List.copyOf(byKey.getOrDefault(place, Set.of()))) {
                waiter.need().tryAgain(place.key()).ifPresent(reply -> end(waiter, reply));
            }
        }
    }

    /** Forgets a client, and returns whether it was still waiting. */
    boolean remove(Waiter waiter) {
        boolean wasWaiting = false;
        for (Place place : waiter.places()) {
            Set<Waiter> ofKey = byKey.get(place);
            if (ofKey != null) {
                wasWaiting |= ofKey.remove(waiter);
                if (ofKey.isEmpty()) {
                    byKey.remove(place);
                }
            }
        }
        return wasWaiting;
    }

    /** {@return the number of keys for which some commands wait} */
    long keyCount(Predicate<Call> some) {
        return byKey.values().stream()
                .filter(ofKey -> ofKey.stream().map(Waiter::call).anyMatch(some))
                .count();
    }

    /** Ends all waits and their connections, because the server has become a replica. */
    void refuseAll() {
        for (Waiter waiter : all()) {
            waiter.call().client().end();
            end(waiter, Replication.ROLE_CHANGED);
        }
    }

    /** Ends the wait of clients whose keys now belong to another node. */
    void redirect(ClusterGate gate) {
        all().forEach(waiter -> gate.refusalOfWaiting(waiter).ifPresent(error -> end(waiter, Reply.error(error))));
    }

    /** Ends the wait of a client with a reply, or as at its timeout. Returns whether the client was waiting. */
    boolean unblock(ClientState client, Optional<Reply> reply) {
        Optional<Waiter> waiting = of(client);
        waiting.ifPresent(waiter -> end(waiter, reply.orElse(waiter.need().atTimeout())));
        return waiting.isPresent();
    }

    private void end(Waiter waiter, Reply reply) {
        remove(waiter);
        waiter.whenServed().accept(reply);
    }

    /** {@return a copy of the set of all clients} */
    private Set<Waiter> all() {
        Set<Waiter> all = new LinkedHashSet<>();
        byKey.values().forEach(all::addAll);
        return all;
    }

    /** {@return the command of this client that waits} */
    Optional<Waiter> of(ClientState client) {
        return byKey.values().stream()
                .flatMap(Set::stream)
                .filter(waiter -> waiter.call().client().equals(client))
                .findFirst();
    }

    private record Place(int database, Bytes key) {}

    /**
     * One client that waits.
     *
     * @param call the command that waits
     * @param need what it waits for
     * @param whenServed receives the reply when a key had a value
     */
    record Waiter(Call call, Call.Wait need, Consumer<Reply> whenServed) {

        private List<Place> places() {
            return need.keys().stream()
                    .map(key -> new Place(call.client().database(), key))
                    .toList();
        }
    }
}
