package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;

/** How long it takes from the start of a JVM until a quorum queue has confirmed a message. */
final class FirstConfirm implements Measurement {

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        new AmqpQueue(peer.start(), AmqpQueue.QUORUM).publishNanos(1);
        figures.add("JVM start to first confirm", Unit.MILLIS, JvmStart.millisAgo());
    }
}
