package io.embeddedcluster.rabbitmq.internal.real;

import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Knows the queue of each consumer and of each unacknowledged delivery of one channel, because the frames name only tags. It tells the accounts of these queues which messages may leave them. */
final class DeliveryQueues {

    private record Source(String queue, boolean isNoAck) {}

    private final Function<String, Optional<QueueAccount>> accounts;
    private final Map<String, Source> consumers = new TreeMap<>();
    private final NavigableMap<Long, String> unacknowledged = new TreeMap<>();
    private final List<ClientMethod.Settle> uncommitted = new ArrayList<>();
    private String lastDeclared = "";
    private boolean isTransactional;

    DeliveryQueues(Function<String, Optional<QueueAccount>> accounts) {
        this.accounts = accounts;
    }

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
            case CONSUME -> {
                ClientMethod.Consume consume = (ClientMethod.Consume) method;
                consumes(consume.tag(), consume);
                account(consume.queue()).ifPresent(account -> account.consumerStarts(consume.isNoAck()));
            }
            case GET -> account(((ClientMethod.Get) method).queue()).ifPresent(account -> account.delivered(1));
            case QUEUE_DECLARE -> declared(((ClientMethod.DeclareQueue) method).queue());
            case QUEUE_PURGE ->
                account(((ClientMethod.PurgeQueue) method).queue())
                        .ifPresent(account -> account.doubt("a client has purged it"));
            case QUEUE_DELETE ->
                account(((ClientMethod.DeleteQueue) method).queue())
                        .ifPresent(account -> account.doubt("a client has deleted it"));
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
        consumers.put(tag, new Source(meant(consume.queue()), consume.isNoAck()));
    }

    void cancelled(String tag) {
        consumers.remove(tag);
    }

    void got(long tag, ClientMethod.Get get) {
        remember(tag, new Source(meant(get.queue()), get.isNoAck()));
    }

    void gotNothing(ClientMethod.Get get) {
        account(get.queue()).ifPresent(account -> account.delivered(-1));
    }

    /** {@return the queue of this delivery} */
    String delivered(String consumerTag, long tag) {
        Source source = consumers.getOrDefault(consumerTag, new Source("", true));
        remember(tag, source);
        accounts.apply(source.queue()).ifPresent(account -> account.delivered(1));
        return source.queue();
    }

    private Optional<QueueAccount> account(String queue) {
        return accounts.apply(meant(queue));
    }

    /** An empty name means the queue that the channel has declared last. */
    private String meant(String queue) {
        return queue.isEmpty() ? lastDeclared : queue;
    }

    private void remember(long tag, Source source) {
        if (!source.isNoAck()) {
            unacknowledged.put(tag, source.queue());
        }
    }
}
