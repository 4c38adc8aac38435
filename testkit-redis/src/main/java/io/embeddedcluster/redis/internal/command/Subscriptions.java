package io.embeddedcluster.redis.internal.command;

import io.embeddedcluster.redis.internal.data.Glob;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Which clients receive the messages of which channels. Nobody stores a message: a client that subscribes later has missed it. */
public final class Subscriptions {

    private final Map<Kind, Map<Bytes, Set<ClientState>>> clients = new EnumMap<>(Kind.class);
    private final Map<Kind, Map<ClientState, Set<Bytes>>> channels = new EnumMap<>(Kind.class);
    private final KeptNames names;

    /** Makes a server without subscriptions. */
    public Subscriptions(KeptNames names) {
        this.names = names;
        for (Kind kind : Kind.values()) {
            clients.put(kind, new LinkedHashMap<>());
            channels.put(kind, new LinkedHashMap<>());
        }
    }

    private Map<Bytes, Set<ClientState>> clients(Kind kind) {
        return clients.getOrDefault(kind, Map.of());
    }

    private Map<ClientState, Set<Bytes>> channels(Kind kind) {
        return channels.getOrDefault(kind, Map.of());
    }

    /** Throws a {@link CommandException} if the heap has no room for the subscriptions that the client lacks. A sentinel is never refused. */
    public void requireRoom(Kind kind, ClientState client, List<Bytes> wanted) {
        if (client.connection().filter(ClientState.Connection::isOfSentinel).isEmpty()) {
            Set<Bytes> present = channels(kind).getOrDefault(client, Set.of());
            names.requireRoom(wanted.stream()
                    .filter(channel -> !present.contains(channel))
                    .toList());
        }
    }

    public void add(Kind kind, ClientState client, Bytes channel) {
        clients(kind).computeIfAbsent(channel, added -> new LinkedHashSet<>()).add(client);
        if (channels(kind)
                .computeIfAbsent(client, added -> new LinkedHashSet<>())
                .add(channel)) {
            names.add(channel);
        }
    }

    public void remove(Kind kind, ClientState client, Bytes channel) {
        Set<ClientState> ofChannel = clients(kind).getOrDefault(channel, new LinkedHashSet<>());
        ofChannel.remove(client);
        if (ofChannel.isEmpty()) {
            clients(kind).remove(channel);
        }
        Set<Bytes> ofClient = channels(kind).getOrDefault(client, new LinkedHashSet<>());
        if (ofClient.remove(channel)) {
            names.remove(channel);
        }
        if (ofClient.isEmpty()) {
            channels(kind).remove(client);
        }
    }

    /** Ends all subscriptions of a client, without a message to it. */
    public void removeAll(ClientState client) {
        for (Kind kind : Kind.values()) {
            ofClient(kind, client).forEach(channel -> remove(kind, client, channel));
        }
    }

    /** Ends the subscriptions to these sharded channels, and tells the clients. */
    public void removeSharded(Predicate<Bytes> ended) {
        for (Bytes channel : List.copyOf(all(Kind.SHARDED))) {
            if (ended.test(channel)) {
                for (ClientState client : List.copyOf(clients(Kind.SHARDED).getOrDefault(channel, Set.of()))) {
                    remove(Kind.SHARDED, client, channel);
                    Reply message = Reply.push(
                            Reply.of("sunsubscribe"), Reply.of(channel), Reply.of(count(Kind.SHARDED, client)));
                    client.connection().ifPresent(connection -> connection.send(message));
                }
            }
        }
    }

    /** {@return the channels or patterns of a client, in the order in which it has subscribed} */
    public List<Bytes> ofClient(Kind kind, ClientState client) {
        return List.copyOf(channels(kind).getOrDefault(client, Set.of()));
    }

    public int count(Kind kind, ClientState client) {
        return channels(kind).getOrDefault(client, Set.of()).size();
    }

    /** {@return whether the client has any subscription} */
    public boolean has(ClientState client) {
        return channels(Kind.CHANNEL).containsKey(client)
                || channels(Kind.PATTERN).containsKey(client)
                || channels(Kind.SHARDED).containsKey(client);
    }

    /** {@return the channels or patterns that have subscribers} */
    public Set<Bytes> all(Kind kind) {
        return Collections.unmodifiableSet(clients(kind).keySet());
    }

    public int countClients(Kind kind, Bytes channel) {
        return clients(kind).getOrDefault(channel, Set.of()).size();
    }

    /** Sends a message to all subscribers of a channel, and returns how often it was sent. */
    public int publish(Bytes channel, Bytes message) {
        int receivers = send(Kind.CHANNEL, channel, message);
        for (Map.Entry<Bytes, Set<ClientState>> pattern : clients(Kind.PATTERN).entrySet()) {
            if (new Glob(pattern.getKey()).matches(channel)) {
                receivers += send(
                        pattern.getValue(),
                        Reply.push(
                                Reply.of("pmessage"),
                                Reply.of(pattern.getKey()),
                                Reply.of(channel),
                                Reply.of(message)));
            }
        }
        return receivers;
    }

    /** Sends a message to all subscribers of a sharded channel, and returns how often it was sent. */
    public int publishSharded(Bytes channel, Bytes message) {
        return send(Kind.SHARDED, channel, message);
    }

    private int send(Kind kind, Bytes channel, Bytes message) {
        return send(
                clients(kind).getOrDefault(channel, Set.of()),
                Reply.push(Reply.of(kind.message), Reply.of(channel), Reply.of(message)));
    }

    private static int send(Set<ClientState> receivers, Reply message) {
        receivers.forEach(client -> client.connection().ifPresent(connection -> connection.send(message)));
        return receivers.size();
    }

    /** What a client can subscribe to. */
    public enum Kind {
        CHANNEL("", "message"),
        PATTERN("p", "pmessage"),
        SHARDED("s", "smessage");

        /** Of the commands, as in {@code psubscribe}. */
        public final String prefix;

        final String message;

        Kind(String prefix, String message) {
            this.prefix = prefix;
            this.message = message;
        }
    }
}
