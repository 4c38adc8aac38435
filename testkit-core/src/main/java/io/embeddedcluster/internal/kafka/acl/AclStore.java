package io.embeddedcluster.internal.kafka.acl;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.znode.WatchedMap;
import io.embeddedcluster.internal.kafka.znode.ZnodePaths;
import io.embeddedcluster.internal.kafka.znode.ZnodeStore;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The ACLs of the cluster as one broker knows them.
 *
 * <p>Threading: the broker's event loop.
 */
public final class AclStore {

    private final Host host;
    private final ZnodeStore tree;
    private final WatchedMap<Acl, Acl> acls;

    /**
     * Begins to watch when the broker connects to the quorum.
     *
     * @param whenLoaded runs each time that all ACLs have been read
     */
    public AclStore(Host host, ZnodeStore tree, Runnable whenLoaded) {
        this.host = host;
        this.tree = tree;
        this.acls = new WatchedMap<>(host, tree, ZnodePaths.CONFIG_ACLS, new AclFormat(), whenLoaded);
    }

    /** {@return a view of all ACLs} */
    public Set<Acl> all() {
        return acls.content().keySet();
    }

    /** {@return whether the ACLs have been read; before this, the broker must not serve clients} */
    public boolean isLoaded() {
        return acls.isLoaded();
    }

    /** {@return whether the broker is connected to the quorum, so that it learns of changes} */
    public boolean isConnected() {
        return tree.isConnected();
    }

    /**
     * Adds ACLs, unless they exist.
     *
     * @param callback gets the result once. After a success, this broker obeys the ACLs
     */
    public void add(List<Acl> added, Consumer<ApiError> callback) {
        Map<Acl, Optional<Acl>> wanted = new LinkedHashMap<>();
        added.forEach(acl -> wanted.put(acl, Optional.of(acl)));
        acls.change(() -> wanted, (result, change) -> {
            record("acl-created", change.added());
            callback.accept(result);
        });
    }

    /**
     * Removes ACLs.
     *
     * @param callback gets the result once, with the removed ACLs. After a success, this broker no longer obeys them
     */
    public void remove(Predicate<Acl> isRemoved, BiConsumer<ApiError, List<Acl>> callback) {
        acls.change(() -> without(isRemoved), (result, change) -> {
            record("acl-deleted", change.removed());
            callback.accept(result, change.removed());
        });
    }

    private Map<Acl, Optional<Acl>> without(Predicate<Acl> isRemoved) {
        Map<Acl, Optional<Acl>> wanted = new LinkedHashMap<>();
        all().stream().filter(isRemoved).forEach(acl -> wanted.put(acl, Optional.empty()));
        return wanted;
    }

    private void record(String kind, List<Acl> changed) {
        changed.forEach(acl -> host.journal().record(kind, "principal=" + acl.principal() + " acl=" + AclText.of(acl)));
    }

    private static final class AclFormat implements WatchedMap.Format<Acl, Acl> {

        @Override
        public Acl key(Acl acl) {
            return acl;
        }

        @Override
        public List<String> fields(Acl acl) {
            return List.of(
                    acl.pattern().kind().name(),
                    acl.pattern().name(),
                    Boolean.toString(acl.pattern().isPrefix()),
                    acl.principal(),
                    acl.host(),
                    acl.operation().name(),
                    Boolean.toString(acl.isAllowed()));
        }

        @Override
        public Acl read(List<String> fields) {
            return new Acl(
                    new ResourcePattern(
                            ResourceKind.valueOf(fields.get(0)), fields.get(1), Boolean.parseBoolean(fields.get(2))),
                    fields.get(3),
                    fields.get(4),
                    Operation.valueOf(fields.get(5)),
                    Boolean.parseBoolean(fields.get(6)));
        }
    }
}
