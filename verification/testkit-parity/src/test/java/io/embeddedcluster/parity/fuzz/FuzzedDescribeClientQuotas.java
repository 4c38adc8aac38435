package io.embeddedcluster.parity.fuzz;

import org.apache.kafka.common.protocol.ApiKeys;

/** Asks for quotas with valid and invalid filters. There are no quotas. */
final class FuzzedDescribeClientQuotas extends FuzzedApi {

    FuzzedDescribeClientQuotas() {
        super(ApiKeys.DESCRIBE_CLIENT_QUOTAS);
        field("components.entity_type", Draw.oneOf("user", "client-id", "ip", "ip", "", "group"));
        field("components.match_type", Draw.oneOf(0, 1, 2, 3));
        field("components.match", Draw.oneOf(null, "bob", "127.0.0.1"));
    }
}
