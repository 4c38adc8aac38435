package io.embeddedcluster.parity.fuzz;

import org.apache.kafka.common.protocol.ApiKeys;

/** Sends the present version of a feature, and versions of features that do not exist. */
final class FuzzedUpdateFeatures extends FuzzedApi {

    FuzzedUpdateFeatures() {
        super(ApiKeys.UPDATE_FEATURES);
        field("timeout_ms", Draw.oneOf(20_000));
        field("feature_updates", Draw.mostly(1, 0)); // no client names a feature twice
        field("feature_updates.feature", Draw.oneOf("transaction.version", "unheard.of", ""));
        field("feature_updates.max_version_level", Draw.oneOf(2));
        field("feature_updates.upgrade_type", Draw.mostly(1, 0, 2, 3, 4));
    }
}
