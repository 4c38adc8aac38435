package io.embeddedcluster.parity.fuzz;

import org.apache.kafka.common.protocol.ApiKeys;

/** Asks for credentials. No user has any. */
final class FuzzedDescribeUserScramCredentials extends FuzzedApi {

    FuzzedDescribeUserScramCredentials() {
        super(ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS);
        field("users", Draw.oneOf(null, 0, 1, 2, 3));
        field("users.name", Draw.oneOf("alice", "bob", ""));
        unordered("results");
    }
}
