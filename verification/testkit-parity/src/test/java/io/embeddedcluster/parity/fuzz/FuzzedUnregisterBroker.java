package io.embeddedcluster.parity.fuzz;

import org.apache.kafka.common.protocol.ApiKeys;

/** Names only brokers that do not exist, because the later requests need all brokers. */
final class FuzzedUnregisterBroker extends FuzzedApi {

    FuzzedUnregisterBroker() {
        super(ApiKeys.UNREGISTER_BROKER);
        field("broker_id", Draw.oneOf(-1, 99));
    }
}
