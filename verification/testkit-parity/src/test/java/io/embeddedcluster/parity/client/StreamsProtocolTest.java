package io.embeddedcluster.parity.client;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs an unmodified Kafka Streams application with {@code group.protocol=streams}. */
@Timeout(180)
class StreamsProtocolTest {
    private static final Map<String, String> STREAMS = Map.of("group.protocol", "streams");

    @TempDir
    Path state;

    @Test
    void countsExactlyOnceWhileEachBrokerDies() {
        try (Cluster cluster = Cluster.builder()
                        .brokers(3)
                        .quorum(1)
                        .topic("words", 3)
                        .topic("counts", 3)
                        .start();
                WordCount application = new WordCount(cluster, state)) {
            application.start(STREAMS);
            application.start(STREAMS);
            application.say(25);
            application.awaitExactCounts();
            for (Broker broker : cluster.brokers()) {
                application.say(25);
                broker.kill();
                application.say(25);
                application.awaitExactCounts();
                broker.start();
                cluster.await().isRecovered();
            }
            application.stopAndCheck();
        }
    }
}
