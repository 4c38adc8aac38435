package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.Transaction;
import io.embeddedcluster.redis.internal.command.session.TransactionCommands;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.HeapCost;
import io.embeddedcluster.redis.internal.wire.HeapMeter;
import io.embeddedcluster.redis.internal.wire.Reply;
import io.embeddedcluster.redis.internal.wire.RequestReader;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Decides whether the server runs a request now. The order of the checks is the order of Redis. */
final class Admission {

    private static final Reply QUEUED = new Reply.Status("QUEUED");

    private static final Set<String> FOR_SUBSCRIBERS = Set.of(
            "ping",
            "subscribe",
            "ssubscribe",
            "unsubscribe",
            "sunsubscribe",
            "psubscribe",
            "punsubscribe",
            "quit",
            "reset");

    /** These commands are no writes, but replicas also get them or their effects. */
    private static final Set<String> SENT_TO_REPLICAS =
            Set.of("eval", "evalsha", "fcall", "pfcount", "publish", "spublish");

    private final RedisServer server;
    private final CommandTable commands;
    private final TransactionCommands transactions;
    private final Optional<ClusterGate> cluster;
    private Predicate<List<Bytes>> isReadingScript = request -> false;

    Admission(RedisServer server) {
        this.server = server;
        this.commands = server.commands();
        this.transactions = server.transactions;
        this.cluster = server.gate();
    }

    /** Sets which requests run a script that has promised not to write. */
    void knowReadingScripts(Predicate<List<Bytes>> requests) {
        isReadingScript = requests;
    }

    /** {@return the error, if the server refuses the request} */
    Optional<Reply> refusal(ClientState client, List<Bytes> request) {
        Optional<Transaction> transaction = client.transaction();
        try {
            if (RequestReader.isTooLong(request)) {
                throw HeapMeter.refusal("The request, with those of other clients,");
            }
            CommandTable.Entry command = commands.find(request);
            requirePassword(client, command.spec());
            if (transaction.isPresent() && command.spec().flags().contains("no_multi")) {
                throw new CommandException("ERR Command not allowed inside a transaction");
            }
            server.users.require(client, command, request);
            Optional<String> redirection =
                    cluster.isEmpty() ? Optional.empty() : cluster.get().refusal(client, request);
            if (redirection.isPresent()) {
                refused(client, request);
                return redirection.map(Reply::error);
            }
            requireMemory(client, command.spec(), request);
            requireNoSubscription(client, command.spec());
            server.copies().require(command.spec(), has(CommandSpec::isWrite, client, command.spec()));
            return Optional.empty();
        } catch (CommandException refusal) {
            if (request.get(0).isWord("exec")) {
                return Optional.of(transactions.abort(client, refusal).reply());
            }
            transaction.ifPresent(Transaction::spoil);
            return Optional.of(refusal.reply());
        }
    }

    /** Applies the consequences of a refusal: a refused {@code EXEC} ends its transaction, and any other refused request spoils it. */
    void refused(ClientState client, List<Bytes> request) {
        if (request.get(0).isWord("exec")) {
            transactions.end(client);
        } else {
            client.transaction().ifPresent(Transaction::spoil);
        }
    }

    /** {@return whether the request can send something to replicas, so that it waits while writes are paused} */
    boolean canReachReplicas(ClientState client, List<Bytes> request) {
        return ClusterGate.requests(client, request).stream().anyMatch(each -> {
            CommandSpec command = commands.find(each).spec();
            return command.isWrite() || (SENT_TO_REPLICAS.contains(command.name()) && !isReadingScript.test(each));
        });
    }

    /** {@return the reply, if the request belongs to a transaction and runs at its end} */
    Optional<Reply> queue(ClientState client, List<Bytes> request) {
        if (client.transaction().isEmpty()
                || !TransactionCommands.isQueued(commands.find(request).spec())) {
            return Optional.empty();
        }
        client.transaction().get().add(request);
        return Optional.of(QUEUED);
    }

    /** Any command needs memory while it waits in a transaction. */
    private void requireMemory(ClientState client, CommandSpec command, List<Bytes> request) {
        server.makeRoom();
        client.connection().ifPresent(ClientState.Connection::sendHeldMessages); // about evicted keys
        Transaction transaction = client.transaction().orElse(null);
        if (transaction != null && TransactionCommands.isQueued(command)) {
            server.memory.requireRoom();
            HeapMeter.require("The transaction", transaction.heapBytes() + HeapCost.of(request));
        } else if (has(CommandSpec::needsMemory, client, command)) {
            server.memory.requireRoom();
            if (transaction != null && !transaction.isSpoiled()) {
                server.heap.requireRoomFor(transaction);
            }
        }
    }

    private void requirePassword(ClientState client, CommandSpec command) {
        if (server.users.needLoginOf(client) && !command.flags().contains("no_auth")) {
            throw new CommandException("NOAUTH Authentication required.");
        }
    }

    /** In version 2 of the protocol, a subscriber cannot tell a reply from a message. So it can send only a few commands. */
    private void requireNoSubscription(ClientState client, CommandSpec command) {
        if (client.protocolVersion() == 2
                && server.subscriptions.has(client)
                && !FOR_SUBSCRIBERS.contains(command.name())) {
            throw new CommandException("ERR Can't execute '" + command.name() + "': only (P|S)SUBSCRIBE /"
                    + " (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context");
        }
    }

    /** {@return whether this is true for a command, or for a command of the transaction that it runs} */
    private boolean has(Predicate<CommandSpec> property, ClientState client, CommandSpec command) {
        return property.test(command)
                || (command.name().equals("exec")
                        && client.transaction().stream()
                                .flatMap(open -> open.requests().stream())
                                .anyMatch(request ->
                                        property.test(commands.find(request).spec())));
    }
}
