package io.embeddedcluster.internal.kafka.quota;

import io.embeddedcluster.internal.kafka.znode.WatchedZnode;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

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

    /** The fields of a quota in the znode. */
    static final class Format implements WatchedZnode.Format<Quota> {

        @Override
        public void write(Quota quota, BiConsumer<String, String> fields) {
            fields.accept("entity", String.join(",", quota.entity.names().keySet()));
            quota.entity.names().forEach(fields);
            fields.accept("type", quota.type.name());
            fields.accept("limit", Double.toString(quota.limit));
        }

        @Override
        public Quota read(UnaryOperator<String> fields) {
            List<String> types = List.of(fields.apply("entity").split(",", -1));
            return new Quota(
                    new QuotaEntity(
                            types.contains(QuotaEntity.USER) ? fields.apply(QuotaEntity.USER) : null,
                            types.contains(QuotaEntity.CLIENT_ID) ? fields.apply(QuotaEntity.CLIENT_ID) : null),
                    QuotaType.valueOf(fields.apply("type")),
                    Double.parseDouble(fields.apply("limit")));
        }
    }
}
