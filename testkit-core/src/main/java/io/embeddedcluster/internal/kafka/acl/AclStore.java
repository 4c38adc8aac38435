package io.embeddedcluster.internal.kafka.acl;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.znode.StoredZnode;
import io.embeddedcluster.internal.kafka.znode.ZnodeChange;
import io.embeddedcluster.internal.kafka.znode.ZnodeOutcome;
import io.embeddedcluster.internal.kafka.znode.ZnodePaths;
import io.embeddedcluster.internal.kafka.znode.ZnodeStore;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The ACLs of the cluster as one broker knows them. They are in one znode, which each broker watches. So a broker that is cut off from the
 * quorum keeps its old ACLs, and cannot change them.
 *
 * <p>Threading: the broker's event loop.
 */
public final class AclStore implements ZnodeStore.Listener {

    private static final String PATH = ZnodePaths.CONFIG + "/acls";

    /** ZooKeeper closes the connection of a client that writes more than 1 MB. */
    private static final int MAX_BYTES = 1_000_000;

    /** An attempt fails only if another change succeeds at the same time. */
    private static final int ATTEMPTS = 1_000;

    private final Host host;
    private final ZnodeStore tree;
    private final Runnable whenRead;
    private List<Acl> acls = List.of();
    private boolean isLoaded;

    /**
     * Begins to watch when the broker connects to the quorum.
     *
     * @param whenRead runs each time that the ACLs have been read
     */
    public AclStore(Host host, ZnodeStore tree, Runnable whenRead) {
        this.host = host;
        this.tree = tree;
        this.whenRead = whenRead;
        tree.listen(this);
    }

    /** {@return all ACLs, oldest first} */
    public List<Acl> all() {
        return acls;
    }

    /** {@return whether the ACLs have been read; before this, the broker must not serve clients} */
    public boolean isLoaded() {
        return isLoaded;
    }

    /** {@return whether the broker is connected to the quorum, so that it learns of changes} */
    public boolean isConnected() {
        return tree.isConnected();
    }

    @Override
    public void connected(boolean isNewSession) {
        tree.watch(PATH);
        tree.sync();
        read(unused -> {});
    }

    @Override
    public void changed(String path, boolean isDeleted) {
        if (path.equals(PATH)) {
            read(unused -> {});
        }
    }

    /** Reads the ACLs. The callback gets their znode; nothing if the connection is lost or the znode is malformed. */
    private void read(Consumer<Optional<StoredZnode>> callback) {
        tree.get(PATH, read -> {
            if (!read.isOk() && read.outcome() != ZnodeOutcome.NO_NODE) {
                callback.accept(Optional.empty());
                return;
            }
            Optional<List<Acl>> stored = read.isOk() ? AclJson.read(read.value().text()) : Optional.of(List.of());
            if (stored.isEmpty()) {
                host.journal().record("znode-malformed", "path=" + PATH + " (expected: an array of ACLs)");
                callback.accept(Optional.empty());
                return;
            }
            acls = stored.get();
            isLoaded = true;
            whenRead.run();
            callback.accept(Optional.of(read.isOk() ? read.value() : StoredZnode.ABSENT));
        });
    }

    /**
     * Adds ACLs, unless they exist.
     *
     * @param callback gets the result once. After a success, this broker obeys the ACLs
     */
    public void add(List<Acl> added, Consumer<ApiError> callback) {
        change(added, acl -> false, ATTEMPTS, (error, removed) -> callback.accept(error));
    }

    /**
     * Removes ACLs.
     *
     * @param callback gets the result once, with the removed ACLs. After a success, this broker no longer obeys them
     */
    public void remove(Predicate<Acl> isRemoved, BiConsumer<ApiError, List<Acl>> callback) {
        change(List.of(), isRemoved, ATTEMPTS, callback);
    }

    private void change(
            List<Acl> added, Predicate<Acl> isRemoved, int attemptsLeft, BiConsumer<ApiError, List<Acl>> callback) {
        Consumer<String> giveUp =
                reason -> callback.accept(new ApiError(ErrorCode.REQUEST_TIMED_OUT, PATH + " " + reason), List.of());
        if (tree.isConnected()) {
            tree.sync(); // without it, an old version could show that there is nothing to change
        }
        read(znode -> {
            if (znode.isEmpty()) {
                giveUp.accept("cannot be read now");
                return;
            }
            List<Acl> removed = acls.stream().filter(isRemoved).toList();
            Set<Acl> next = new LinkedHashSet<>(acls);
            removed.forEach(next::remove);
            List<Acl> created = added.stream().filter(next::add).toList();
            String text = AclJson.write(next);
            if (created.isEmpty() && removed.isEmpty()) {
                callback.accept(ApiError.NONE, removed);
            } else if (text.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
                callback.accept(
                        new ApiError(
                                ErrorCode.POLICY_VIOLATION,
                                next.size() + " ACLs are too many (expected: at most " + MAX_BYTES + " bytes in " + PATH
                                        + ")"),
                        List.of());
            } else {
                tree.write(List.of(replacement(znode.get(), text)), written -> {
                    boolean isOvertaken = written.outcome() == ZnodeOutcome.BAD_VERSION
                            || written.outcome() == ZnodeOutcome.NODE_EXISTS;
                    if (written.isOk()) {
                        // ZooKeeper answers in order, so no read has returned a newer version yet.
                        acls = List.copyOf(next);
                        created.forEach(acl -> host.journal().record("acl-created", described(acl)));
                        removed.forEach(acl -> host.journal().record("acl-deleted", described(acl)));
                        callback.accept(ApiError.NONE, removed);
                    } else if (isOvertaken && attemptsLeft > 1) {
                        change(added, isRemoved, attemptsLeft - 1, callback);
                    } else {
                        giveUp.accept("cannot be written now: " + written.outcome());
                    }
                });
            }
        });
    }

    private static ZnodeChange replacement(StoredZnode present, String text) {
        return present.equals(StoredZnode.ABSENT)
                ? ZnodeChange.create(PATH, text)
                : ZnodeChange.put(PATH, text, present.version());
    }

    private static String described(Acl acl) {
        return "principal=" + acl.principal() + " acl=" + AclText.of(acl);
    }
}
