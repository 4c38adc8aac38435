package io.embeddedcluster.internal.kafka.znode;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * A map that all brokers share, and that each broker can change. A broker that is cut off from the quorum keeps the old content, and cannot
 * change it.
 *
 * <p>Each value is an empty child of one znode, and the child's name has the value's fields. So a broker reads the value from the watch
 * event, and a change costs the same in a small and in a large map. The events come from the {@link MetadataWatcher}'s watch of {@code
 * /config}.
 *
 * <p>Threading: the broker's event loop.
 *
 * @param <K> the keys
 * @param <V> the values, each of which contains its key
 */
public final class WatchedMap<K, V> implements ZnodeStore.Listener {

    /**
     * The total size of the ACLs of a cluster, which is enough for about 9,000 ACLs with short names. The reason is that
     * one ZooKeeper request must be able to delete all ACLs. The SCRAM credentials have the same limit, and so do the
     * quotas. A change that would exceed the limit gets {@code POLICY_VIOLATION}.
     */
    @Limit("Kafka")
    private static final int MAX_BYTES = 1_000_000;

    /** A request needs so many bytes for each child, beside the name of the child. */
    private static final int CHILD_BYTES = 64;

    /** An attempt fails only if another change succeeds at the same time. */
    private static final int ATTEMPTS = 1_000;

    private final Host host;
    private final ZnodeStore tree;
    private final String path;
    private final String childPrefix;
    private final Format<K, V> format;
    private final Runnable whenLoaded;
    private final Map<K, V> content = new LinkedHashMap<>();
    private long contentBytes;
    private boolean isLoaded;

    /**
     * Makes the map of a broker that is not connected to the quorum yet, and whose metadata watcher exists already.
     *
     * @param path a child of {@code /config}
     * @param whenLoaded runs each time that the broker has connected and read the whole content
     */
    public WatchedMap(Host host, ZnodeStore tree, String path, Format<K, V> format, Runnable whenLoaded) {
        this.host = host;
        this.tree = tree;
        this.path = path;
        this.childPrefix = path + "/";
        this.format = format;
        this.whenLoaded = whenLoaded;
        tree.listen(this);
    }

    /** {@return a view of the content that this broker knows} */
    public Map<K, V> content() {
        return Collections.unmodifiableMap(content);
    }

    /** {@return whether the content has been read; before this, the broker must not serve clients} */
    public boolean isLoaded() {
        return isLoaded;
    }

    @Override
    public void connected(boolean isNewSession) {
        tree.children(path, read -> {
            if (read.isOk() || read.outcome() == ZnodeOutcome.NO_NODE) {
                content.clear();
                contentBytes = 0;
                if (read.isOk()) {
                    read.value().forEach(name -> take(name, false));
                }
                isLoaded = true;
                whenLoaded.run();
            }
        });
    }

    @Override
    public void changed(String changedPath, boolean isDeleted) {
        if (changedPath.startsWith(childPrefix)) {
            take(changedPath.substring(childPrefix.length()), isDeleted);
        }
    }

    private void take(String name, boolean isDeleted) {
        V value;
        try {
            value = format.read(Arrays.stream(name.split(",", -1))
                    .map(field -> URLDecoder.decode(field, StandardCharsets.UTF_8))
                    .toList());
        } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
            host.journal().record("znode-malformed", "path=" + path + " has a child that no broker has written");
            return;
        }
        K key = format.key(value);
        V known = content.get(key);
        // A replaced value is deleted after its successor is created, so the key never lacks a value.
        if (known != null && (!isDeleted || name(known).equals(name))) {
            content.remove(key);
            contentBytes -= bytes(known);
        }
        if (!isDeleted) {
            content.put(key, value);
            contentBytes += bytes(value);
        }
    }

    /**
     * Changes the newest content. If another broker changes it at the same time, the change starts again.
     *
     * @param wanted returns the next value of some keys, or nothing for a key that must go. It finds the newest version in {@link
     *     #content}, and may be called several times
     * @param callback gets the result once, and what has changed. After a success, {@link #content} has the change
     */
    public void change(Supplier<Map<K, Optional<V>>> wanted, BiConsumer<ApiError, Change<V>> callback) {
        attempt(wanted, ATTEMPTS, callback);
    }

    private void attempt(
            Supplier<Map<K, Optional<V>>> wanted, int attemptsLeft, BiConsumer<ApiError, Change<V>> callback) {
        BiConsumer<ErrorCode, String> refuse = (error, reason) ->
                callback.accept(new ApiError(error, path + " " + reason), new Change<>(List.of(), List.of()));
        if (tree.isConnected()) {
            tree.sync(); // without it, an old version could show that there is nothing to change
        }
        // The events of all changes up to this version of the parent arrive before the answer.
        tree.get(path, parent -> {
            if (!parent.isOk() && parent.outcome() != ZnodeOutcome.NO_NODE) {
                refuse.accept(ErrorCode.REQUEST_TIMED_OUT, "cannot be read now");
                return;
            }
            Change<V> change = changeTo(wanted.get());
            if (change.added().isEmpty() && change.removed().isEmpty()) {
                callback.accept(ApiError.NONE, change);
            } else if (!fits(change)) {
                refuse.accept(
                        ErrorCode.POLICY_VIOLATION,
                        "cannot take " + change.added().size() + " more entries (expected: at most " + MAX_BYTES
                                + " bytes)");
            } else {
                tree.write(writes(parent, change), written -> {
                    boolean isOvertaken = written.outcome() == ZnodeOutcome.BAD_VERSION
                            || written.outcome() == ZnodeOutcome.NODE_EXISTS;
                    if (written.isOk()) {
                        callback.accept(ApiError.NONE, change);
                    } else if (isOvertaken && attemptsLeft > 1) {
                        attempt(wanted, attemptsLeft - 1, callback);
                    } else {
                        refuse.accept(ErrorCode.REQUEST_TIMED_OUT, "cannot be written now: " + written.outcome());
                    }
                });
            }
        });
    }

    private Change<V> changeTo(Map<K, Optional<V>> wanted) {
        Change<V> change = new Change<>(new ArrayList<>(), new ArrayList<>());
        wanted.forEach((key, next) -> {
            Optional<V> known = Optional.ofNullable(content.get(key));
            if (!known.map(this::name).equals(next.map(this::name))) {
                next.ifPresent(change.added()::add);
                known.ifPresent(change.removed()::add);
            }
        });
        return change;
    }

    /** {@return whether both the request and the next content keep the limit} */
    private boolean fits(Change<V> change) {
        long added = change.added().stream().mapToLong(this::bytes).sum();
        long removed = change.removed().stream().mapToLong(this::bytes).sum();
        return added + Math.max(removed, contentBytes - removed) <= MAX_BYTES;
    }

    /** The version of the parent counts the changes, so that only one of two concurrent changes succeeds. */
    private List<ZnodeChange> writes(ZnodeStore.Read<StoredZnode> parent, Change<V> change) {
        List<ZnodeChange> writes = new ArrayList<>();
        writes.add(parent.isOk() ? ZnodeChange.put(path, "", parent.value().version()) : ZnodeChange.create(path, ""));
        change.added().forEach(value -> writes.add(ZnodeChange.create(childPrefix + name(value), "")));
        change.removed()
                .forEach(value -> writes.add(ZnodeChange.delete(childPrefix + name(value), ZnodeChange.ANY_VERSION)));
        return writes;
    }

    private String name(V value) {
        return format.fields(value).stream()
                .map(field -> URLEncoder.encode(field, StandardCharsets.UTF_8))
                .collect(Collectors.joining(","));
    }

    private int bytes(V value) {
        return name(value).length() + CHILD_BYTES;
    }

    /**
     * The values that a change has added and removed. If the change has replaced a value, both lists have a value with this key.
     *
     * @param <V> the values
     */
    public record Change<V>(List<V> added, List<V> removed) {}

    /**
     * Translates between a value and its fields.
     *
     * @param <K> the keys
     * @param <V> the values
     */
    public interface Format<K, V> {

        /** Returns the key of a value. */
        K key(V value);

        /** Returns the fields of a value. */
        List<String> fields(V value);

        /**
         * Makes a value of its fields.
         *
         * @throws IllegalArgumentException if a field is not allowed
         * @throws IndexOutOfBoundsException if a field is missing
         */
        V read(List<String> fields);
    }
}
