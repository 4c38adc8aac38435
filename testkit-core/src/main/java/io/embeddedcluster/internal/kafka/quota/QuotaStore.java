package io.embeddedcluster.internal.kafka.quota;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.znode.WatchedZnode;
import io.embeddedcluster.internal.kafka.znode.ZnodeOutcome;
import io.embeddedcluster.internal.kafka.znode.ZnodePaths;
import io.embeddedcluster.internal.kafka.znode.ZnodeStore;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The quotas as one broker knows them. All quotas are in one znode.
 *
 * <p>Most clusters never have a quota. So the store only asks whether the znode exists, and begins to watch it when it does. Until then,
 * it relies on the broker's watch of {@code /config}.
 *
 * <p>Threading: the broker's event loop.
 */
public final class QuotaStore implements ZnodeStore.Listener {

    private static final String PATH = ZnodePaths.CONFIG_QUOTAS;

    private final Host host;
    private final ZnodeStore tree;
    private final Runnable whenRead;
    private @Nullable WatchedZnode<Quota> znode;
    private boolean wasAbsent;

    /**
     * Makes the store of a broker that is not connected to the quorum yet, and whose metadata watcher exists already.
     *
     * @param whenRead runs each time that the quotas have been read
     */
    public QuotaStore(Host host, ZnodeStore tree, Runnable whenRead) {
        this.host = host;
        this.tree = tree;
        this.whenRead = whenRead;
        tree.listen(this);
    }

    @Override
    public void connected(boolean isNewSession) {
        if (znode == null) {
            tree.get(PATH, read -> {
                if (read.isOk()) {
                    znode();
                } else if (read.outcome() == ZnodeOutcome.NO_NODE) {
                    wasAbsent = true;
                    whenRead.run();
                }
            });
        }
    }

    @Override
    public void changed(String path, boolean isDeleted) {
        if (znode == null && path.equals(PATH)) {
            host.execute(this::znode); // later, because this adds a listener while the listeners are being called
        }
    }

    private WatchedZnode<Quota> znode() {
        if (znode == null) {
            znode = new WatchedZnode<>(host, tree, PATH, new Quota.Format(), whenRead);
        }
        return znode;
    }

    /** {@return whether the quotas have been read; until then, the broker must not serve clients} */
    public boolean isLoaded() {
        return znode == null ? wasAbsent : znode.isLoaded();
    }

    /** {@return all quotas; the same list until they are read again} */
    public List<Quota> all() {
        return znode == null ? List.of() : znode.content();
    }

    /**
     * Makes all changes or none.
     *
     * @param callback gets the result once. After a success, this broker obeys the changes
     */
    public void alter(List<QuotaChange> changes, Consumer<ApiError> callback) {
        znode().change(before -> applied(changes, before), (result, before) -> {
            if (result.error() == ErrorCode.NONE) {
                journal(before, applied(changes, before));
            }
            callback.accept(result);
        });
    }

    private static List<Quota> applied(List<QuotaChange> changes, List<Quota> before) {
        List<Quota> next = new ArrayList<>(before);
        changes.forEach(change -> change.applyTo(next));
        return next;
    }

    private void journal(List<Quota> before, List<Quota> after) {
        int same = 0;
        while (same < Math.min(before.size(), after.size()) && before.get(same).equals(after.get(same))) {
            same++;
        }
        Set<Quota> was = new LinkedHashSet<>(before.subList(same, before.size()));
        Set<Quota> now = new LinkedHashSet<>(after.subList(same, after.size()));
        was.stream()
                .filter(quota -> !now.contains(quota))
                .forEach(quota -> host.journal().record("quota-removed", quota.toString()));
        now.stream()
                .filter(quota -> !was.contains(quota))
                .forEach(quota -> host.journal().record("quota-set", quota.toString()));
    }
}
