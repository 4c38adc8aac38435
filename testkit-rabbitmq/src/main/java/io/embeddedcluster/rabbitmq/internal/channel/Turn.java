package io.embeddedcluster.rabbitmq.internal.channel;

import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.rabbitmq.internal.cluster.NodeParts;
import io.embeddedcluster.rabbitmq.internal.link.QueueLink;
import io.embeddedcluster.rabbitmq.internal.queue.Notice;
import io.embeddedcluster.rabbitmq.internal.queue.QueueCommand;
import io.embeddedcluster.rabbitmq.internal.topology.Change;
import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import io.embeddedcluster.rabbitmq.internal.wire.AmqpException;
import io.embeddedcluster.rabbitmq.internal.wire.MethodId;
import io.embeddedcluster.rabbitmq.internal.wire.ReplyCode;
import io.embeddedcluster.rabbitmq.internal.wire.ServerMethod;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The request that a channel serves at present. The channel takes its next request when the turn has ended. */
final class Turn {

    // Reference rabbitmq#times-and-behaviour: the time until a declaration fails if no majority of nodes is reachable |
    // 30 s | 10 s
    // Reference rabbitmq#times-and-behaviour: the time until a request to a classic queue fails if its node is
    // unreachable | 70 s or more, and over 100 s in a network split | 10 s
    /** How long a request waits for a majority, or for the node of a classic queue. RabbitMQ waits 30 and 70 seconds. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private static final Duration RETRY_PAUSE = Duration.ofMillis(30);

    /** How long a purge or a deletion of a quorum queue waits, as in RabbitMQ. */
    static final Duration COMMAND_LIMIT = Duration.ofSeconds(30);

    // Reference rabbitmq#times-and-behaviour: `basic.get` or a purge of a quorum queue, after two of three nodes have
    // died | can get the error 541 at once | gets this error only after [a timeout](#behaviour-under-faults)
    // Reference rabbitmq#times-and-behaviour: how long `basic.consume` and `basic.cancel` wait if a quorum queue has no
    // majority | `net_ticktime` plus 5 s, for each replica of the queue, unless this replica refuses the request |
    // `net_ticktime` plus 5 s in all
    /** The other calls to a quorum queue wait this much longer than {@code net_ticktime}. */
    private static final Duration BEYOND_TICK_TIME = Duration.ofSeconds(5);

    private final Channel channel;
    private final Request request;
    private final NodeParts node;
    private long waitsSinceNanos = -1;
    private Timers.@Nullable Timer timer;
    private @Nullable String generatedName;

    Turn(Channel channel, Request request) {
        this.channel = channel;
        this.request = request;
        this.node = channel.broker.node();
    }

    Request request() {
        return request;
    }

    /** {@return a name that the server chooses, which stays the same if the request is served again} */
    String generatedName(String prefix) {
        if (generatedName == null) {
            generatedName = node.ids().name(prefix);
        }
        return generatedName;
    }

    /** Runs a later step of this turn, unless the channel has closed meanwhile. An error of the step closes the channel. */
    void resume(Runnable step) {
        if (channel.serves(this)) {
            try {
                step.run();
            } catch (AmqpException error) {
                channel.fail(error, request.method().code());
            }
        }
    }

    /** Runs a step after some time, unless the turn has ended or has asked for another step. */
    void after(Duration time, Runnable step) {
        cancelTimer();
        timer = node.host().timers().schedule(time, () -> resume(step));
    }

    void cancelTimer() {
        if (timer != null) {
            timer.cancel();
        }
    }

    /** Serves the request again, because the topology has changed. */
    void retry() {
        channel.dispatch(this);
    }

    /**
     * Changes the topology, and goes on when this node has the change.
     *
     * @param ifLate the text of the error if no majority answers
     */
    void change(Change change, Supplier<String> ifLate, Runnable next) {
        after(PATIENCE, () -> {
            throw ReplyCode.INTERNAL_ERROR.because(ifLate.get());
        });
        node.metadata()
                .submit(
                        change,
                        () -> resume(() -> {
                            cancelTimer();
                            next.run();
                        }));
    }

    /** Removes a queue that has ended from the topology. */
    void remove(QueueDefinition queue, Runnable next) {
        change(
                new Change.RemoveQueue(queue.id()),
                () -> "The operation to delete " + queue.name() + " from the metadata store timed out",
                next);
    }

    /** Asks a queue, and passes the result on if the queue exists and its node runs. */
    void call(QueueDefinition queue, LongFunction<QueueCommand.Call> call, Consumer<Notice.Result> next) {
        ask(
                channel.broker.links().to(queue),
                call,
                result -> resume(() -> {
                    switch (result.status()) {
                        case GONE -> remove(queue, this::retry);
                        case UNREACHABLE -> awaitNode(queue);
                        default -> next.accept(result);
                    }
                }));
    }

    // Reference rabbitmq#behaviour-under-faults: a call such as `basic.get` or `basic.consume` to a quorum queue that
    // has lost its majority | gets the error 541 after `net_ticktime` plus 5 s. A purge gets the error after 30 s. If
    // the client closes the channel meanwhile, the close waits for this error. The failed call can still take effect
    // when the majority is back
    /** Asks a queue, and passes any result on. If a quorum queue does not answer in time, the connection closes. */
    void ask(QueueLink link, LongFunction<QueueCommand.Call> call, Consumer<Notice.Result> next) {
        long callId = link.call(call, next);
        if (link.queue().isQuorum()) {
            Duration limit = request.method().id() == MethodId.QUEUE_PURGE
                    ? COMMAND_LIMIT
                    : node.config().tickTime().plus(BEYOND_TICK_TIME);
            after(limit, () -> {
                link.withdraw(callId);
                throw noMajority(link.queue());
            });
        }
    }

    /** Goes on when some quorum queues have leaders, or after the time that a call to such a queue may take. */
    void awaitLeaders(BooleanSupplier haveLeaders, Runnable next) {
        if (haveLeaders.getAsBoolean() || hasWaited(node.config().tickTime().plus(BEYOND_TICK_TIME))) {
            next.run();
        } else {
            after(RETRY_PAUSE, () -> awaitLeaders(haveLeaders, next));
        }
    }

    private boolean hasWaited(Duration limit) {
        long now = node.host().clock().nanos();
        waitsSinceNanos = waitsSinceNanos < 0 ? now : waitsSinceNanos;
        return now - waitsSinceNanos >= limit.toNanos();
    }

    // Reference rabbitmq#times-and-behaviour: the error 541 for a call to a quorum queue without a majority | has a
    // text only for `basic.consume` and `queue.delete` | always has a text, which names the queue and the missing
    // majority
    static AmqpException noMajority(QueueDefinition queue) {
        return ReplyCode.INTERNAL_ERROR.because("timed out waiting for a majority of quorum " + queue.name());
    }

    private void awaitNode(QueueDefinition queue) {
        if (hasWaited(PATIENCE)) {
            throw ReplyCode.NOT_FOUND.because("failed to perform operation on " + queue.name() + " due to timeout");
        }
        after(RETRY_PAUSE, this::retry);
    }

    /** Answers, unless the client wants no answer, and ends the turn. */
    void reply(ServerMethod answer) {
        replyBy(() -> {
            if (!request.method().isNoWait()) {
                channel.write(answer);
            }
        });
    }

    /** Answers with a step that writes, and ends the turn. */
    void replyBy(Runnable step) {
        channel.owner.answer(request, () -> {
            step.run();
            channel.history.end(request, Outcome.OK, "");
        });
        channel.owner.finished(request);
        end();
    }

    /** Ends the turn. The caller must finish the request later. */
    void end() {
        cancelTimer();
        channel.next();
    }
}
