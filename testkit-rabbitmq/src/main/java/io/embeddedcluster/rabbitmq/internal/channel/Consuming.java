package io.embeddedcluster.rabbitmq.internal.channel;

import io.embeddedcluster.rabbitmq.internal.cluster.DeprecatedFeature;
import io.embeddedcluster.rabbitmq.internal.link.QueueLink;
import io.embeddedcluster.rabbitmq.internal.link.Recipient;
import io.embeddedcluster.rabbitmq.internal.message.Delivery;
import io.embeddedcluster.rabbitmq.internal.message.Envelope;
import io.embeddedcluster.rabbitmq.internal.queue.Notice;
import io.embeddedcluster.rabbitmq.internal.queue.QueueCommand;
import io.embeddedcluster.rabbitmq.internal.queue.Subscriber;
import io.embeddedcluster.rabbitmq.internal.queue.Subscription;
import io.embeddedcluster.rabbitmq.internal.topology.Permission;
import io.embeddedcluster.rabbitmq.internal.topology.QueueArguments;
import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import io.embeddedcluster.rabbitmq.internal.topology.RabbitRelease;
import io.embeddedcluster.rabbitmq.internal.topology.Resource;
import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import io.embeddedcluster.rabbitmq.internal.wire.ReplyCode;
import io.embeddedcluster.rabbitmq.internal.wire.ServerMethod;
import io.embeddedcluster.rabbitmq.internal.wire.Table;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The consumers and the gets of one channel, and its prefetch counts.
 *
 * @spec https://www.rabbitmq.com/docs/consumer-prefetch Consumer prefetch
 * @spec https://www.rabbitmq.com/docs/consumer-cancel Consumer cancel notification
 */
final class Consuming {

    /** The consumer of direct replies. */
    private record ReplyConsumer(String tag, String address) {}

    /** How long a consumer waits for a mirror to take its queue over. */
    private static final Duration FAILOVER_LIMIT = Duration.ofSeconds(10);

    private static final Duration FAILOVER_PAUSE = Duration.ofMillis(30);

    private final Channel channel;
    private final Guard guard;
    private final Map<String, QueueConsumer> consumers = new TreeMap<>();

    /** The queues that may have a consumer or an unacknowledged message of this channel. */
    private final Set<QueueLink> used = new LinkedHashSet<>();

    /** The consumers whose queues wait for room under the global prefetch count. */
    private final Set<QueueConsumer> knocking = new LinkedHashSet<>();

    private @Nullable ReplyConsumer replyConsumer;
    private int prefetchCount;
    private int globalPrefetchCount;

    /** The deliveries that count for the global prefetch count. */
    private int globalCount;

    Consuming(Channel channel) {
        this.channel = channel;
        this.guard = channel.guard;
    }

    int count() {
        return consumers.size();
    }

    int prefetchCount() {
        return prefetchCount;
    }

    List<ChannelView.ConsumerView> views() {
        return consumers.values().stream()
                .map(each ->
                        new ChannelView.ConsumerView(each.tag, each.link.queue(), each.subscription, each.arguments))
                .toList();
    }

    Optional<String> replyAddress() {
        return Optional.ofNullable(replyConsumer).map(ReplyConsumer::address);
    }

    private QueueLink readable(String queue) {
        Resource name = channel.queues.named(queue);
        guard.require(Permission.Access.READ, name);
        QueueLink link = channel.broker.links().to(guard.usable(name));
        if (used.add(link)) {
            used.removeIf(old -> guard.node().topology().queue(old.queue().id()).isEmpty());
        }
        return link;
    }

    // Reference rabbitmq#times-and-behaviour: `basic.get` just after the death of a leader | can close the connection
    // with the error 541 | waits for the new leader
    void get(Turn turn, ClientMethod.Get method) {
        QueueLink link = readable(method.queue());
        QueueDefinition queue = link.queue();
        if (queue.isQuorum() && queue.arguments().isTrue("x-single-active-consumer")) {
            throw ReplyCode.RESOURCE_LOCKED.because("cannot obtain access to locked " + queue.name()
                    + ". basic.get operations are not supported by <<\"quorum\">> queues with single active consumer");
        }
        turn.call(
                queue,
                id -> new QueueCommand.Take(id, channel.id, channel.deliveries.lastTag() + 1, !method.isNoAck()),
                result -> result.delivery()
                        .ifPresentOrElse(
                                delivery -> turn.replyBy(channel.deliveries.begin(
                                        new Deliveries.Source(link, "", 0),
                                        delivery,
                                        timeoutMillis(queue, Table.EMPTY, !method.isNoAck()),
                                        tag -> new ServerMethod.GetOk(
                                                tag,
                                                delivery.isRedelivered(),
                                                delivery.message().exchange(),
                                                delivery.message().key(),
                                                result.messageCount(),
                                                delivery.content(
                                                        guard.node().config().release())))),
                                () -> {
                                    turn.request().wasInVain();
                                    turn.reply(ServerMethod.Fixed.GET_EMPTY);
                                }));
    }

    private OptionalLong timeoutMillis(QueueDefinition queue, Table ofConsumer, boolean needsAck) {
        return needsAck ? OptionalLong.of(channel.deliveries.timeoutMillis(queue, ofConsumer)) : OptionalLong.empty();
    }

    void consume(Turn turn, ClientMethod.Consume method) {
        if (consumers.containsKey(method.tag())) {
            throw ReplyCode.NOT_ALLOWED.because("attempt to reuse consumer tag '" + method.tag() + "'");
        }
        String tag = method.tag().isEmpty() ? turn.generatedName("amq.ctag-") : method.tag();
        if (method.queue().equals(DirectReplies.QUEUE)) {
            consumeReplies(method, tag);
            turn.reply(new ServerMethod.ConsumeOk(tag));
            return;
        }
        QueueLink link = readable(method.queue());
        QueueDefinition queue = link.queue();
        QueueArguments.checkOfConsumer(queue, method.arguments());
        if (queue.isQuorum() && globalPrefetchCount > 0) {
            throw ReplyCode.NOT_IMPLEMENTED.because(queue.name() + " does not support global qos");
        }
        Subscription subscription = new Subscription(
                channel.deliveries
                        .earlierConsumerId(link, tag)
                        .orElseGet(guard.node().ids()::next),
                channel.id,
                !method.isNoAck(),
                method.isExclusive(),
                prefetchCount,
                priority(queue, method.arguments()));
        turn.call(queue, id -> new QueueCommand.Subscribe(id, subscription, globalPrefetchCount > 0), result -> {
            if (result.status() == Notice.Status.IN_USE) {
                throw ReplyCode.ACCESS_REFUSED.because(queue.name() + " in exclusive use");
            }
            QueueConsumer consumer = new QueueConsumer(tag, link, subscription, method.arguments());
            consumers.put(tag, consumer);
            link.attach(subscription.id(), consumer);
            turn.reply(new ServerMethod.ConsumeOk(tag));
        });
    }

    /** In RabbitMQ 3.13, a priority does not choose the single active consumer. */
    private static long priority(QueueDefinition queue, Table arguments) {
        return queue.release() == RabbitRelease.V3_13 && queue.arguments().isTrue("x-single-active-consumer")
                ? 0
                : arguments.whole("x-priority").orElse(0);
    }

    // Reference rabbitmq#differences-from-rabbitmq-313: the delivery of a direct reply-to message | does not increment
    // the channel's delivery tag | increments the delivery tag
    private void consumeReplies(ClientMethod.Consume method, String tag) {
        if (!method.isNoAck() || replyConsumer != null) {
            throw ReplyCode.PRECONDITION_FAILED.because(
                    method.isNoAck() ? "reply consumer already set" : "reply consumer cannot acknowledge");
        }
        replyConsumer = new ReplyConsumer(tag, channel.broker.replies().open(reply -> {
            ServerMethod deliver = new ServerMethod.Deliver(
                    tag, channel.deliveries.nextTag(), false, reply.exchange(), reply.key(), reply.content());
            channel.owner.push(DirectReplies.QUEUE, () -> channel.write(deliver));
        }));
    }

    private void endReplies() {
        replyAddress().ifPresent(channel.broker.replies()::close);
        replyConsumer = null;
    }

    /** The consumer still gets the messages that its queue has sent before it has seen the cancellation. */
    void cancel(Turn turn, ClientMethod.Cancel method) {
        ServerMethod answer = new ServerMethod.CancelOk(method.tag());
        if (replyConsumer != null && replyConsumer.tag().equals(method.tag())) {
            endReplies();
        }
        QueueConsumer consumer = consumers.remove(method.tag());
        if (consumer == null) {
            turn.reply(answer);
            return;
        }
        knocking.remove(consumer);
        turn.ask(consumer.link, id -> new QueueCommand.Unsubscribe(id, consumer.subscription.id()), result -> {
            consumer.link.detach(consumer.subscription.id());
            grantRoom();
            turn.resume(() -> turn.reply(answer));
        });
    }

    /** {@return whether the client has learned that a consumer gets no more messages} */
    boolean cancelLate(String tag) {
        QueueConsumer consumer = consumers.get(tag);
        if (consumer == null || !channel.owner.wantsCancellations()) {
            return false;
        }
        consumer.link.call(
                id -> new QueueCommand.Unsubscribe(id, consumer.subscription.id()),
                result -> consumer.link.detach(consumer.subscription.id()));
        consumer.end();
        return true;
    }

    /** A count for each consumer also ends the global count. If the settings deny a global count, it becomes a count for each consumer. */
    void limit(Turn turn, ClientMethod.Qos method) {
        if (method.prefetchBytes() != 0) {
            throw ReplyCode.NOT_IMPLEMENTED.because("prefetch_size!=0 (" + method.prefetchBytes() + ")");
        }
        boolean wasLimited = globalPrefetchCount > 0;
        boolean isGlobal = method.isGlobal() && guard.node().config().permits(DeprecatedFeature.GLOBAL_QOS);
        globalPrefetchCount = isGlobal ? method.prefetchCount() : 0;
        prefetchCount = isGlobal ? prefetchCount : method.prefetchCount();
        if (wasLimited != (globalPrefetchCount > 0)) {
            knocking.clear();
            globalCount = wasLimited ? 0 : channel.deliveries.unsettledCount();
            used.stream()
                    .filter(link -> !link.queue().isQuorum())
                    .forEach(link -> link.send(new QueueCommand.LimitChannel(channel.id, !wasLimited)));
        }
        grantRoom();
        turn.reply(ServerMethod.Fixed.QOS_OK);
    }

    /** Gives the room of some deliveries to consumers back. A get that the global prefetch count has counted keeps its room for ever. */
    void settled(int count) {
        globalCount = globalCount == 0 ? 0 : globalCount - count;
        grantRoom();
    }

    /** Lets queues deliver, as far as the global prefetch count has room. */
    private void grantRoom() {
        while (!knocking.isEmpty()
                && globalCount
                                + consumers.values().stream()
                                        .filter(each -> each.hasRoom)
                                        .count()
                        < globalPrefetchCount) {
            QueueConsumer first = knocking.iterator().next();
            knocking.remove(first);
            first.hasRoom = true;
            first.link.send(new QueueCommand.Grant(first.subscription.id()));
        }
    }

    void onWritable() {
        consumers.values().forEach(QueueConsumer::report);
    }

    /** Ends all consumers, and gives all messages back. The step runs when the classic queues have done so; RabbitMQ waits for no quorum queue. */
    void release(Runnable done) {
        endReplies();
        consumers.values().forEach(consumer -> consumer.link.detach(consumer.subscription.id()));
        consumers.clear();
        knocking.clear();
        channel.deliveries.clear();
        Countdown open = new Countdown(done);
        for (QueueLink link : used) {
            Runnable released = link.queue().isQuorum() ? () -> {} : open.add();
            link.call(id -> new QueueCommand.CloseChannel(id, channel.id), result -> released.run());
        }
        used.clear();
        open.start();
    }

    private final class QueueConsumer implements Recipient {

        private final String tag;
        private final QueueLink link;
        private final Subscription subscription;

        private final Table arguments;
        private final Deliveries.Source source;
        private final OptionalLong timeoutMillis;
        private int unreportedUnits;

        /** Whether the queue may send one message under the global prefetch count. */
        private boolean hasRoom;

        QueueConsumer(String tag, QueueLink link, Subscription subscription, Table arguments) {
            this.tag = tag;
            this.link = link;
            this.subscription = subscription;
            this.arguments = arguments;

            this.source = new Deliveries.Source(link, tag, subscription.id());
            this.timeoutMillis = timeoutMillis(link.queue(), arguments, subscription.needsAck());
        }

        @Override
        public void deliver(Delivery delivery) {
            if (hasRoom) {
                hasRoom = false;
                globalCount += subscription.needsAck() ? 1 : 0;
                grantRoom();
            }
            if (!channel.isOpen()) {
                return;
            }
            Envelope message = delivery.message();
            Runnable send = channel.deliveries.begin(
                    source,
                    delivery,
                    timeoutMillis,
                    number -> new ServerMethod.Deliver(
                            tag,
                            number,
                            delivery.isRedelivered(),
                            message.exchange(),
                            message.key(),
                            delivery.content(guard.node().config().release())));
            channel.owner.push(link.queue().name().name(), send);
            channel.owner.inOrder(() -> {
                unreportedUnits += Subscriber.units(message);
                report();
            });
        }

        void report() {
            if (unreportedUnits >= Subscriber.REPORTED_UNITS && channel.owner.isWritable()) {
                link.send(new QueueCommand.Written(subscription.id(), unreportedUnits));
                unreportedUnits = 0;
            }
        }

        @Override
        public void knock(boolean isWithdrawn) {
            if (isWithdrawn) {
                hasRoom = false;
            } else if (consumers.get(tag) == this) {
                knocking.add(this);
            }
            grantRoom();
        }

        /** The channel cancels its consumers of the queue in the order of their tags, unless they can go on at a mirror. */
        @Override
        public void lost() {
            if (canFailOver()) {
                knocking.remove(this);
                hasRoom = false;
                unreportedUnits = 0;
                subscribeAgain(guard.node().host().clock().nanos() + FAILOVER_LIMIT.toNanos());
            }
            List.copyOf(consumers.values()).stream()
                    .filter(each -> each.link == link && !each.canFailOver())
                    .forEach(QueueConsumer::end);
            grantRoom();
        }

        private boolean canFailOver() {
            return link.isMirrored() && !arguments.isTrue(QueueArguments.CANCEL_ON_FAILOVER);
        }

        private void subscribeAgain(long deadlineNanos) {
            if (consumers.get(tag) != this) {
                return;
            }
            link.call(id -> new QueueCommand.Subscribe(id, subscription, globalPrefetchCount > 0), result -> {
                if (consumers.get(tag) != this) {
                    return;
                }
                if (result.status() == Notice.Status.OK) {
                    link.attach(subscription.id(), this);
                } else if (result.status() == Notice.Status.UNREACHABLE
                        && guard.node().host().clock().nanos() < deadlineNanos) {
                    guard.node().host().timers().schedule(FAILOVER_PAUSE, () -> subscribeAgain(deadlineNanos));
                } else {
                    end();
                }
            });
        }

        private void end() {
            knocking.remove(this);
            if (consumers.remove(tag, this)) {
                guard.node()
                        .host()
                        .journal()
                        .record(
                                "consumer-cancelled",
                                "client=" + guard.login().client() + " queue="
                                        + link.queue().name().label());
                if (channel.owner.wantsCancellations()) {
                    channel.owner.inOrder(() -> channel.write(new ServerMethod.Cancel(tag)));
                }
            }
        }
    }
}
