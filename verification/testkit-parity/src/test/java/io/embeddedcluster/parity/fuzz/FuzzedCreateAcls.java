package io.embeddedcluster.parity.fuzz;

import org.apache.kafka.common.protocol.ApiKeys;

/** Adds valid and invalid ACLs of another user, also if the brokers have no authorizer. */
final class FuzzedCreateAcls extends FuzzedApi {

    FuzzedCreateAcls() {
        super(ApiKeys.CREATE_ACLS);
        field("creations.resource_type", Draw.oneOf(1, 2, 7));
        field("creations.resource_name", Draw.oneOf("", "a"));
        field("creations.resource_pattern_type", Draw.oneOf(2, 3, 4));
        field("creations.principal", Draw.oneOf("bob", "User:bob"));
        field("creations.host", Draw.oneOf("", "*"));
        field("creations.operation", Draw.oneOf(2, 3, 15));
        field("creations.permission_type", Draw.oneOf(2, 3));
    }
}
