package io.embeddedcluster.rabbitmq.internal.real;

import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** Knows the queue of each consumer and of each unacknowledged delivery of one channel, because the frames name only tags. */
final class DeliveryQueues {

    private record Source(String queue, boolean isNoAck) {}

    private final Map<String, Source> consumers = new TreeMap<>();
    private final NavigableMap<Long, String> unacknowledged = new TreeMap<>();
    private final List<ClientMethod.Settle> uncommitted = new ArrayList<>();
    private String lastDeclared = "";
    private boolean isTransactional;

    boolean isTransactional() {
        return isTransactional;
    }

    Optional<String> queueOfTag(long tag) {
        return Optional.ofNullable(unacknowledged.get(tag));
    }

    /** Learns from a method of the client. */
    void requested(ClientMethod method) {
        switch (method.id()) {
            case ACK, NACK, REJECT -> {
                uncommitted.add((ClientMethod.Settle) method);
                if (!isTransactional) {
                    commit();
                }
            }
            case CONSUME -> consumes(((ClientMethod.Consume) method).tag(), (ClientMethod.Consume) method);
            case RECOVER, RECOVER_ASYNC -> unacknowledged.clear();
            case TX_SELECT -> isTransactional = true;
            case TX_COMMIT -> commit();
            case TX_ROLLBACK -> uncommitted.clear();
            default -> {}
        }
    }

    private void commit() {
        for (ClientMethod.Settle settle : uncommitted) {
            if (settle.isMultiple()) {
                unacknowledged
                        .headMap(settle.tag() == 0 ? Long.MAX_VALUE : settle.tag(), true)
                        .clear();
            } else {
                unacknowledged.remove(settle.tag());
            }
        }
        uncommitted.clear();
    }

    void declared(String queue) {
        lastDeclared = queue;
    }

    void consumes(String tag, ClientMethod.Consume consume) {
        consumers.put(tag, source(consume.queue(), consume.isNoAck()));
    }

    void cancelled(String tag) {
        consumers.remove(tag);
    }

    void got(long tag, ClientMethod.Get get) {
        remember(tag, source(get.queue(), get.isNoAck()));
    }

    /** {@return the queue of this delivery} */
    String delivered(String consumerTag, long tag) {
        Source source = consumers.getOrDefault(consumerTag, new Source("", true));
        remember(tag, source);
        return source.queue();
    }

    /** An empty name means the queue that the channel has declared last. */
    private Source source(String queue, boolean isNoAck) {
        return new Source(queue.isEmpty() ? lastDeclared : queue, isNoAck);
    }

    private void remember(long tag, Source source) {
        if (!source.isNoAck()) {
            unacknowledged.put(tag, source.queue());
        }
    }
}
