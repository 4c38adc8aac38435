package io.embeddedcluster.internal.kafka.acl;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.znode.WatchedZnode;
import io.embeddedcluster.internal.kafka.znode.ZnodePaths;
import io.embeddedcluster.internal.kafka.znode.ZnodeStore;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The ACLs of the cluster as one broker knows them. They are in one znode.
 *
 * <p>Threading: the broker's event loop.
 */
public final class AclStore {

    private final Host host;
    private final ZnodeStore tree;
    private final WatchedZnode<Acl> znode;

    /**
     * Begins to watch when the broker connects to the quorum.
     *
     * @param whenRead runs each time that the ACLs have been read
     */
    public AclStore(Host host, ZnodeStore tree, Runnable whenRead) {
        this.host = host;
        this.tree = tree;
        this.znode = new WatchedZnode<>(host, tree, ZnodePaths.CONFIG_ACLS, new AclFormat(), whenRead);
    }

    /** {@return all ACLs, oldest first} */
    public List<Acl> all() {
        return znode.content();
    }

    /** {@return whether the ACLs have been read; before this, the broker must not serve clients} */
    public boolean isLoaded() {
        return znode.isLoaded();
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
        znode.change(before -> with(before, added), (result, before) -> {
            if (result.error() == ErrorCode.NONE) {
                record("acl-created", all().subList(before.size(), all().size()));
            }
            callback.accept(result);
        });
    }

    private static List<Acl> with(List<Acl> known, List<Acl> added) {
        List<Acl> all = new ArrayList<>(known);
        all.addAll(missing(known, added));
        return all;
    }

    /** {@return the wanted ACLs that are not known, in their order} */
    public static Set<Acl> missing(List<Acl> known, List<Acl> wanted) {
        Set<Acl> missing = new LinkedHashSet<>(wanted);
        // Names are quicker to compare than whole ACLs.
        Set<String> names =
                wanted.stream().map(acl -> acl.pattern().name()).collect(Collectors.toCollection(LinkedHashSet::new));
        for (Acl acl : known) {
            if (names.contains(acl.pattern().name())) {
                missing.remove(acl);
            }
        }
        return missing;
    }

    /**
     * Removes ACLs.
     *
     * @param callback gets the result once, with the removed ACLs. After a success, this broker no longer obeys them
     */
    public void remove(Predicate<Acl> isRemoved, BiConsumer<ApiError, List<Acl>> callback) {
        znode.change(before -> before.stream().filter(isRemoved.negate()).toList(), (result, before) -> {
            List<Acl> removed = result.error() == ErrorCode.NONE
                    ? before.stream().filter(isRemoved).toList()
                    : List.of();
            record("acl-deleted", removed);
            callback.accept(result, removed);
        });
    }

    private void record(String kind, List<Acl> acls) {
        acls.forEach(acl -> host.journal().record(kind, "principal=" + acl.principal() + " acl=" + AclText.of(acl)));
    }

    private static final class AclFormat implements WatchedZnode.Format<Acl> {

        @Override
        public void write(Acl acl, BiConsumer<String, String> fields) {
            fields.accept("type", acl.pattern().kind().name());
            fields.accept("name", acl.pattern().name());
            fields.accept("prefixed", Boolean.toString(acl.pattern().isPrefix()));
            fields.accept("principal", acl.principal());
            fields.accept("host", acl.host());
            fields.accept("operation", acl.operation().name());
            fields.accept("allow", Boolean.toString(acl.isAllowed()));
        }

        @Override
        public Acl read(UnaryOperator<String> fields) {
            return new Acl(
                    new ResourcePattern(
                            ResourceKind.valueOf(fields.apply("type")),
                            fields.apply("name"),
                            Boolean.parseBoolean(fields.apply("prefixed"))),
                    fields.apply("principal"),
                    fields.apply("host"),
                    Operation.valueOf(fields.apply("operation")),
                    Boolean.parseBoolean(fields.apply("allow")));
        }
    }
}
