package io.embeddedcluster.parity.fuzz;

import org.apache.kafka.common.protocol.ApiKeys;

/** Asks for ACLs, also if the brokers have no authorizer. */
final class FuzzedDescribeAcls extends FuzzedApi {

    FuzzedDescribeAcls() {
        super(ApiKeys.DESCRIBE_ACLS);
        field("resource_type_filter", Draw.oneOf(1, 2, 7));
        field("resource_name_filter", Draw.oneOf(null, "a"));
        field("pattern_type_filter", Draw.oneOf(1, 2, 3, 4));
        field("principal_filter", Draw.oneOf(null, "User:bob"));
        field("host_filter", Draw.oneOf(null, "*"));
        field("operation", Draw.oneOf(1, 2, 15));
        field("permission_type", Draw.oneOf(1, 2, 3));
        unordered("resources", "acls");
    }
}
