package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.CommandTable.Entry;
import io.embeddedcluster.redis.internal.command.Transaction;
import io.embeddedcluster.redis.internal.node.Waiters.Waiter;
import io.embeddedcluster.redis.internal.slots.Redirection;
import io.embeddedcluster.redis.internal.slots.Redirection.Access;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Passes only those requests to a server of a cluster that belong to it. */
final class ClusterGate {

    private final CommandTable commands;
    private final Redirection redirection;

    ClusterGate(CommandTable commands, Redirection redirection) {
        this.commands = commands;
        this.redirection = redirection;
    }

    /** {@return the error for the client, if another node must serve the request} */
    Optional<String> refusal(ClientState client, List<Bytes> request) {
        List<Bytes> keys = new ArrayList<>();
        boolean isWrite = false;
        boolean isChannels = false;
        boolean isAsking = client.isAsking();
        for (List<Bytes> each : requests(client, request)) {
            Entry command = commands.find(each);
            keys.addAll(command.keys().apply(each));
            isWrite |= command.spec().isWrite();
            isChannels |= command.spec().flags().contains("pubsub");
            isAsking |= command.spec().flags().contains("asking");
        }
        Access access = new Access(keys, isChannels, isWrite, isAsking, client.isReadOnly());
        client.setAsking(client.isAsking() && keepsAsking(client, request.get(0)));
        return request.get(0).isWord("migrate") ? redirection.refusalOfMigration(access) : redirection.refusal(access);
    }

    /** {@return the error for a client that waits for keys, if another node serves them now} */
    Optional<String> refusalOfWaiting(Waiter waiter) {
        ClientState client = waiter.call().client();
        boolean isWrite = commands.find(waiter.call().argumentsFrom(0)).spec().isWrite();
        return redirection.refusalOfWaiting(
                new Access(waiter.need().keys(), false, isWrite, false, client.isReadOnly()));
    }

    /** A stream that has moved is not missing. Redis runs a woken command again, so its client gets a redirection. */
    Optional<Reply> refusalOfWoken(Call call) {
        return refusal(call.client(), call.argumentsFrom(0)).map(Reply::error);
    }

    /** {@code ASKING} holds for one command, or for one transaction. */
    private static boolean keepsAsking(ClientState client, Bytes name) {
        return name.isWord("multi")
                || (client.transaction().isPresent() && !name.isWord("exec") && !name.isWord("discard"));
    }

    /** {@return the request itself, or those of the transaction that it runs} */
    static List<List<Bytes>> requests(ClientState client, List<Bytes> request) {
        return request.get(0).isWord("exec")
                ? client.transaction().map(Transaction::requests).orElse(List.of())
                : List.of(request);
    }
}
