package io.embeddedcluster.rabbitmq;

import static io.embeddedcluster.rabbitmq.Clients.send;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.embeddedcluster.rabbitmq.internal.cluster.RabbitConfig;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.support.LiveHeap;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The heap that messages need. Other tests would disturb the measurement. */
@Isolated
class MemoryTest {

    private static final int MESSAGES_OF_A_COMMIT = 100;

    @Test
    @EmbeddedRabbit(nodes = 1, queues = @RabbitQueue(name = "orders"), config = "vm_memory_high_watermark.absolute=1kB")
    void warningNamesTheLimitThatBlocksPublishers(RabbitCluster rabbit, Channel channel) throws Exception {
        assertThat(rabbit.warnings()).isEmpty();
        send(channel, "orders", "x".repeat(1_000));

        rabbit.await().until("a warning", () -> !rabbit.warnings().isEmpty());
        assertThat(rabbit.warnings().get(0))
                .startsWith("A node has blocked all publishers, because its messages fill the 1000 bytes");
        assertThat(new RabbitConfig(Map.of()).watermarkInWords(3)).contains("MB of this JVM's heap", "-Xmx");
    }

    /** A quorum queue takes its first snapshot after about 100,000 of these messages. Each further member has only its own objects. */
    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"1, QUORUM, 30000, 400", "1, QUORUM, 160000, 400", "1, CLASSIC, 30000, 400", "3, QUORUM, 30000, 600"})
    void messageOf100BytesNeedsLittleHeap(int nodeCount, QueueType type, int count, int mostBytes) throws Exception {
        try (RabbitCluster rabbit = RabbitCluster.builder()
                        .nodes(nodeCount)
                        .queue("orders", type, Map.of())
                        .start();
                Connection connection = Clients.connect(rabbit.node(1), Clients.LIMIT_MILLIS)) {
            Channel channel = connection.createChannel();
            channel.txSelect();
            publish(channel, MESSAGES_OF_A_COMMIT);
            long beforeBytes = LiveHeap.bytes();
            publish(channel, count);

            long bytes = (LiveHeap.bytes() - beforeBytes) / count;
            assertThat(bytes).isLessThanOrEqualTo(mostBytes);
        }
    }

    private static void publish(Channel channel, int count) throws IOException {
        for (int number = 1; number <= count; number++) {
            send(channel, "orders", "x".repeat(100));
            if (number % MESSAGES_OF_A_COMMIT == 0) {
                channel.txCommit();
            }
        }
    }
}
