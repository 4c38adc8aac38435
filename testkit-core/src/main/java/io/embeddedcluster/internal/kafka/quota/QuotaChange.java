package io.embeddedcluster.internal.kafka.quota;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * Sets or removes one quota.
 *
 * @param entity the clients
 * @param key the name of the quota's type
 * @param next the new quota; empty to remove the quota
 */
public record QuotaChange(QuotaEntity entity, String key, Optional<Quota> next) {

    /**
     * Returns the change that sets a quota.
     *
     * @throws IllegalArgumentException if there is no such type of quota, or if it does not allow this limit
     */
    public static QuotaChange setting(QuotaEntity entity, String key, double limit) {
        QuotaType type = QuotaType.of(key)
                .orElseThrow(() -> new IllegalArgumentException("quota: " + key + " (expected: one of "
                        + Stream.of(QuotaType.values()).map(QuotaType::key).toList() + ")"));
        return new QuotaChange(entity, key, Optional.of(new Quota(entity, type, limit)));
    }

    /** Returns the change that removes a quota. As in Kafka, the quota need not exist, and the key can be unknown. */
    public static QuotaChange removing(QuotaEntity entity, String key) {
        return new QuotaChange(entity, key, Optional.empty());
    }
}
