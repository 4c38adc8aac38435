package io.embeddedcluster.benchmark.peer;

import io.embeddedcluster.rocketmq.RocketMqCluster;

/** The RocketMQ name server and broker that the testkit starts. */
record TestkitRocketMq(RocketMqCluster cluster) implements Servers {

    static Servers start() {
        return new TestkitRocketMq(
                RocketMqCluster.builder().groups(1).replicasPerGroup(1).start());
    }

    @Override
    public String addresses() {
        return cluster.nameServerAddress();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
