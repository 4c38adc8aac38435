package io.embeddedcluster.internal.kafka.quota;

import io.embeddedcluster.internal.kafka.znode.WatchedMap;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/**
 * One limit for some clients.
 *
 * @param entity the clients
 * @param type the resource
 * @param limit finite and greater than 0, in the unit of the type
 */
public record Quota(QuotaEntity entity, QuotaType type, double limit) {

    /** Kafka's tolerance for a whole number that has travelled as a double. */
    private static final double NO_FRACTION = 1e-6;

    /** @throws IllegalArgumentException if the type does not allow this limit */
    public Quota {
        if (!Double.isFinite(limit) || limit <= 0) {
            throw new IllegalArgumentException(type.key() + ": " + limit + " (expected: a number greater than 0)");
        }
        if (type.countsBytes() && (limit % 1 > NO_FRACTION || limit > (double) Long.MAX_VALUE)) {
            throw new IllegalArgumentException(
                    type.key() + ": " + limit + " (expected: a whole number, at most " + Long.MAX_VALUE + ")");
        }
    }

    @Override
    public String toString() {
        return type.key() + "=" + BigDecimal.valueOf(limit).stripTrailingZeros().toPlainString() + " of " + entity;
    }

    /**
     * Names some clients and one type of quota. Each key has at most one quota, and one account on each broker.
     *
     * @param type the name of the quota's type
     */
    record Key(QuotaEntity entity, String type) {}

    /** The fields of a quota: the types of its entity, the user, the client id, the type and the limit. */
    static final class Format implements WatchedMap.Format<Key, Quota> {

        @Override
        public Key key(Quota quota) {
            return new Key(quota.entity, quota.type.key());
        }

        @Override
        public List<String> fields(Quota quota) {
            Map<String, String> names = quota.entity.names();
            return List.of(
                    String.join(" ", names.keySet()),
                    names.getOrDefault(QuotaEntity.USER, ""),
                    names.getOrDefault(QuotaEntity.CLIENT_ID, ""),
                    quota.type.name(),
                    Double.toString(quota.limit));
        }

        @Override
        public Quota read(List<String> fields) {
            String types = fields.getFirst();
            return new Quota(
                    new QuotaEntity(
                            types.contains(QuotaEntity.USER) ? fields.get(1) : null,
                            types.contains(QuotaEntity.CLIENT_ID) ? fields.get(2) : null),
                    QuotaType.valueOf(fields.get(3)),
                    Double.parseDouble(fields.get(4)));
        }
    }
}
