package io.embeddedcluster.rabbitmq.internal.channel;

import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.rabbitmq.internal.cluster.NodeParts;
import io.embeddedcluster.rabbitmq.internal.link.QueueLink;
import io.embeddedcluster.rabbitmq.internal.message.Delivery;
import io.embeddedcluster.rabbitmq.internal.queue.QueueCommand;
import io.embeddedcluster.rabbitmq.internal.topology.QueueArguments;
import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import io.embeddedcluster.rabbitmq.internal.topology.RabbitRelease;
import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import io.embeddedcluster.rabbitmq.internal.wire.MethodId;
import io.embeddedcluster.rabbitmq.internal.wire.ReplyCode;
import io.embeddedcluster.rabbitmq.internal.wire.ServerMethod;
import io.embeddedcluster.rabbitmq.internal.wire.Table;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The deliveries of one channel that the client has not settled, and their time limit.
 *
 * @spec https://www.rabbitmq.com/docs/confirms#consumer-acknowledgements Consumer acknowledgements
 * @spec https://www.rabbitmq.com/docs/4.2/consumers#acknowledgement-timeout Delivery acknowledgement timeout
 */
final class Deliveries {

    /** A queue with one of its consumers. For a get, the consumer has an empty tag and the id 0. */
    record Source(QueueLink link, String consumerTag, long consumerId) {}

    private record Unacked(long tag, Source source, Delivery delivery, long timeoutMillis, long dueMillis) {
        QueueLink link() {
            return source.link();
        }

        boolean isWatched() {
            return dueMillis != Long.MAX_VALUE;
        }
    }

    private record Decision(QueueCommand.Settlement how, List<Unacked> deliveries) {}

    /** RabbitMQ settles the gets of a queue first, and then the deliveries of each of its consumers. */
    private static final Comparator<Unacked> SETTLE_ORDER = Comparator.comparing(
                    (Unacked each) -> each.link().queue().name().name())
            .thenComparing(each -> each.source().consumerTag())
            .thenComparingLong(Unacked::tag);

    private final Channel channel;
    private final NodeParts node;
    private final NavigableMap<Long, Unacked> unacked = new TreeMap<>();
    private final List<Decision> uncommitted = new ArrayList<>();
    private long lastTag;
    private Timers.@Nullable Timer timer;
    private long timerMillis = Long.MAX_VALUE;

    Deliveries(Channel channel) {
        this.channel = channel;
        this.node = channel.broker.node();
    }

    /** {@return how many deliveries the queues still wait for} */
    int count() {
        return unacked.size()
                + uncommitted.stream()
                        .mapToInt(decision -> decision.deliveries().size())
                        .sum();
    }

    int unsettledCount() {
        return unacked.size();
    }

    long lastTag() {
        return lastTag;
    }

    /** {@return the id of a cancelled consumer that still has messages} A new consumer with its tag inherits them. */
    OptionalLong earlierConsumerId(QueueLink link, String consumerTag) {
        return unacked.values().stream()
                .map(Unacked::source)
                .filter(source -> source.link() == link && source.consumerTag().equals(consumerTag))
                .mapToLong(Source::consumerId)
                .findFirst();
    }

    long nextTag() {
        return ++lastTag;
    }

    Optional<String> queueOfTag(long tag) {
        return Optional.ofNullable(tag == 0 ? unacked.lastEntry() : unacked.floorEntry(tag))
                .map(entry -> entry.getValue().link().queue().name().name());
    }

    /** {@return whether a delivery of this queue can time out} In RabbitMQ 4.3, only quorum queues watch the time. */
    private static boolean hasTimeout(QueueDefinition queue) {
        return queue.isQuorum() || queue.release() != RabbitRelease.V4_3;
    }

    /** {@return the time limit for the deliveries of a queue to a consumer with these arguments} */
    long timeoutMillis(QueueDefinition queue, Table ofConsumer) {
        OptionalLong own = ofConsumer.whole(QueueArguments.CONSUMER_TIMEOUT);
        if (queue.release() == RabbitRelease.V4_3 && own.isPresent()) {
            return own.getAsLong();
        }
        return node.topology()
                .effectiveArguments(queue)
                .whole(QueueArguments.CONSUMER_TIMEOUT)
                .orElse(node.config().consumerTimeoutMillis());
    }

    /**
     * Gives a delivery its tag, and returns the step that sends it.
     *
     * @param timeoutMillis empty if the client acknowledges nothing
     * @param method makes the method from the tag
     */
    Runnable begin(Source source, Delivery delivery, OptionalLong timeoutMillis, LongFunction<ServerMethod> method) {
        QueueLink link = source.link();
        long tag = nextTag();
        timeoutMillis.ifPresent(limit -> add(new Unacked(
                tag,
                source,
                delivery,
                limit,
                hasTimeout(link.queue())
                        ? node.host().clock().millis() + Math.min(limit, Integer.MAX_VALUE)
                        : Long.MAX_VALUE)));
        String client = channel.owner.login().client();
        node.watcher().delivered(link.queue(), delivery);
        return () -> {
            channel.write(method.apply(tag));
            node.watcher().left(link.queue(), delivery, client, timeoutMillis.isPresent());
            channel.history.delivered(link.queue(), tag, delivery);
        };
    }

    private void add(Unacked delivery) {
        unacked.put(delivery.tag(), delivery);
        if (delivery.dueMillis() < timerMillis) {
            arm(delivery.dueMillis());
        }
    }

    // Reference rabbitmq#times-and-behaviour: when a node checks the consumer timeout | once a minute, for the oldest
    // delivery of a channel | for each delivery, as soon as its timeout ends
    private void arm(long dueMillis) {
        disarm();
        timerMillis = dueMillis;
        timer = node.host()
                .timers()
                .schedule(
                        Duration.ofMillis(
                                Math.max(0, dueMillis - node.host().clock().millis())),
                        () -> {
                            timerMillis = Long.MAX_VALUE;
                            unacked.values().stream()
                                    .filter(Unacked::isWatched)
                                    .min(Comparator.comparingLong(Unacked::dueMillis))
                                    .ifPresent(oldest -> {
                                        if (oldest.dueMillis()
                                                <= node.host().clock().millis()) {
                                            timeOut(oldest);
                                        } else {
                                            arm(oldest.dueMillis());
                                        }
                                    });
                        });
    }

    private void disarm() {
        if (timer != null) {
            timer.cancel();
        }
    }

    boolean hasAnyOf(String queue) {
        return unacked.values().stream()
                .anyMatch(each -> each.link().queue().name().name().equals(queue));
    }

    boolean timeOutOldest() {
        Optional<Unacked> oldest =
                unacked.values().stream().filter(Unacked::isWatched).findFirst();
        oldest.ifPresent(this::timeOut);
        return oldest.isPresent();
    }

    // Reference rabbitmq#releases: consumer timeout | closes the channel | closes the channel | cancels the consumer,
    // and applies only to quorum queues
    private void timeOut(Unacked late) {
        if (late.link().queue().release() == RabbitRelease.V4_3
                && channel.consuming.cancelLate(late.source().consumerTag())) {
            takeBack(late.source());
            return;
        }
        channel.fail(
                ReplyCode.PRECONDITION_FAILED.because("delivery acknowledgement on channel " + channel.number
                        + " timed out. Timeout value used: " + late.timeoutMillis()
                        + " ms. This timeout value can be configured, see consumers doc guide to learn more"),
                0);
    }

    // Reference rabbitmq#differences-from-rabbitmq-43: a consumer exceeds the consumer timeout | only its overdue
    // messages are requeued. The consumer continues after it has acknowledged or rejected them | all its messages are
    // requeued, and the consumer is cancelled
    /** Gives the messages of a consumer back. The client can still settle their tags, but without an effect. */
    private void takeBack(Source source) {
        List<Unacked> all = unacked.values().stream()
                .filter(each -> each.source().equals(source))
                .toList();
        all.forEach(each -> unacked.put(
                each.tag(), new Unacked(each.tag(), source, each.delivery(), each.timeoutMillis(), Long.MAX_VALUE)));
        source.link()
                .send(new QueueCommand.Settle(
                        QueueCommand.Settlement.TIME_OUT,
                        all.stream().map(each -> each.delivery().id()).toList()));
        arm(node.host().clock().millis());
    }

    /** In RabbitMQ 4.3, a reject with requeue counts as a failed delivery, and a nack does not. */
    private QueueCommand.Settlement settlement(ClientMethod.Settle method) {
        if (method.id() == MethodId.ACK) {
            return QueueCommand.Settlement.ACK;
        }
        if (!method.requeues()) {
            return QueueCommand.Settlement.DISCARD;
        }
        return method.id() == MethodId.REJECT && node.config().release() == RabbitRelease.V4_3
                ? QueueCommand.Settlement.FAIL
                : QueueCommand.Settlement.REQUEUE;
    }

    void settle(Turn turn, ClientMethod.Settle method) {
        Decision decision = new Decision(settlement(method), take(method.tag(), method.isMultiple()));
        Request request = turn.request();
        // The client gets no answer. But a fault after this request must wait until the queues have the decision.
        Countdown applied = new Countdown(() -> channel.owner.answer(request, () -> {}));
        if (channel.publishing.isTransactional()) {
            keepUntilCommit(decision);
        } else {
            send(decision, applied);
        }
        applied.start();
        channel.history.giveUp(request);
        channel.owner.finished(request);
        turn.end();
    }

    /** Equal decisions that follow each other become one decision. */
    private void keepUntilCommit(Decision decision) {
        if (uncommitted.isEmpty() || uncommitted.get(uncommitted.size() - 1).how() != decision.how()) {
            uncommitted.add(new Decision(decision.how(), new ArrayList<>()));
        }
        uncommitted.get(uncommitted.size() - 1).deliveries().addAll(decision.deliveries());
    }

    private List<Unacked> take(long tag, boolean isMultiple) {
        boolean isAll = tag == 0 && isMultiple;
        if (!isAll && !unacked.containsKey(tag)) {
            throw ReplyCode.PRECONDITION_FAILED.because("unknown delivery tag " + Long.toUnsignedString(tag));
        }
        if (!isMultiple) {
            return List.of(Objects.requireNonNull(unacked.remove(tag)));
        }
        Map<Long, Unacked> selected = isAll ? unacked : unacked.headMap(tag, true);
        List<Unacked> taken = List.copyOf(selected.values());
        selected.clear();
        return taken;
    }

    private void send(Decision decision, Countdown applied) {
        List<Unacked> all = decision.deliveries().size() == 1
                ? decision.deliveries()
                : decision.deliveries().stream().sorted(SETTLE_ORDER).toList();
        List<Long> ids = new ArrayList<>();
        int consumedCount = 0;
        for (int i = 0; i < all.size(); i++) {
            Unacked each = all.get(i);
            boolean isOfGet = each.source().consumerId() == 0;
            consumedCount += isOfGet ? 0 : 1;
            ids.add(each.delivery().id());
            if (decision.how() == QueueCommand.Settlement.ACK) {
                node.watcher()
                        .acknowledged(
                                each.link().queue(),
                                each.delivery().message(),
                                channel.owner.login().client());
            }
            if (isOfGet || i == all.size() - 1 || !all.get(i + 1).source().equals(each.source())) {
                Runnable done = applied.add();
                each.link().send(new QueueCommand.Settle(decision.how(), ids), isAccepted -> done.run());
                ids = new ArrayList<>();
            }
        }
        channel.consuming.settled(consumedCount);
    }

    void recover(Turn turn, ClientMethod.Recover method) {
        if (!method.requeues()) {
            throw ReplyCode.NOT_IMPLEMENTED.because("requeue=false");
        }
        send(new Decision(QueueCommand.Settlement.REQUEUE, take(0, true)), new Countdown(() -> {}));
        turn.reply(ServerMethod.Fixed.RECOVER_OK);
    }

    void commit() {
        List<Decision> all = List.copyOf(uncommitted);
        uncommitted.clear();
        all.forEach(decision -> send(decision, new Countdown(() -> {})));
    }

    /** The messages stay with the channel, as if the client had not settled them. */
    void rollBack() {
        uncommitted.forEach(decision -> decision.deliveries().forEach(this::add));
        uncommitted.clear();
    }

    void clear() {
        unacked.clear();
        uncommitted.clear();
        disarm();
    }
}
