package io.embeddedcluster.parity.fuzz;

import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;

/** Asks for the brokers, and for the controllers, which clients cannot reach here. */
class FuzzedDescribeCluster extends FuzzedApi {

    FuzzedDescribeCluster() {
        super(ApiKeys.DESCRIBE_CLUSTER);
        field("endpoint_type", Draw.mostly(1, 0, 2, 3));
        unordered("brokers");
    }

    @Override
    void normalise(Map<String, Object> answer, World world) {
        // With KRaft, this is any broker, because clients cannot reach the controller itself.
        answer.remove("controller_id");
    }
}
