package io.embeddedcluster.rabbitmq.internal.channel;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.host.HeapShare;
import io.embeddedcluster.rabbitmq.internal.cluster.DeprecatedFeature;
import io.embeddedcluster.rabbitmq.internal.cluster.Ids;
import io.embeddedcluster.rabbitmq.internal.cluster.NodeParts;
import io.embeddedcluster.rabbitmq.internal.link.QueueLink;
import io.embeddedcluster.rabbitmq.internal.queue.Notice;
import io.embeddedcluster.rabbitmq.internal.queue.QueueCommand;
import io.embeddedcluster.rabbitmq.internal.topology.Change;
import io.embeddedcluster.rabbitmq.internal.topology.Equivalence;
import io.embeddedcluster.rabbitmq.internal.topology.Permission;
import io.embeddedcluster.rabbitmq.internal.topology.QueueArguments;
import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import io.embeddedcluster.rabbitmq.internal.topology.QueueKind;
import io.embeddedcluster.rabbitmq.internal.topology.Resource;
import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import io.embeddedcluster.rabbitmq.internal.wire.ReplyCode;
import io.embeddedcluster.rabbitmq.internal.wire.ServerMethod;
import io.embeddedcluster.rabbitmq.internal.wire.Table;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Declares, purges and deletes queues.
 *
 * @spec https://www.rabbitmq.com/docs/queues Queues
 */
final class QueueMethods {

    /** A declaration of a quorum queue without a leader gets no numbers after this time. */
    private static final Duration LEADER_PATIENCE = Duration.ofMillis(500);

    /** RabbitMQ deletes a quorum queue by force if its members have not agreed after this time. */
    private static final Duration DELETE_PATIENCE = Duration.ofSeconds(5);

    /**
     * The number of queues in one cluster. A small heap lowers the limit: each queue counts as 6 KB on each node, and all queues may
     * fill five eighths of the heap. At the limit, a node refuses to declare a further queue.
     */
    @Limit("RabbitMQ")
    private static final int MOST_QUEUES = 1_000_000;

    /** The heap of an empty member of a quorum queue. A classic queue needs less. */
    private static final int BYTES_OF_A_QUEUE = 6_000;

    private final Channel channel;
    private final NodeParts node;
    private final Guard guard;
    private String lastDeclared = "";

    QueueMethods(Channel channel) {
        this.channel = channel;
        this.node = channel.broker.node();
        this.guard = channel.guard;
    }

    /** {@return the queue that a method names} An empty name stands for the last queue that the channel has declared. */
    Resource named(String name) {
        if (name.isEmpty() && lastDeclared.isEmpty()) {
            throw ReplyCode.NOT_FOUND.because("no previously declared queue");
        }
        return guard.queue(name.isEmpty() ? lastDeclared : name);
    }

    void declare(Turn turn, ClientMethod.DeclareQueue method) {
        Resource given = guard.queue(Guard.strip(method.queue()));
        if (method.queue().startsWith(DirectReplies.QUEUE)) {
            channel.broker
                    .replies()
                    .ask(
                            given.name(),
                            exists -> turn.resume(() -> {
                                if (!exists) {
                                    throw given.notFound();
                                }
                                reply(turn, given, 0, 1);
                            }));
        } else if (method.isPassive()) {
            guard.requireVisible(given);
            count(turn, guard.usable(given));
        } else {
            declare(turn, method, given, withType(method));
        }
    }

    private void requireRoom(Resource name) {
        long mostQueues = Math.min(
                MOST_QUEUES,
                HeapShare.ofAllNodes() / BYTES_OF_A_QUEUE / node.setup().nodeCount());
        if (node.topology().queueCount() >= mostQueues) {
            throw ReplyCode.PRECONDITION_FAILED.because("more than " + mostQueues
                    + " queues would fill the heap of the test (expected: fewer queues or nodes, or a larger -Xmx): cannot declare "
                    + name);
        }
    }

    /** The default type counts only for a queue that can have this type. */
    private Table withType(ClientMethod.DeclareQueue method) {
        if (method.arguments()
                .get(QueueArguments.TYPE)
                .filter(type -> !type.shown().equals("undefined"))
                .isPresent()) {
            return method.arguments();
        }
        String type = guard.host()
                .metadata()
                .text("default_queue_type")
                .filter(word -> !word.equals("undefined"))
                .orElse(node.config().defaultQueueType());
        return method.arguments()
                .with(
                        QueueArguments.TYPE,
                        method.isDurable() && !method.isExclusive() && !method.isAutoDelete()
                                ? type
                                : QueueKind.CLASSIC.word());
    }

    private void declare(Turn turn, ClientMethod.DeclareQueue method, Resource given, Table arguments) {
        Guard.requireFreeName(given);
        if (given.name().isEmpty()
                && arguments.text(QueueArguments.TYPE).flatMap(QueueKind::of).equals(Optional.of(QueueKind.QUORUM))) {
            throw ReplyCode.PRECONDITION_FAILED.because(
                    "Cannot declare a server-named queue for type " + QueueKind.QUORUM.module());
        }
        Resource name = given.name().isEmpty() ? guard.queue(turn.generatedName("amq.gen-")) : given;
        guard.require(Permission.Access.CONFIGURE, name);
        long ownerId = method.isExclusive() ? guard.login().connectionId() : 0;
        boolean isDurable = method.isDurable() && !method.isExclusive();
        QueueDefinition existing = guard.host().queue(name.name()).orElse(null);
        if (existing != null) {
            if (existing.ownerId() != ownerId) {
                throw Guard.locked(name);
            }
            Equivalence equivalence = new Equivalence(name);
            equivalence.require("durable", isDurable, existing.isDurable());
            equivalence.require("auto_delete", method.isAutoDelete(), existing.isAutoDelete());
            equivalence.requireArguments(QueueArguments.of(existing.kind()), arguments, existing.arguments());
            count(turn, existing);
            return;
        }
        requireRoom(name);
        guard.requireForwarding(name, arguments, QueueArguments.DEAD_LETTER_EXCHANGE);
        QueueKind kind = QueueArguments.check(name, arguments, node.config().release());
        if (!isDurable && !method.isExclusive()) {
            DeprecatedFeature.TRANSIENT_NONEXCL_QUEUES.requirePermittedBy(node.config());
        }
        if (arguments.get("x-queue-master-locator").isPresent()) {
            DeprecatedFeature.QUEUE_MASTER_LOCATOR.requirePermittedBy(node.config());
        }
        if (kind == QueueKind.QUORUM && (method.isAutoDelete() || !isDurable)) {
            throw ReplyCode.PRECONDITION_FAILED.because("invalid property '"
                    + (method.isAutoDelete() ? "auto-delete" : method.isExclusive() ? "exclusive-owner" : "non-durable")
                    + "' for " + name);
        }
        QueueDefinition local = new QueueDefinition(
                node.ids().next(),
                name,
                kind,
                isDurable,
                method.isAutoDelete(),
                ownerId,
                arguments,
                List.of(node.self()),
                node.config().release(),
                List.of(),
                0);
        List<Integer> members = members(kind, node.topology().effectiveArguments(local), method.isExclusive());
        create(
                turn,
                local.movedTo(
                        members,
                        node.topology()
                                .mirrorPolicy(local)
                                .mirrors(members.get(0), List.of(), node.peers().running())));
    }

    /** The leader comes first. Of the other nodes, the running nodes with the fewest queues come first. */
    private List<Integer> members(QueueKind kind, Table arguments, boolean isExclusive) {
        boolean isLocal = isExclusive
                || arguments
                        .text("x-queue-leader-locator")
                        .or(() -> arguments.text("x-queue-master-locator"))
                        .orElse(node.config().leaderLocator())
                        .equals("client-local");
        long size = kind == QueueKind.CLASSIC
                ? 1
                : arguments
                        .whole("x-quorum-initial-group-size")
                        .orElse(node.config().quorumSize());
        if (isLocal && size == 1) {
            return List.of(node.self());
        }
        Map<Integer, Long> counts = node.topology().queues().stream()
                .collect(Collectors.groupingBy(QueueDefinition::home, TreeMap::new, Collectors.counting()));
        return node.peers().all().stream()
                .sorted(Comparator.<Integer, Boolean>comparing(each -> !isLocal || each != node.self())
                        .thenComparing(each -> !node.peers().isUp(each))
                        .thenComparing(each -> counts.getOrDefault(each, 0L)))
                .limit(size)
                .toList();
    }

    private void create(Turn turn, QueueDefinition queue) {
        if (queue.ownerId() != 0) {
            channel.owner.willOwnQueue();
        }
        turn.change(
                new Change.AddQueue(queue),
                () -> "Could not declare " + (queue.isQuorum() ? "quorum " : "") + queue.name() + " on node '"
                        + Ids.erlangName(node.self()) + "' because the metadata store operation timed out",
                turn::retry);
    }

    private void count(Turn turn, QueueDefinition queue) {
        if (turn.request().method().isNoWait()) {
            reply(turn, queue.name(), 0, 0);
            return;
        }
        turn.call(
                queue,
                QueueCommand.Count::new,
                result -> reply(turn, queue.name(), result.messageCount(), result.consumerCount()));
        if (queue.isQuorum()) {
            answerWithoutLeader(turn, queue, channel.broker.links().to(queue));
        }
    }

    // Reference rabbitmq#behaviour-under-faults: a declaration of an existing quorum queue that has lost its majority |
    // succeeds, and reports no messages and no consumers
    /** A minority answers a declaration of a quorum queue. */
    private void answerWithoutLeader(Turn turn, QueueDefinition queue, QueueLink link) {
        turn.after(LEADER_PATIENCE, () -> {
            if (link.hasLeader()) {
                answerWithoutLeader(turn, queue, link);
            } else {
                reply(turn, queue.name(), 0, 0);
            }
        });
    }

    private void reply(Turn turn, Resource queue, int readyCount, int consumerCount) {
        lastDeclared = queue.name();
        turn.reply(new ServerMethod.DeclareOk(queue.name(), readyCount, consumerCount));
    }

    void purge(Turn turn, ClientMethod.PurgeQueue method) {
        Resource name = named(method.queue());
        guard.require(Permission.Access.READ, name);
        turn.call(
                guard.usable(name),
                QueueCommand.Purge::new,
                result -> turn.reply(new ServerMethod.PurgeOk(result.messageCount())));
    }

    // Reference rabbitmq#times-and-behaviour: a request to delete a quorum queue has failed for lack of a majority |
    // the deletion may still take effect later | the queue is deleted when the majority is back, unless the node that
    // got the request has stopped
    void delete(Turn turn, ClientMethod.DeleteQueue method) {
        Resource name = guard.queue(Guard.strip(named(method.queue()).name()));
        guard.require(Permission.Access.CONFIGURE, name);
        if (!guard.host().has(name)) {
            turn.reply(new ServerMethod.DeleteOk(0));
            return;
        }
        QueueDefinition queue = guard.usable(name);
        if (queue.isQuorum() && (method.ifUnused() || method.ifEmpty())) {
            throw ReplyCode.NOT_IMPLEMENTED.because("cannot delete " + name + ". queue.delete operations with "
                    + (method.ifUnused() ? "if-unused" : "if-empty") + " flag set are not supported by quorum queues");
        }
        if (!queue.isQuorum() && !node.peers().isUp(queue.home())) {
            // RabbitMQ takes a queue without its node as unused, but not as empty.
            if (method.ifEmpty()) {
                throw ReplyCode.PRECONDITION_FAILED.because(name + " not empty");
            }
            deleteByForce(turn, queue);
            return;
        }
        turn.call(queue, id -> new QueueCommand.Delete(id, method.ifUnused(), method.ifEmpty()), result -> {
            if (result.status() != Notice.Status.OK) {
                throw ReplyCode.PRECONDITION_FAILED.because(
                        name + (result.status() == Notice.Status.IN_USE ? " in use" : " not empty"));
            }
            turn.remove(queue, () -> turn.reply(new ServerMethod.DeleteOk(result.messageCount())));
        });
        if (queue.isQuorum()) {
            turn.after(DELETE_PATIENCE, () -> {
                deleteByForce(turn, queue);
                turn.after(Turn.COMMAND_LIMIT.minus(DELETE_PATIENCE), () -> {
                    throw Turn.noMajority(queue);
                });
            });
        }
    }

    // Reference rabbitmq#behaviour-under-faults: a deletion of a quorum queue that has lost its majority | succeeds
    // after 5 s if a majority of all nodes is left. Otherwise it gets the error 541 after 30 s
    /** Needs only a majority of all nodes. The members of the queue delete their files when they come back. */
    private static void deleteByForce(Turn turn, QueueDefinition queue) {
        turn.remove(queue, () -> turn.reply(new ServerMethod.DeleteOk(0)));
    }
}
