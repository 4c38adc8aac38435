package io.embeddedcluster.corpus.kafka;

import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;

/**
 * The producer uses {@code acks=all} on a topic with {@code min.insync.replicas=1}.
 *
 * @see <a href="https://github.com/pluralsight/hydra/pull/620">pluralsight/hydra#620</a>
 *     The report differs: a risk, no incident.
 */
@EmbeddedCluster(
        brokers = 3,
        topics = {
            @Topic(name = "orders", config = "min.insync.replicas=2"),
            @Topic(name = "bookings", config = "min.insync.replicas=1")
        })
class OneReplicaIsEnough extends Shop {

    @Override
    String topic() {
        return isWrong ? "bookings" : "orders";
    }
}
