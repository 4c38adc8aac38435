package io.embeddedcluster.redis.internal.command;

import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Tells clients which keys have changed, so that a client can keep values in a cache of its own.
 *
 * @spec https://redis.io/docs/latest/develop/reference/client-side-caching/ Client-side caching reference
 */
public final class Tracking {

    private static final Reply CHANNEL = Reply.of("__redis__:invalidate");

    private final Clients clients;
    private final Subscriptions subscriptions;
    private final Executor afterRequests;
    private final KeptNames keptPrefixes;
    private final KeptNames keptKeys;
    private final Map<ClientState, TrackingMode> modes = new LinkedHashMap<>();
    /** The clients whose next command or transaction is an exception from their mode. */
    private final Set<ClientState> withException = new LinkedHashSet<>();
    /** The clients whose messages cannot arrive, because the client that should get them has left. */
    private final Set<ClientState> withoutTarget = new LinkedHashSet<>();
    /** The clients that can have each key in their caches. */
    private final Map<Bytes, Set<ClientState>> readers = new LinkedHashMap<>();
    /** The keys that the present command has changed. */
    private final Set<Bytes> changed = new LinkedHashSet<>();
    /** The keys for the next broadcast, and the client that has changed each of them first. */
    private final Map<Bytes, Optional<ClientState>> toBroadcast = new TreeMap<>();

    /** @param afterRequests runs an action after the requests that have arrived */
    public Tracking(
            Clients clients,
            Subscriptions subscriptions,
            Executor afterRequests,
            KeptNames keptPrefixes,
            KeptNames keptKeys) {
        this.clients = clients;
        this.subscriptions = subscriptions;
        this.afterRequests = afterRequests;
        this.keptPrefixes = keptPrefixes;
        this.keptKeys = keptKeys;
    }

    public Optional<TrackingMode> mode(ClientState client) {
        return Optional.ofNullable(modes.get(client));
    }

    /** Sets the mode of a client. It must have all prefixes of the client's present mode. */
    public void begin(ClientState client, TrackingMode mode) {
        Set<Bytes> present =
                new LinkedHashSet<>(mode(client).map(TrackingMode::prefixes).orElse(List.of()));
        List<Bytes> added = mode.prefixes().stream()
                .filter(prefix -> !present.contains(prefix))
                .toList();
        keptPrefixes.requireRoom(added);
        added.forEach(keptPrefixes::add);
        modes.put(client, mode);
        withoutTarget.remove(client);
    }

    /** The client wants no more messages. */
    public void end(ClientState client) {
        TrackingMode mode = modes.remove(client);
        if (mode != null) {
            mode.prefixes().forEach(keptPrefixes::remove);
            withException.remove(client);
            withoutTarget.remove(client);
            readers.forEach((key, ofKey) -> {
                if (ofKey.remove(client)) {
                    keptKeys.remove(key);
                }
            });
            readers.values().removeIf(Set::isEmpty);
        }
    }

    public boolean hasException(ClientState client) {
        return withException.contains(client);
    }

    public boolean isWithoutTarget(ClientState client) {
        return withoutTarget.contains(client);
    }

    public void addException(ClientState client) {
        withException.add(client);
    }

    /** The server has handled a request. An exception ends with the next command or transaction. */
    public void handled(ClientState client, Bytes command) {
        if (client.transaction().isEmpty() && !command.isWord("client")) {
            withException.remove(client);
        }
    }

    /** The present command has changed a key. */
    public void changed(Bytes key) {
        if (!modes.isEmpty()) {
            changed.add(key);
        }
    }

    /** The server has deleted a key or some of its fields by itself. */
    public void removed(Bytes key) {
        if (!modes.isEmpty()) {
            tell(key, null);
        }
    }

    /** A command has ended. A transaction calls this for each of its commands. */
    public void ended(CommandTable.Entry command, Call call) {
        if (modes.isEmpty()) {
            return;
        }
        // A script runs its commands with a state of its own.
        ClientState source = clients.find(call.client().id()).orElse(call.client());
        List<Bytes> keys = List.copyOf(changed);
        changed.clear();
        switch (command.spec().name()) {
            case "flushall", "flushdb" -> {
                List.copyOf(readers.keySet()).forEach(this::takeReaders);
                modes.forEach((client, mode) -> send(client, mode, Reply.NULL));
            }
            case "swapdb" -> {
                // observed: 7.2 sends no message.
            }
            default -> {
                // A client that has waited gets its reply first.
                Executor when = call.waiting().isPresent() ? afterRequests : Runnable::run;
                when.execute(() -> keys.forEach(key -> tell(key, source)));
            }
        }
        // A script that only reads counts with the keys of its own commands.
        if (command.spec().flags().contains("readonly")
                && !command.spec().flags().contains("noscript")
                && isCaching(source)) {
            List<Bytes> read = command.keys().apply(call.argumentsFrom(0));
            if (call.waiting().isEmpty()) { // a client that waits or has waited can get no error here
                keptKeys.requireRoom(read);
            }
            for (Bytes key : read) {
                if (readers.computeIfAbsent(key, added -> new LinkedHashSet<>()).add(source)) {
                    keptKeys.add(key);
                }
            }
        }
    }

    /** Forgets the oldest keys beyond a limit or beyond their room in the heap, and sends their readers an invalidation. 0 is no limit. */
    public void limit(long mostKeys) {
        while (!readers.isEmpty() && ((mostKeys > 0 && readers.size() > mostKeys) || keptKeys.isHalfFull())) {
            tellReaders(readers.keySet().iterator().next(), null);
        }
    }

    /** {@return the fields for {@code INFO}} */
    public Map<String, ?> fields() {
        return Information.fields(
                "tracking_total_keys",
                readers.size(),
                "tracking_total_items",
                readers.values().stream().mapToLong(Set::size).sum(),
                "tracking_total_prefixes",
                modes.values().stream()
                        .flatMap(mode -> mode.prefixes().stream())
                        .distinct()
                        .count());
    }

    private boolean isCaching(ClientState client) {
        TrackingMode mode = modes.get(client);
        return mode != null
                && !mode.isBroadcast()
                && !(mode.isOptIn() && !hasException(client))
                && !(mode.isOptOut() && hasException(client));
    }

    private void tellReaders(Bytes key, @Nullable ClientState source) {
        takeReaders(key)
                .forEach(client -> mode(client)
                        .filter(mode -> !(mode.ignoresOwn() && client.equals(source)))
                        .ifPresent(mode -> send(client, mode, Reply.array(Reply.of(key)))));
    }

    private Set<ClientState> takeReaders(Bytes key) {
        Set<ClientState> ofKey = Objects.requireNonNullElse(readers.remove(key), Set.of());
        ofKey.forEach(_ -> keptKeys.remove(key));
        return ofKey;
    }

    private void tell(Bytes key, @Nullable ClientState source) {
        tellReaders(key, source);
        if (modes.values().stream().anyMatch(TrackingMode::isBroadcast)) {
            if (toBroadcast.isEmpty()) {
                afterRequests.execute(this::broadcast);
            }
            toBroadcast.putIfAbsent(key, Optional.ofNullable(source));
        }
    }

    /** Sends one message for each prefix of each client. */
    private void broadcast() {
        Map<Bytes, Optional<ClientState>> keys = new TreeMap<>(toBroadcast);
        toBroadcast.clear();
        modes.forEach((client, mode) -> {
            for (Bytes prefix : mode.prefixes()) {
                List<Reply> shown = new ArrayList<>();
                keys.forEach((key, source) -> {
                    boolean isOwn = source.filter(client::equals).isPresent();
                    if (TrackingMode.startsWith(key, prefix) && !(mode.ignoresOwn() && isOwn)) {
                        shown.add(Reply.of(key));
                    }
                });
                if (!shown.isEmpty()) {
                    send(client, mode, Reply.of(shown));
                }
            }
        });
    }

    private void send(ClientState client, TrackingMode mode, Reply keys) {
        boolean isRedirected = mode.target() != 0;
        Optional<ClientState> receiver = isRedirected ? clients.find(mode.target()) : Optional.of(client);
        if (receiver.isEmpty()) {
            withoutTarget.add(client);
            if (client.protocolVersion() == 3) {
                send(client, Reply.push(Reply.of("tracking-redir-broken"), Reply.of(mode.target())));
            }
        } else if (receiver.get().protocolVersion() == 3) {
            send(receiver.get(), Reply.push(Reply.of("invalidate"), keys));
        } else if (isRedirected && subscriptions.has(receiver.get())) {
            send(receiver.get(), Reply.push(Reply.of("message"), CHANNEL, keys));
        }
    }

    private static void send(ClientState receiver, Reply message) {
        receiver.connection().ifPresent(connection -> connection.send(message));
    }
}
