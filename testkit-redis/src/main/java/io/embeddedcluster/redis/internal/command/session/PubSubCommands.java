package io.embeddedcluster.redis.internal.command.session;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.Subscriptions;
import io.embeddedcluster.redis.internal.command.Subscriptions.Kind;
import io.embeddedcluster.redis.internal.data.Glob;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The commands for messages between clients. */
public final class PubSubCommands {

    private static final String[] SUBSCRIBER = {"pubsub", "noscript", "loading", "stale"};
    private static final String[] PUBLISHER = {"pubsub", "loading", "stale", "fast"};
    private static final String[] READER = {"pubsub", "loading", "stale"};

    private final Subscriptions subscriptions;
    private final Optional<Cluster> cluster;

    /** The other nodes of a cluster. */
    @FunctionalInterface
    public interface Cluster {

        /** Passes a message on. The nodes with the slot of a sharded channel get it, or all nodes. */
        void publish(Bytes channel, Bytes message, boolean isSharded);
    }

    /**
     * Makes the commands.
     *
     * @param subscriptions of all clients of the server
     * @param cluster empty if the server does not belong to a cluster
     */
    public PubSubCommands(Subscriptions subscriptions, Optional<Cluster> cluster) {
        this.subscriptions = subscriptions;
        this.cluster = cluster;
    }

    /** Adds the commands. */
    public void addTo(CommandTable table) {
        for (Kind kind : Kind.values()) {
            CommandSpec subscribe = CommandSpec.keyless(kind.prefix + "subscribe", -2, SUBSCRIBER);
            CommandSpec unsubscribe = CommandSpec.keyless(kind.prefix + "unsubscribe", -1, SUBSCRIBER);
            boolean isSharded = kind == Kind.SHARDED;
            table.add(isSharded ? subscribe.withKeys(1, -1, 1) : subscribe, call -> subscribe(kind, call));
            table.add(isSharded ? unsubscribe.withKeys(1, -1, 1) : unsubscribe, call -> unsubscribe(kind, call));
        }
        table.add(CommandSpec.keyless("publish", 3, PUBLISHER), this::publish);
        table.add(CommandSpec.keyless("spublish", 3, PUBLISHER).withKeys(1, 1, 1), this::publishSharded);
        table.add(CommandSpec.keyless("pubsub|channels", -2, READER), call -> channels(Kind.CHANNEL, call));
        table.add(
                CommandSpec.keyless("pubsub|numpat", 2, READER),
                call -> Reply.of(subscriptions.all(Kind.PATTERN).size()));
        table.add(CommandSpec.keyless("pubsub|numsub", -2, READER), call -> counts(Kind.CHANNEL, call));
        table.add(CommandSpec.keyless("pubsub|shardchannels", -2, READER), call -> channels(Kind.SHARDED, call));
        table.add(CommandSpec.keyless("pubsub|shardnumsub", -2, READER), call -> counts(Kind.SHARDED, call));
    }

    private Reply subscribe(Kind kind, Call call) {
        if (kind == Kind.SHARDED && call.client().transaction().isPresent()) {
            throw new CommandException("ERR SSUBSCRIBE isn't allowed for a DENY BLOCKING client");
        }
        subscriptions.requireRoom(kind, call.client(), call.argumentsFrom(1));
        List<Reply> replies = new ArrayList<>();
        for (Bytes channel : call.argumentsFrom(1)) {
            subscriptions.add(kind, call.client(), channel);
            replies.add(confirmation(kind, "subscribe", Reply.of(channel), call.client()));
        }
        return new Reply.Sequence(replies);
    }

    private Reply unsubscribe(Kind kind, Call call) {
        List<Bytes> channels = call.count() > 1 ? call.argumentsFrom(1) : subscriptions.ofClient(kind, call.client());
        List<Reply> replies = new ArrayList<>();
        for (Bytes channel : channels) {
            subscriptions.remove(kind, call.client(), channel);
            replies.add(confirmation(kind, "unsubscribe", Reply.of(channel), call.client()));
        }
        if (channels.isEmpty()) {
            replies.add(confirmation(kind, "unsubscribe", Reply.NULL, call.client()));
        }
        return new Reply.Sequence(replies);
    }

    private Reply confirmation(Kind kind, String action, Reply channel, ClientState client) {
        int count = kind == Kind.SHARDED
                ? subscriptions.count(kind, client)
                : subscriptions.count(Kind.CHANNEL, client) + subscriptions.count(Kind.PATTERN, client);
        return Reply.push(Reply.of(kind.prefix + action), channel, Reply.of(count));
    }

    private Reply publish(Call call) {
        spread(call, false);
        return Reply.of(subscriptions.publish(call.argument(1), call.argument(2)));
    }

    private Reply publishSharded(Call call) {
        spread(call, true);
        return Reply.of(subscriptions.publishSharded(call.argument(1), call.argument(2)));
    }

    /** Passes a message to the other nodes of the cluster, or to the replicas of a server without a cluster. */
    private void spread(Call call, boolean isSharded) {
        if (cluster.isPresent()) {
            cluster.get().publish(call.argument(1), call.argument(2), isSharded);
        } else {
            call.replaceEffects(List.of(call.argumentsFrom(0)));
        }
    }

    private Reply channels(Kind kind, Call call) {
        if (call.count() > 3) {
            throw call.wrongForm();
        }
        Glob pattern = new Glob(call.count() > 2 ? call.argument(2) : Bytes.of("*"));
        return Reply.of(subscriptions.all(kind).stream()
                .filter(channel -> call.count() == 2 || pattern.matches(channel))
                .map(Reply::of)
                .toList());
    }

    private Reply counts(Kind kind, Call call) {
        List<Reply> counts = new ArrayList<>();
        for (Bytes channel : call.argumentsFrom(2)) {
            counts.add(Reply.of(channel));
            counts.add(Reply.of(subscriptions.countClients(kind, channel)));
        }
        return Reply.of(counts);
    }
}
