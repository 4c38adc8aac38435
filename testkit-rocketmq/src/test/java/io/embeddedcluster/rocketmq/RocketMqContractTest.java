package io.embeddedcluster.rocketmq;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.RequestFaults;
import io.embeddedcluster.rocketmq.internal.connection.Client;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import io.embeddedcluster.support.SystemContract;
import io.embeddedcluster.world.ReplicaSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;

/** The contract of all systems, for a group that acknowledges only what two of its three brokers have. */
@Tag("slow")
class RocketMqContractTest extends SystemContract<RocketMqCluster> {

    @Override
    protected RocketMqCluster start() {
        return RocketMqCluster.builder()
                .replicasPerGroup(3)
                .topic("orders")
                .config("allAckInSyncStateSet", "true")
                .config("minInSyncReplicas", "2")
                .config("flushDiskType", "SYNC_FLUSH")
                .start();
    }

    @Override
    protected Optional<ReplicaSet> replicaSet(RocketMqCluster rocket) {
        return Optional.of(rocket.replicaSet("broker-a"));
    }

    @Override
    protected ClusterNode receiver(RocketMqCluster rocket) {
        return rocket.masterOf("broker-a");
    }

    @Override
    protected RequestFaults<?> appends(RocketMqCluster rocket, ClusterNode node) {
        return rocket.faults().on(node).request(RocketMqRequest.SEND);
    }

    @Override
    protected Client connect(RocketMqCluster rocket) {
        return new Client() {
            @Override
            public boolean append(String value) {
                return new Wire(receiver(rocket), 500)
                        .send(value, 0, Map.of())
                        .equals(Optional.of(ResponseCode.SUCCESS));
            }

            @Override
            public List<String> stored() {
                return rocket.messages("orders");
            }

            @Override
            public void close() {}
        };
    }

    @Override
    protected boolean hasStartRequests() {
        return false;
    }
}
