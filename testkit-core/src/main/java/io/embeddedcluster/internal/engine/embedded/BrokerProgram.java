package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.internal.engine.live.NodeProgram;
import io.embeddedcluster.internal.kafka.BrokerNode;

// Reference kafka#logs-and-memory: `broker.vanish()` imitates a machine that has disappeared. But a client can still
// open a TCP connection to this broker, and TCP keepalive notices nothing, because the loopback address always answers.
/**
 * A broker as the engine runs it.
 *
 * @param node the broker
 */
public record BrokerProgram(BrokerNode node) implements NodeProgram {

    @Override
    public void start() {
        node.start();
    }

    @Override
    public void shutdown(Runnable done) {
        node.shutdown(done);
    }
}
