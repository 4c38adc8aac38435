package io.embeddedcluster.rocketmq.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import java.util.List;
import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageQueue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A group that passes over messages has a finding with the reason. */
class SkippedMessagesTest extends WithClients {

    @BeforeEach
    void record() {
        cluster.history().start();
    }

    private void sendToEachQueue(String... tags) throws Exception {
        DefaultMQProducer shop = producer();
        for (int id = 0; id < 4; id++) {
            for (String tag : tags) {
                shop.send(
                        new Message(ORDERS, tag, (tag + " " + id).getBytes(UTF_8)),
                        new MessageQueue(ORDERS, "broker-a", id));
            }
        }
    }

    private List<String> skips() {
        return cluster.history().findings().stream()
                .filter(finding -> finding.name().equals("skipped-messages"))
                .map(Finding::story)
                .toList();
    }

    @Test
    void membersWithDifferentTagsLoseMessages() throws Exception {
        consume(pushConsumer("paid"));
        consume(pushConsumer("placed"));
        eventually(() -> assertThat(cluster.consumerCount(GROUP)).isEqualTo(2));

        sendToEachQueue("paid", "placed");

        eventually(() -> assertThat(skips())
                .anyMatch(story -> story.contains(
                        "not reached group shipping: its members subscribe to different tags [paid, placed]")));
    }

    @Test
    void filteredMessageIsAFindingUntilAnotherGroupHasGotIt() throws Exception {
        try (World world = World.of(cluster)) {
            Effects<String> shipped = world.effects("shipped");
            sendToEachQueue("placed", "paid");
            List<MessageExt> paid = consume(pushConsumer("paid"));
            eventually(() -> assertThat(paid).hasSize(4));
            bodies(paid).forEach(shipped::add);

            assertThat(skips())
                    .containsExactly("message \"placed 0\" of topic orders and 3 more have not reached group shipping:"
                            + " the group subscribes only to the tags paid");
            assertThatThrownBy(() -> shipped.check().atLeastOnce(ORDERS))
                    .hasMessageContaining("\"placed 0\" was never shipped: it has not reached group shipping, because");

            DefaultMQPushConsumer billing = pushConsumer("placed");
            billing.setConsumerGroup("billing");
            List<MessageExt> placed = consume(billing);
            eventually(() -> assertThat(placed).hasSize(4));
            eventually(() -> assertThat(skips()).isEmpty());
        }
    }

    @Test
    void queueWithoutAReaderKeepsItsMessages() throws Exception {
        sendToEachQueue("paid");
        DefaultLitePullConsumer audit = pullConsumer();
        audit.start();
        audit.assign(List.of(FIRST_QUEUE));

        pollUntil(audit, "paid 0");

        assertThat(skips()).hasSize(3).first().asString().endsWith("no member has pulled from queue 1 on broker-a");
    }
}
