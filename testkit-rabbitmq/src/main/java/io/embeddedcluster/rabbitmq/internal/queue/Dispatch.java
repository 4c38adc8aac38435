package io.embeddedcluster.rabbitmq.internal.queue;

import io.embeddedcluster.rabbitmq.internal.message.Delivery;
import io.embeddedcluster.rabbitmq.internal.message.Promise;
import io.embeddedcluster.rabbitmq.internal.message.Removal;
import io.embeddedcluster.rabbitmq.internal.topology.RabbitRelease;
import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import io.embeddedcluster.rabbitmq.internal.wire.FieldWriter;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/** Hands the ready messages of one queue to its consumers, and keeps each message until its channel has settled it. */
final class Dispatch {

    final Subscribers subscribers;
    private final QueueState queue;
    private final QueueEffects effects;

    /** By the id of the delivery, oldest first. */
    private final Map<Long, Held> held = new LinkedHashMap<>();

    private long nextDeliveryId;

    Dispatch(QueueState queue, QueueEffects effects, long firstDeliveryId) {
        this.subscribers = new Subscribers(queue.definition());
        this.queue = queue;
        this.effects = effects;
        this.nextDeliveryId = firstDeliveryId;
    }

    Collection<Held> held() {
        return held.values();
    }

    long nextDeliveryId() {
        return nextDeliveryId;
    }

    int consumerCount() {
        return (int) subscribers.all().stream().filter(this::isReachable).count();
    }

    /** A quorum queue leaves its waiting consumers out. It also counts each get and each cancelled consumer that still has a message. */
    int declaredConsumerCount() {
        if (!queue.definition().isQuorum()) {
            return consumerCount();
        }
        long gets = held.values().stream().filter(Held::isOfGet).count();
        return (int) (gets
                + LongStream.concat(
                                subscribers.servedIds(),
                                held.values().stream()
                                        .filter(each -> !each.isOfGet())
                                        .mapToLong(Held::consumerId))
                        .distinct()
                        .count());
    }

    private boolean isReachable(Subscriber subscriber) {
        return !queue.session(subscriber.node).isSuspected;
    }

    // Reference rabbitmq#answers: a quorum queue delivers many messages to several consumers on one channel | the
    // deliveries are grouped by consumer | the deliveries have the order of the queue
    /** Delivers messages as long as a consumer takes them. */
    void serve() {
        subscribers.activate(this::isReachable);
        while (queue.hasNext()) {
            Subscriber subscriber = subscribers.next(this::isReachable, this::takes);
            if (subscriber == null) {
                return;
            }
            Subscription consumer = subscriber.subscription;
            Delivery delivery = handOut(subscriber.node, consumer.channelId(), consumer.id(), consumer.needsAck());
            subscriber.heldCount += consumer.needsAck() ? 1 : 0;
            subscriber.unwrittenUnits += Subscriber.units(delivery.message());
            if (subscriber.gate == Subscriber.Gate.OPEN) {
                subscriber.gate = Subscriber.Gate.CLOSED;
            }
            queue.session(subscriber.node).tell(new Notice.Deliver(consumer.id(), delivery));
        }
    }

    // Reference rabbitmq#answers: a consumer with a global prefetch count shares a queue with other consumers | it gets
    // messages in turn with the others | it gets only the messages that the others cannot take
    private boolean takes(Subscriber subscriber) {
        if (!subscriber.hasRoom() || subscribers.credit(subscriber) <= 0) {
            return false;
        }
        if (subscriber.gate == Subscriber.Gate.CLOSED) {
            subscriber.gate = Subscriber.Gate.ASKED;
            queue.session(subscriber.node).tell(new Notice.Knock(subscriber.subscription.id(), false));
        }
        return subscriber.gate != Subscriber.Gate.ASKED;
    }

    private Delivery handOut(int node, long channelId, long consumerId, boolean needsAck) {
        Stored stored = queue.ready.take();
        boolean isQuorum = queue.definition().isQuorum();
        int count = stored.returnCount() == 0 && isQuorum ? stored.message().failedCount() : stored.returnCount();
        boolean isRedelivered = count > 0 && effects.keeps(Promise.MARK_REDELIVERY);
        Delivery delivery = new Delivery(nextDeliveryId++, stored.message(), isRedelivered, isQuorum ? count : 0);
        if (needsAck) {
            held.put(delivery.id(), new Held(delivery.id(), stored, node, channelId, consumerId));
        } else {
            queue.remove(stored, Removal.TAKEN);
        }
        return delivery;
    }

    Optional<Delivery> take(QueueCommand.Take get, int node) {
        return queue.hasNext()
                ? Optional.of(handOut(node, get.channelId(), -get.tag(), get.needsAck()))
                : Optional.empty();
    }

    void settle(long deliveryId, QueueCommand.Settlement how) {
        Held message = held.get(deliveryId);
        if (message == null) {
            return;
        }
        release(message);
        switch (how) {
            case ACK -> {
                queue.remove(message.stored(), Removal.ACKNOWLEDGED);
                if (message.stored().returnCount() == 0 && !effects.keeps(Promise.FORGET_ACKNOWLEDGED)) {
                    queue.ready.giveBack(message.stored().returned());
                }
            }
            case DISCARD -> queue.remove(failed(message), Removal.REJECTED);
            case REQUEUE -> queue.requeue(message.stored(), true);
            case TIME_OUT -> queue.requeue(message.stored(), false);
            case FAIL -> queue.requeue(failed(message), false);
        }
    }

    private void release(Held message) {
        held.remove(message.deliveryId());
        subscribers.get(message.consumerId()).ifPresent(subscribers::release);
        if (queue.definition().isQuorum()) {
            queue.used();
        }
    }

    /** In RabbitMQ 3.13, a message takes no count into its next queue. */
    private Stored failed(Held message) {
        return queue.definition().isQuorum() && queue.definition().release() != RabbitRelease.V3_13
                ? message.stored().failed()
                : message.stored();
    }

    Notice.Status subscribe(QueueCommand.Subscribe call, int node) {
        if (!subscribers.admits(call.subscription())) {
            return Notice.Status.IN_USE;
        }
        long heldCount = queue.definition().isQuorum()
                ? held.values().stream()
                        .filter(each -> each.consumerId() == call.subscription().id())
                        .count()
                : 0;
        limit(subscribers.add(call.subscription(), node, (int) heldCount), call.isLimited());
        return Notice.Status.OK;
    }

    void unsubscribe(Predicate<Subscriber> which) {
        if (subscribers.remove(which) && subscribers.all().isEmpty()) {
            queue.lastConsumerHasGone();
        }
    }

    void closeChannel(long channelId) {
        takeBack(message -> message.channelId() == channelId, Promise.REQUEUE_AFTER_CHANNEL, true);
        unsubscribe(subscriber -> subscriber.subscription.channelId() == channelId);
    }

    // Reference rabbitmq#differences-from-rabbitmq-43: when a consumer's messages are redelivered after its node is
    // lost | after 60 s | at once
    void takeBack(Predicate<Held> which, Promise promise, boolean haveFailed) {
        for (Held message :
                held.values().stream().filter(which).sorted(Held.RETURN_ORDER).toList()) {
            release(message);
            if (effects.keeps(promise)) {
                queue.requeue(haveFailed ? failed(message) : message.stored(), false);
            }
        }
        queue.afterRequeue();
    }

    void limit(long channelId, boolean isLimited) {
        subscribers.all().stream()
                .filter(each -> each.subscription.channelId() == channelId)
                .forEach(each -> limit(each, isLimited));
    }

    private static void limit(Subscriber subscriber, boolean isLimited) {
        subscriber.gate = isLimited ? Subscriber.Gate.CLOSED : Subscriber.Gate.NONE;
    }

    void grant(long consumerId, Session sender) {
        Subscriber subscriber = subscribers
                .get(consumerId)
                .filter(each -> each.gate == Subscriber.Gate.ASKED)
                .orElse(null);
        if (subscriber != null) {
            subscriber.gate = Subscriber.Gate.OPEN;
            serve();
            if (subscriber.gate != Subscriber.Gate.OPEN) {
                return;
            }
            subscriber.gate = Subscriber.Gate.CLOSED;
        }
        sender.tell(new Notice.Knock(consumerId, true));
    }

    void write(FieldWriter out) {
        subscribers.write(out.list(held.values(), Held::write).int64(nextDeliveryId));
    }

    void read(FieldReader in) {
        in.list(Held::read).forEach(message -> held.put(message.deliveryId(), message));
        nextDeliveryId = in.int64();
        subscribers.read(in);
    }
}
