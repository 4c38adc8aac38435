package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.ClusterBuilder;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.Traffic;
import io.embeddedcluster.benchmark.peer.Peer;

/** How long the loss of a zone and a rolling restart take under traffic, each until all replicas are in sync again. */
final class Maintenance implements Measurement {

    @Override
    public void measure(Peer peer, Figures figures) {
        ClusterBuilder builder = Cluster.builder()
                .brokers(3)
                .quorum(3)
                .zones(3)
                .topic(TopicSpec.of(KafkaClients.TOPIC, 6, 3).withConfig("min.insync.replicas", "2"));
        if (peer == Peer.PROCESSES) {
            builder.engine("kafka").brokerConfig("broker.session.timeout.ms", "500");
        }
        try (Cluster cluster = builder.start();
                Traffic traffic = cluster.traffic(KafkaClients.TOPIC).start()) {
            long begin = System.nanoTime();
            cluster.zone("a").kill();
            traffic.awaitProgress();
            figures.addMedianMillis("kill of a zone to next record in each partition", System.nanoTime() - begin);
            cluster.zone("a").start();
            cluster.await().isRecovered();
            figures.addMedianMillis("the same until the zone is back and in sync", System.nanoTime() - begin);

            begin = System.nanoTime();
            cluster.rollingRestart();
            traffic.awaitProgress();
            figures.addMedianMillis("rolling restart", System.nanoTime() - begin);

            traffic.stop().check().nothingLost().nothingDoubled().inOrderPerKey();
        }
    }
}
