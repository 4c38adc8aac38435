package io.embeddedcluster.parity.fuzz;

import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Validates changes of quotas. A stored quota would throttle the other requests, and a real broker would show it only a little later.
 * {@code QuotaComparisons} stores random quotas.
 */
final class FuzzedAlterClientQuotas extends FuzzedApi {

    FuzzedAlterClientQuotas() {
        super(ApiKeys.ALTER_CLIENT_QUOTAS);
        field("entries.entity.entity_type", Draw.mostly(Draw.oneOf("user", "client-id"), Draw.oneOf("", "group")));
        field("entries.entity.entity_name", Draw.mostly(Draw.oneOf("alice", "bob", null), Draw.oneOf("")));
        field(
                "entries.ops.key",
                Draw.mostly(
                        Draw.oneOf(
                                "producer_byte_rate",
                                "consumer_byte_rate",
                                "request_percentage",
                                "controller_mutation_rate"),
                        Draw.oneOf("connection_creation_rate", "")));
        field("entries.ops.value", Draw.oneOf(1.0, 1024.0, 1e12, 0.5, 0.0, -1.0, 1e19));
        field("validate_only", Draw.oneOf(true));
        unordered("entries", "entity");
    }
}
