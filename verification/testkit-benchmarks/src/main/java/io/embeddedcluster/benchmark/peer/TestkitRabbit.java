package io.embeddedcluster.benchmark.peer;

import io.embeddedcluster.rabbitmq.RabbitCluster;

/** The RabbitMQ nodes that the testkit starts. */
record TestkitRabbit(RabbitCluster rabbit) implements Servers {

    static Servers start(int nodeCount) {
        return new TestkitRabbit(
                RabbitCluster.builder().engine("embedded").nodes(nodeCount).start());
    }

    @Override
    public String addresses() {
        return rabbit.addresses();
    }

    @Override
    public void close() {
        rabbit.close();
    }
}
