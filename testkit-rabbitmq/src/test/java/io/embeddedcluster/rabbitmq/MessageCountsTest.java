package io.embeddedcluster.rabbitmq;

import static io.embeddedcluster.rabbitmq.Clients.confirmed;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import io.embeddedcluster.internal.catalog.MessageCounts;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.ServerData;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The numbers by which an exploration compares its runs. */
class MessageCountsTest {

    @Test
    @EmbeddedRabbit
    void countsDeadLettersButNoTemporaryQueue(RabbitCluster rabbit, Channel channel) throws Exception {
        ServerData data = ClusterParts.of(rabbit).data();
        channel.queueDeclare("dead", true, false, false, Map.of());
        channel.queueDeclare(
                "orders",
                true,
                false,
                false,
                Map.of("x-queue-type", "quorum", "x-dead-letter-exchange", "", "x-dead-letter-routing-key", "dead"));
        assertThat(confirmed(channel, channel.queueDeclare().getQueue(), "a reply"))
                .isTrue();
        assertThat(confirmed(channel, "orders", "poison", "a coat", "a hat")).isTrue();

        channel.basicReject(channel.basicGet("orders", false).getEnvelope().getDeliveryTag(), false);
        channel.basicGet("orders", false);

        Map<Place, MessageCounts> expected =
                Map.of(Place.queue("orders"), new MessageCounts(3, 2), Place.queue("dead"), new MessageCounts(1, 1));
        rabbit.await()
                .until("the counts are " + expected, () -> data.messageCounts().equals(expected));
    }

    @Test
    @EmbeddedRabbit
    void countsAnExpiredMessageOnceThatTheQueueCannotPassOn(RabbitCluster rabbit, Channel channel) throws Exception {
        channel.queueDeclare(
                "retry",
                true,
                false,
                false,
                Map.of(
                        "x-queue-type",
                        "quorum",
                        "x-message-ttl",
                        1,
                        "x-overflow",
                        "reject-publish",
                        "x-dead-letter-strategy",
                        "at-least-once",
                        "x-dead-letter-exchange",
                        "",
                        "x-dead-letter-routing-key",
                        "missing"));

        assertThat(confirmed(channel, "retry", "a coat")).isTrue();

        rabbit.await()
                .until(
                        "the message has expired",
                        () -> new MessageCounts(1, 1, 1)
                                .equals(ClusterParts.of(rabbit)
                                        .data()
                                        .messageCounts()
                                        .get(Place.queue("retry"))));
    }
}
