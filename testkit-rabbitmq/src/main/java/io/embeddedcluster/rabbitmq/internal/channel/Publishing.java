package io.embeddedcluster.rabbitmq.internal.channel;

import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.host.HeapShare;
import io.embeddedcluster.rabbitmq.internal.cluster.NodeParts;
import io.embeddedcluster.rabbitmq.internal.link.Completion;
import io.embeddedcluster.rabbitmq.internal.message.Envelope;
import io.embeddedcluster.rabbitmq.internal.message.MessageWatcher;
import io.embeddedcluster.rabbitmq.internal.message.Promise;
import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import io.embeddedcluster.rabbitmq.internal.topology.RabbitRelease;
import io.embeddedcluster.rabbitmq.internal.topology.Router;
import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import io.embeddedcluster.rabbitmq.internal.wire.ReplyCode;
import io.embeddedcluster.rabbitmq.internal.wire.ServerMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the messages of one channel: at once, with confirms, or at the commit of a transaction.
 *
 * @spec https://www.rabbitmq.com/docs/semantics#tx Transactions
 */
final class Publishing {

    /**
     * The total size of the messages in one transaction. Each message counts as its body plus 400 bytes. The limit is an eighth of the
     * heap if that is less. If a transaction grows larger, the node closes the channel.
     */
    @Limit("RabbitMQ")
    private static final int MOST_TRANSACTION_BYTES = 1 << 30;

    private static final int OVERHEAD_BYTES = 400;

    private final Channel channel;
    private final NodeParts node;
    private @Nullable Confirms confirms;

    /** The messages of the open transaction; null if the channel has no transactions. */
    private @Nullable List<Publication> uncommitted;

    private long uncommittedBytes;

    /** The ids of the quorum queues that have had a leader for a message of this channel. */
    private final Set<Long> reachedIds = new TreeSet<>();

    /** The ledger keeps the publisher of each message, so the messages share one object. */
    private MessageWatcher.Publisher publisher;

    Publishing(Channel channel) {
        this.channel = channel;
        this.node = channel.broker.node();
        this.publisher = publisherOf(channel, false);
    }

    private static MessageWatcher.Publisher publisherOf(Channel channel, boolean asksForConfirm) {
        return new MessageWatcher.Publisher(channel.id, channel.owner.login().client(), asksForConfirm);
    }

    boolean hasConfirms() {
        return confirms != null;
    }

    boolean isTransactional() {
        return uncommitted != null;
    }

    void selectConfirms(Turn turn) {
        if (isTransactional()) {
            throw ReplyCode.PRECONDITION_FAILED.because("cannot switch from tx to confirm mode");
        }
        confirms = confirms == null ? new Confirms(channel, this::answered) : confirms;
        publisher = publisherOf(channel, true);
        turn.reply(ServerMethod.Fixed.CONFIRM_SELECT_OK);
    }

    void selectTransactions(Turn turn) {
        if (hasConfirms()) {
            throw ReplyCode.PRECONDITION_FAILED.because("cannot switch from confirm to tx mode");
        }
        uncommitted = uncommitted == null ? new ArrayList<>() : uncommitted;
        publisher = publisherOf(channel, true);
        turn.reply(ServerMethod.Fixed.TX_SELECT_OK);
    }

    void publish(Turn turn, ClientMethod.Publish method) {
        Request request = turn.request();
        if (request.twist() == Request.Twist.DOUBLED) {
            Publication copy = route(new Request(
                    new ClientMethod.Publish(method.exchange(), method.key(), false, method.isImmediate()),
                    request.content()));
            if (!keepUntilCommit(copy)) {
                send(
                        copy,
                        () -> node.watcher().answered(copy.message.id(), copy.queues, MessageWatcher.Receipt.UNASKED));
            }
        }
        Publication publication = route(request);
        if (keepUntilCommit(publication)) {
            channel.owner.answer(request, () -> {});
            channel.owner.finished(request);
            turn.end();
        } else {
            awaitLeaders(turn, List.of(publication), () -> {
                publishNow(publication);
                turn.end();
            });
        }
    }

    // Reference rabbitmq#behaviour-under-faults: a publish to a quorum queue that has lost its majority | The queue
    // confirms nothing. If the channel has not published to this queue before, the message gets a nack
    /** The first message of a channel for a quorum queue holds the channel until the queue has a leader. If none comes, the queue refuses the message. */
    private void awaitLeaders(Turn turn, List<Publication> all, Runnable next) {
        turn.awaitLeaders(
                () -> all.stream().allMatch(each -> each.queues.stream().allMatch(this::isReached)), next);
    }

    // Reference rabbitmq#times-and-behaviour: the first message that a channel sends to a quorum queue, when the queue
    // has just lost its majority and the node has not noticed this yet | can get a nack | waits for the majority
    private boolean isReached(QueueDefinition queue) {
        return !queue.isQuorum()
                || reachedIds.contains(queue.id())
                || node.topology().queue(queue.id()).isEmpty()
                || (channel.broker.links().leaderOf(queue.id()) != 0 && reachedIds.add(queue.id()));
    }

    private void publishNow(Publication publication) {
        Request request = publication.request;
        Confirms asked = confirms;
        if (asked != null) {
            asked.begin(publication);
            send(publication, () -> {
                asked.end(publication);
                channel.owner.finished(request);
            });
        } else {
            send(publication, () -> {
                node.watcher().answered(publication.message.id(), publication.queues, MessageWatcher.Receipt.UNASKED);
                if (publication.isRefused) {
                    channel.history.refusedSilently(request);
                } else {
                    channel.history.giveUp(request);
                }
                channel.owner.answer(request, () -> {});
                channel.owner.finished(request);
            });
        }
    }

    private Publication route(Request request) {
        Intake intake = Intake.of(
                (ClientMethod.Publish) request.method(),
                request.content(),
                channel.guard,
                channel.consuming.replyAddress());
        Envelope message = intake.message();
        Router.Route route = request.twist() == Request.Twist.UNROUTED
                ? Router.routeWithoutBindings(
                        channel.guard.host(), message.exchange(), message.allKeys(), intake.headers())
                : Router.route(channel.guard.host(), message.exchange(), message.allKeys(), intake.headers());
        // The plugin keeps a message while it routes, so a rollback comes too late.
        if (request.twist() != Request.Twist.REFUSED) {
            route.delaying().forEach(exchange -> channel.broker.delayed().add(exchange, message));
        }
        return new Publication(request, message, route);
    }

    // Reference rabbitmq#times-and-behaviour: the total size of one transaction's messages | has no limit | has [a
    // limit](limits.md#rabbitmq)
    private boolean keepUntilCommit(Publication publication) {
        if (uncommitted == null) {
            return false;
        }
        uncommittedBytes += publication.message.bodyBytes() + OVERHEAD_BYTES;
        int mostBytes = HeapShare.limit(MOST_TRANSACTION_BYTES);
        if (uncommittedBytes > mostBytes) {
            throw ReplyCode.PRECONDITION_FAILED.because(
                    "the transaction would fill the heap of the test (expected: a commit after at most " + mostBytes
                            + " bytes)");
        }
        return uncommitted.add(publication);
    }

    private void send(Publication publication, Runnable whenEnded) {
        Envelope message = publication.message;
        publication.isRefused = publication.request.twist() == Request.Twist.REFUSED;
        if (!publication.isRefused) {
            boolean isReply = channel.broker.replies().send(message);
            // RabbitMQ 3.13 also returns a direct reply that has reached its receiver.
            if (publication.queues.isEmpty() && (!isReply || node.config().release() == RabbitRelease.V3_13)) {
                noRoute(publication, isReply || publication.isDelayed);
            }
        }
        node.watcher().published(message, publisher, publication.queues);
        publication.openCount = 1;
        Completion completion = isAccepted -> {
            publication.isRefused |= !isAccepted && node.keeps(Promise.NACK_IF_REFUSED);
            if (--publication.openCount == 0) {
                whenEnded.run();
            }
        };
        for (QueueDefinition queue : publication.isRefused ? List.<QueueDefinition>of() : publication.queues) {
            publication.openCount++;
            if (isReached(queue)) {
                channel.broker.links().to(queue).publish(message, publisher.asksForConfirm(), completion);
            } else {
                completion.done(false);
            }
        }
        completion.done(true);
    }

    /** The client gets a mandatory message back before its confirm, even if the message arrives in another way. */
    private void noRoute(Publication publication, boolean arrives) {
        Envelope message = publication.message;
        if (((ClientMethod.Publish) publication.request.method()).isMandatory()) {
            channel.owner.inOrder(
                    () -> channel.write(new ServerMethod.Return(message.exchange(), message.key(), message.content())));
        } else if (!arrives) {
            node.watcher().unroutable(message, publisher);
        }
    }

    private void answered(Publication publication) {
        node.watcher()
                .answered(
                        publication.message.id(),
                        publication.queues,
                        publication.isRefused ? MessageWatcher.Receipt.REFUSED : MessageWatcher.Receipt.CONFIRMED);
        channel.history.end(
                publication.request,
                publication.isRefused ? Outcome.INFO : Outcome.OK,
                publication.isRefused ? "nack" : "queues=" + publication.queues.size());
    }

    private List<Publication> endTransaction() {
        List<Publication> all = uncommitted;
        if (all == null) {
            throw ReplyCode.PRECONDITION_FAILED.because("channel is not transactional");
        }
        uncommitted = new ArrayList<>();
        uncommittedBytes = 0;
        return all;
    }

    // Reference rabbitmq#times-and-behaviour: `tx.commit` of the first message that a channel sends to a quorum queue,
    // while the queue has no majority | succeeds, although the queue has refused the message | gets the error 406
    /** A commit is not atomic: if one queue refuses a message, the other messages and the acknowledgements still count. */
    void commit(Turn turn) {
        List<Publication> all = endTransaction();
        awaitLeaders(turn, all, () -> commit(turn, all));
    }

    private void commit(Turn turn, List<Publication> all) {
        Countdown open = new Countdown(() -> turn.resume(() -> {
            if (all.stream().anyMatch(each -> each.isRefused)) {
                throw ReplyCode.PRECONDITION_FAILED.because("partial tx completion");
            }
            turn.replyBy(() -> {
                channel.write(ServerMethod.Fixed.TX_COMMIT_OK);
                all.forEach(this::answered);
            });
        }));
        for (Publication publication : all) {
            publication.queues.forEach(this::requirePresent);
            send(publication, open.add());
        }
        channel.deliveries.commit();
        open.start();
    }

    // Reference rabbitmq#answers: `tx.commit`, after a target queue of the transaction was deleted | 506, whose text is
    // an Erlang term | 506, whose text is a sentence
    private void requirePresent(QueueDefinition queue) {
        if (node.topology().queue(queue.id()).isEmpty()) {
            throw ReplyCode.RESOURCE_ERROR.because("failed to deliver message: " + queue.name() + " is deleted");
        }
    }

    void rollBack(Turn turn) {
        endTransaction().forEach(each -> channel.history.end(each.request, Outcome.FAIL, "rolled-back"));
        channel.deliveries.rollBack();
        turn.reply(ServerMethod.Fixed.TX_ROLLBACK_OK);
    }
}
