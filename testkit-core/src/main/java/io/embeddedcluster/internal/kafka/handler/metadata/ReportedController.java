package io.embeddedcluster.internal.kafka.handler.metadata;

import io.embeddedcluster.internal.kafka.config.KafkaRelease;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import java.util.List;
import java.util.random.RandomGenerator;

// Reference kafka#metadata: One of our brokers is the controller, and `cluster.controller()` returns this broker. As
// with KRaft, clients can see any running broker in the field `controller_id`. This broker forwards the requests of the
// clients to the controller. With a `kafkaVersion` up to 3.9, `controller_id` names the true controller.
/**
 * Chooses the broker that a response names as the controller. The controllers of a KRaft cluster serve no clients, so Kafka names any running
 * broker, which forwards the requests. With ZooKeeper, it names the true controller.
 */
record ReportedController(KafkaRelease release, RandomGenerator random) {

    int in(MetadataImage image) {
        if (release.isKraft() && !image.brokers().isEmpty()) {
            return List.copyOf(image.brokers().keySet())
                    .get(random.nextInt(image.brokers().size()));
        }
        return image.isAlive(image.controllerId()) ? image.controllerId() : MetadataImage.NO_CONTROLLER;
    }
}
