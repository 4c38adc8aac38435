package io.embeddedcluster.internal.kafka.quota;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the quota that applies to a client, and the account that counts its usage on this broker.
 *
 * <p>Threading: the broker's event loop.
 *
 * @spec https://kafka.apache.org/documentation/#design_quotas Kafka's documentation: quotas
 */
public final class QuotaAccounts {

    /** With more accounts, the broker forgets the account that was not used for the longest time. */
    private static final int LIMIT = 10_000;

    private final Host host;
    private final BrokerConfig config;
    private final QuotaStore store;
    private final Map<Quota.Key, QuotaAccount> accounts = new LinkedHashMap<>(16, 0.75f, true);

    /** Begins without usage. */
    public QuotaAccounts(Host host, BrokerConfig config, QuotaStore store) {
        this.host = host;
        this.config = config;
        this.store = store;
    }

    /** {@return whether no client has a quota} */
    public boolean isUnlimited() {
        return store.all().isEmpty();
    }

    /** Returns the meter for one request of a client. */
    public RequestMeter meter(String user, String clientId) {
        return new RequestMeter(this, user, clientId);
    }

    // Reference kafka#security-and-quotas: The requests that a client has sent before it had a quota do not count
    // toward this quota.
    /** Returns the account of a client; null if the client has no quota of this type. */
    @Nullable
    QuotaAccount find(QuotaType type, String user, String clientId) {
        for (QuotaEntity entity : QuotaEntity.matching(user, clientId)) {
            Quota quota = store.find(entity, type);
            if (quota != null) {
                return account(new Quota.Key(entity.sharedWith(user, clientId), type.key()), quota);
            }
        }
        return null;
    }

    private QuotaAccount account(Quota.Key key, Quota quota) {
        QuotaAccount account =
                accounts.computeIfAbsent(key, _ -> new QuotaAccount(host, quota, QuotaWindow.of(quota.type(), config)));
        if (accounts.size() > LIMIT) {
            accounts.remove(accounts.keySet().iterator().next());
        }
        account.obey(quota);
        return account;
    }
}
