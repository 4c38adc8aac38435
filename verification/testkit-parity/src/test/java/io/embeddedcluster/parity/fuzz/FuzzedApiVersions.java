package io.embeddedcluster.parity.fuzz;

import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiKeys;

/** Asks for the API versions, with valid and invalid client names. */
final class FuzzedApiVersions extends FuzzedApi {

    private final Set<Integer> served;

    /**
     * Compares the versions of some API keys.
     *
     * @param served the other API keys that our brokers serve; the real broker serves more
     */
    FuzzedApiVersions(Set<Integer> served) {
        super(ApiKeys.API_VERSIONS);
        this.served = served;
        field("client_software_name", Draw.mostly("fuzz", "", "a b", "-a", "a.b-c", "\u00e4"));
        field("client_software_version", Draw.mostly("1.0", "", "1 0", "1.", "1..0"));
        field("cluster_id", Draw.mostly((Object) null, "another", ""));
        field("node_id", Draw.oneOf(-1, 1, 2));
        unordered("api_keys");
    }

    @Override
    void normalise(Map<String, Object> answer, World world) {
        // KraftParityTest compares the features, which come in any order.
        answer.keySet().removeAll(Set.of("supported_features", "finalized_features", "finalized_features_epoch"));
        each(answer, "api_keys").removeIf(each -> isServedByRealAlone(intOf(each, "api_key")));
    }

    private boolean isServedByRealAlone(int apiKey) {
        return apiKey != key().id && !served.contains(apiKey);
    }
}
