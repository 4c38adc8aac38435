package io.embeddedcluster.parity.client;

import io.embeddedcluster.Cluster;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs an unmodified Kafka Streams application: two instances with standby replicas and exactly-once processing. It uses consumer groups,
 * transactions and many administrative requests at the same time.
 */
@Timeout(120)
class KafkaStreamsTest {

    @TempDir
    Path state;

    @Test
    void countsExactlyOnceWhileTheCoordinatorOfItsGroupIsKilled() {
        try (Cluster cluster = Cluster.builder()
                        .brokers(3)
                        .quorum(1)
                        .topic("words", 3)
                        .topic("counts", 3)
                        .start();
                WordCount application = new WordCount(cluster, state)) {
            application.start(Map.of("num.standby.replicas", 1));
            application.start(Map.of("num.standby.replicas", 1));
            cluster.await().group(WordCount.GROUP).hasMembers(2);

            application.say(25);
            cluster.coordinatorOf(WordCount.GROUP).kill();
            application.say(25);

            application.awaitExactCounts();
            application.stopAndCheck();
        }
    }
}
