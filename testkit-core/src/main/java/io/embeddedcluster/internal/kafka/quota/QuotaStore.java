package io.embeddedcluster.internal.kafka.quota;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.znode.WatchedMap;
import io.embeddedcluster.internal.kafka.znode.ZnodePaths;
import io.embeddedcluster.internal.kafka.znode.ZnodeStore;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The quotas as one broker knows them.
 *
 * <p>Threading: the broker's event loop.
 */
public final class QuotaStore {

    private final Host host;
    private final WatchedMap<Quota.Key, Quota> quotas;

    /**
     * Begins to watch when the broker connects to the quorum.
     *
     * @param whenLoaded runs each time that all quotas have been read
     */
    public QuotaStore(Host host, ZnodeStore tree, Runnable whenLoaded) {
        this.host = host;
        this.quotas = new WatchedMap<>(host, tree, ZnodePaths.CONFIG_QUOTAS, new Quota.Format(), whenLoaded);
    }

    /** {@return whether the quotas have been read; until then, the broker must not serve clients} */
    public boolean isLoaded() {
        return quotas.isLoaded();
    }

    /** {@return a view of all quotas} */
    public Collection<Quota> all() {
        return quotas.content().values();
    }

    /** Returns the quota of exactly this entity; null if the entity has no quota of this type. */
    @Nullable
    Quota find(QuotaEntity entity, QuotaType type) {
        return quotas.content().get(new Quota.Key(entity, type.key()));
    }

    /**
     * Makes all changes or none.
     *
     * @param callback gets the result once. After a success, this broker obeys the changes
     */
    public void alter(List<QuotaChange> changes, Consumer<ApiError> callback) {
        Map<Quota.Key, Optional<Quota>> wanted = new LinkedHashMap<>();
        changes.forEach(change -> wanted.put(new Quota.Key(change.entity(), change.key()), change.next()));
        quotas.change(() -> wanted, (result, change) -> {
            change.removed().forEach(quota -> host.journal().record("quota-removed", quota.toString()));
            change.added().forEach(quota -> host.journal().record("quota-set", quota.toString()));
            callback.accept(result);
        });
    }
}
