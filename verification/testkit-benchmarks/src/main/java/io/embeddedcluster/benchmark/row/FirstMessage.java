package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.peer.Servers;

/** How long the first and the second test class of a JVM wait until a new RocketMQ broker has acknowledged a message. */
final class FirstMessage implements FirstUse {

    @Override
    public void use(Peer peer, Servers servers, Figures figures) throws Exception {
        try (RocketMqProducer producer = new RocketMqProducer(servers)) {
            producer.sendNanos();
            figures.add("JVM start to first acknowledged message", Unit.MILLIS, JvmStart.millisAgo());
        }
    }

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        long begin = System.nanoTime();
        Servers first = peer.start();
        long startNanos = System.nanoTime() - begin;
        use(peer, first, figures);
        figures.addMedianMillis("of this, the start of the servers", startNanos);
        first.close();
        begin = System.nanoTime();
        new RocketMqProducer(peer.start()).sendNanos();
        figures.addMedianMillis("start to first acknowledged message, the second in a JVM", System.nanoTime() - begin);
    }
}
