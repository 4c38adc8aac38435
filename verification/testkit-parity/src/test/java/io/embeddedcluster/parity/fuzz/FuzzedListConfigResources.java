package io.embeddedcluster.parity.fuzz;

import org.apache.kafka.common.protocol.ApiKeys;

/** Asks for the resources with configs, of valid and invalid types. */
final class FuzzedListConfigResources extends FuzzedApi {

    FuzzedListConfigResources() {
        super(ApiKeys.LIST_CONFIG_RESOURCES);
        field("resource_types.each", Draw.oneOf(2, 4, 8, 16, 32, 0, 1, 64));
        unordered("config_resources");
    }
}
