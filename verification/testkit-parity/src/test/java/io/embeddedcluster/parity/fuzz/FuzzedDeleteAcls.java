package io.embeddedcluster.parity.fuzz;

import org.apache.kafka.common.protocol.ApiKeys;

/** Deletes ACLs, also if the brokers have no authorizer. */
final class FuzzedDeleteAcls extends FuzzedApi {

    FuzzedDeleteAcls() {
        super(ApiKeys.DELETE_ACLS);
        field("filters.resource_type_filter", Draw.oneOf(1, 2, 7));
        field("filters.resource_name_filter", Draw.oneOf(null, "a"));
        field("filters.pattern_type_filter", Draw.oneOf(1, 2, 3, 4));
        field("filters.principal_filter", Draw.oneOf(null, "User:bob"));
        field("filters.host_filter", Draw.oneOf(null, "*"));
        field("filters.operation", Draw.oneOf(1, 2, 15));
        field("filters.permission_type", Draw.oneOf(1, 2, 3));
        unordered("matching_acls");
    }
}
