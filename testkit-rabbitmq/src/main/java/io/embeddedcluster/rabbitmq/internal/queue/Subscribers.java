package io.embeddedcluster.rabbitmq.internal.queue;

import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import io.embeddedcluster.rabbitmq.internal.wire.FieldWriter;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The consumers of one queue, and which of them gets the next message.
 *
 * @spec https://www.rabbitmq.com/docs/consumers#single-active-consumer Single active consumer
 * @spec https://www.rabbitmq.com/docs/consumer-priority Consumer priorities
 */
final class Subscribers {

    private final QueueDefinition queue;
    private final boolean hasSingleActive;

    /** The consumer that has waited longest for a message comes first. */
    private final Map<Long, Subscriber> all = new LinkedHashMap<>();

    private long activeId;
    private long arrivalCount;

    Subscribers(QueueDefinition queue) {
        this.queue = queue;
        this.hasSingleActive = queue.arguments().isTrue("x-single-active-consumer");
    }

    Collection<Subscriber> all() {
        return all.values();
    }

    Optional<Subscriber> get(long id) {
        return Optional.ofNullable(all.get(id));
    }

    /** A quorum queue takes the flag {@code exclusive}, and does not obey it. */
    boolean admits(Subscription subscription) {
        if (queue.isQuorum()) {
            return true;
        }
        return subscription.isExclusive()
                ? all.isEmpty() && !hasSingleActive
                : all.values().stream().noneMatch(other -> other.subscription.isExclusive());
    }

    Subscriber add(Subscription subscription, int node) {
        Subscriber subscriber = new Subscriber(subscription, node, arrivalCount++);
        all.put(subscription.id(), subscriber);
        return subscriber;
    }

    /** {@return whether a consumer was removed} */
    boolean remove(Predicate<Subscriber> which) {
        return all.values().removeIf(which);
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
            Subscriber active = active(isReachable);
            return active != null && takes.test(active) ? active : null;
        }
        Subscriber best = null;
        for (Subscriber each : all.values()) {
            if ((best == null || each.subscription.priority() > best.subscription.priority())
                    && isReachable.test(each)
                    && takes.test(each)) {
                best = each;
            }
        }
        if (best != null && all.size() > 1) {
            all.remove(best.subscription.id());
            all.put(best.subscription.id(), best);
        }
        return best;
    }

    /** In a quorum queue, a consumer of higher priority takes over when the active consumer has settled all its messages. */
    private @Nullable Subscriber active(Predicate<Subscriber> isReachable) {
        Subscriber active = all.get(activeId);
        Subscriber first = all.values().stream()
                .filter(isReachable)
                .min(Comparator.<Subscriber>comparingLong(each -> queue.isQuorum() ? -each.subscription.priority() : 0)
                        .thenComparingLong(each -> each.arrival))
                .orElse(null);
        if (active != null && first != null && isReachable.test(active)) {
            if (!queue.isQuorum() || first.subscription.priority() <= active.subscription.priority()) {
                return active;
            }
            if (active.heldCount > 0) {
                return null;
            }
        }
        activeId = first == null ? 0 : first.subscription.id();
        return first;
    }

    void write(FieldWriter out) {
        out.list(all.values(), Subscriber::write).int64(activeId).int64(arrivalCount);
    }

    void read(FieldReader in) {
        in.list(Subscriber::read).forEach(each -> all.put(each.subscription.id(), each));
        activeId = in.int64();
        arrivalCount = in.int64();
    }
}
