package io.embeddedcluster.parity.fuzz;

import org.apache.kafka.common.protocol.ApiKeys;

/** Deletes credentials that do not exist. A real broker would show new credentials only a little later. */
final class FuzzedAlterUserScramCredentials extends FuzzedApi {

    FuzzedAlterUserScramCredentials() {
        super(ApiKeys.ALTER_USER_SCRAM_CREDENTIALS);
        field("deletions.name", Draw.oneOf("alice", "bob", ""));
        field("deletions.mechanism", Draw.oneOf(0, 1, 2, 3));
        field("upsertions", Draw.oneOf(0));
        unordered("results");
    }
}
