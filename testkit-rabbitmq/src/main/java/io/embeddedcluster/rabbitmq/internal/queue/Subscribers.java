package io.embeddedcluster.rabbitmq.internal.queue;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import io.embeddedcluster.rabbitmq.internal.wire.FieldWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The consumers of one queue, and which of them gets the next message.
 *
 * @spec https://www.rabbitmq.com/docs/consumers#single-active-consumer Single active consumer
 * @spec https://www.rabbitmq.com/docs/consumer-priority Consumer priorities
 */
final class Subscribers {

    /**
     * The number of unacknowledged messages that a quorum queue gives to a consumer without a prefetch count. As in RabbitMQ, further
     * messages wait in the queue.
     */
    @Limit("RabbitMQ")
    private static final int MOST_QUORUM_PREFETCH = 2_000;

    private final QueueDefinition queue;
    private final boolean hasSingleActive;

    /** The consumer whose turn comes next is the first. With a single active consumer, the order of arrival within each priority. */
    private final List<Subscriber> line = new ArrayList<>();

    private long activeId;

    /** Whether a consumer of higher priority has come to a quorum queue. The active consumer then only settles its messages. */
    private boolean isYielding;

    Subscribers(QueueDefinition queue) {
        this.queue = queue;
        this.hasSingleActive = queue.arguments().isTrue("x-single-active-consumer");
    }

    Collection<Subscriber> all() {
        return line;
    }

    Optional<Subscriber> get(long id) {
        for (Subscriber each : line) {
            if (each.subscription.id() == id) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }

    OptionalLong activeId() {
        return activeId == 0 ? OptionalLong.empty() : OptionalLong.of(activeId);
    }

    /** {@return the ids of the consumers that do not wait for a single active consumer} */
    LongStream servedIds() {
        return hasSingleActive ? activeId().stream() : line.stream().mapToLong(each -> each.subscription.id());
    }

    /** A quorum queue takes the flag {@code exclusive}, and does not obey it. */
    boolean admits(Subscription subscription) {
        if (queue.isQuorum()) {
            return true;
        }
        return subscription.isExclusive()
                ? line.isEmpty() && !hasSingleActive
                : line.stream().noneMatch(other -> other.subscription.isExclusive());
    }

    // Reference rabbitmq#answers: a quorum queue's consumer that is cancelled while it has unacknowledged messages, and
    // subscribes again with the same tag | keeps its place in the round-robin order | moves to the end of the
    // round-robin order
    /** @param heldCount the messages that the consumer inherits from a cancelled consumer */
    Subscriber add(Subscription subscription, int node, int heldCount) {
        Subscriber subscriber = new Subscriber(subscription, node);
        subscriber.heldCount = Math.min(heldCount, credit(subscriber));
        lineUp(subscriber);
        return subscriber;
    }

    /** Puts a consumer behind the other consumers of its priority. */
    private void lineUp(Subscriber subscriber) {
        line.remove(subscriber);
        int index = line.size();
        while (index > 0 && line.get(index - 1).subscription.priority() < subscriber.subscription.priority()) {
            index--;
        }
        line.add(index, subscriber);
    }

    /** {@return whether a consumer was removed} */
    boolean remove(Predicate<Subscriber> which) {
        return line.removeIf(which);
    }

    /** {@return how many more messages the prefetch count of a consumer allows} */
    int credit(Subscriber subscriber) {
        int count = subscriber.subscription.prefetchCount();
        if (count == 0 && !queue.isQuorum()) {
            return Integer.MAX_VALUE;
        }
        return (count == 0 ? MOST_QUORUM_PREFETCH : count) - subscriber.heldCount;
    }

    /** A consumer has settled a message. A full consumer has lost its place: in a quorum queue at once, otherwise if it has missed a turn. */
    void release(Subscriber subscriber) {
        if (!hasSingleActive && (queue.isQuorum() ? credit(subscriber) == 0 : subscriber.hasLostItsPlace)) {
            lineUp(subscriber);
        }
        subscriber.hasLostItsPlace = false;
        // In a classic queue, the messages of a cancelled consumer with the same tag add to the credit.
        subscriber.heldCount = queue.isQuorum() ? Math.max(0, subscriber.heldCount - 1) : subscriber.heldCount - 1;
    }

    /**
     * Returns the consumer for the next message, and puts it behind the others.
     *
     * @param isReachable whether the node of a consumer answers
     * @param takes whether a consumer takes a message now
     * @return null if no consumer takes a message
     */
    @Nullable
    Subscriber next(Predicate<Subscriber> isReachable, Predicate<Subscriber> takes) {
        if (hasSingleActive) {
            return get(activeId)
                    .filter(active -> !isYielding && takes.test(active))
                    .orElse(null);
        }
        for (Subscriber each : line) {
            if (isReachable.test(each) && takes.test(each)) {
                lineUp(each);
                return each;
            }
            each.hasLostItsPlace = credit(each) <= 0;
        }
        return null;
    }

    /** Chooses the single active consumer. Of equal priorities, a quorum queue prefers the highest prefetch count. */
    void activate(Predicate<Subscriber> isReachable) {
        if (!hasSingleActive) {
            return;
        }
        Subscriber active = get(activeId).filter(isReachable).orElse(null);
        isYielding |= active != null
                && queue.isQuorum()
                && line.stream()
                        .filter(isReachable)
                        .anyMatch(other -> other.subscription.priority() > active.subscription.priority());
        if (active == null || (isYielding && active.heldCount == 0)) {
            isYielding = false;
            activeId = line.stream()
                    .filter(isReachable)
                    .min(Comparator.<Subscriber>comparingLong(each -> each.subscription.priority())
                            .reversed()
                            .thenComparingInt(each -> queue.isQuorum() ? -credit(each) : 0))
                    .map(first -> first.subscription.id())
                    .orElse(0L);
        }
    }

    void write(FieldWriter out) {
        out.list(line, Subscriber::write).int64(activeId).flag(isYielding);
    }

    void read(FieldReader in) {
        line.addAll(in.list(Subscriber::read));
        activeId = in.int64();
        isYielding = in.flag();
    }
}
