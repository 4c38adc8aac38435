package io.embeddedcluster.rocketmq.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.ConsumeOrderlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.consumer.listener.MessageListenerOrderly;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageQueue;
import org.junit.jupiter.api.Test;

class ConsumersTest extends WithClients {

    @Test
    void membersOfAGroupShareTheQueues() throws Exception {
        List<MessageExt> first = consume(pushConsumer("*"));
        List<MessageExt> second = consume(pushConsumer("*"));
        DefaultMQProducer producer = producer();
        List<MessageQueue> queues = producer.fetchPublishMessageQueues(ORDERS);

        // One member can have all queues until the group has rebalanced.
        eventually(() -> {
            String round = UUID.randomUUID().toString();
            for (MessageQueue queue : queues) {
                producer.send(order(round), queue);
            }
            eventually(() -> assertThat(Stream.concat(queueIds(first, round), queueIds(second, round)))
                    .contains(0, 1, 2, 3));
            assertThat(queueIds(first, round)).hasSize(2);
            assertThat(queueIds(second, round)).hasSize(2);
        });
    }

    private static Stream<Integer> queueIds(List<MessageExt> received, String body) {
        return received.stream().filter(message -> body(message).equals(body)).map(MessageExt::getQueueId);
    }

    @Test
    void eachBroadcastingMemberGetsAllMessages() throws Exception {
        List<List<MessageExt>> members = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            DefaultMQPushConsumer consumer = pushConsumer("*");
            // The class of this enum has another package in version 5, so only reflection works with both versions.
            Class<?> model =
                    DefaultMQPushConsumer.class.getMethod("getMessageModel").getReturnType();
            DefaultMQPushConsumer.class
                    .getMethod("setMessageModel", model)
                    .invoke(consumer, model.getField("BROADCASTING").get(null));
            members.add(consume(consumer));
        }

        producer().send(List.of(order("coat"), order("hat")));

        members.forEach(
                received -> eventually(() -> assertThat(bodies(received)).containsOnly("coat", "hat")));
    }

    @Test
    void consumerGetsOnlyItsTags() throws Exception {
        DefaultMQProducer producer = producer();
        for (String tag : List.of("placed", "paid", "packed", "shipped")) {
            Message message = order(tag);
            message.setTags(tag);
            producer.send(message, FIRST_QUEUE);
        }

        List<MessageExt> received = consume(pushConsumer("paid || shipped"));

        eventually(() -> assertThat(bodies(received)).containsOnly("paid", "shipped"));
    }

    @Test
    void failedMessageComesAgainAndEndsAsADeadLetter() throws Exception {
        List<MessageExt> tries = new CopyOnWriteArrayList<>();
        DefaultMQPushConsumer consumer = pushConsumer("*");
        consumer.setMaxReconsumeTimes(2);
        consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
            tries.addAll(messages);
            return ConsumeConcurrentlyStatus.RECONSUME_LATER;
        });
        consumer.start();

        String id = producer().send(order("poison")).getMsgId();

        assertThat(pollUntil(reader("%DLQ%" + GROUP), "poison"))
                .map(MessageExt::getMsgId)
                .containsOnly(id);
        assertThat(tries).map(MessageExt::getReconsumeTimes).containsSubsequence(0, 1, 2);
        assertThat(tries).map(MessageExt::getTopic).containsOnly(ORDERS);
    }

    @Test
    void orderlyConsumerHoldsItsQueueUntilAFailedMessageIsADeadLetter() throws Exception {
        List<MessageExt> tries = new CopyOnWriteArrayList<>();
        DefaultMQPushConsumer consumer = pushConsumer("*");
        consumer.setMaxReconsumeTimes(1);
        consumer.setSuspendCurrentQueueTimeMillis(10);
        consumer.registerMessageListener((MessageListenerOrderly) (messages, context) -> {
            tries.addAll(messages);
            return bodies(messages).contains("poison")
                    ? ConsumeOrderlyStatus.SUSPEND_CURRENT_QUEUE_A_MOMENT
                    : ConsumeOrderlyStatus.SUCCESS;
        });
        consumer.start();

        producer().send(List.of(order("placed"), order("poison"), order("paid")));

        eventually(() -> assertThat(bodies(tries))
                .startsWith("placed", "poison", "poison")
                .endsWith("paid"));
        assertThat(bodies(pollUntil(reader("%DLQ%" + GROUP), "poison"))).containsOnly("poison");
    }

    @Test
    void litePullConsumerReadsAgainAfterASeek() throws Exception {
        producer().send(List.of(order("coat"), order("hat"), order("scarf")), FIRST_QUEUE);
        DefaultLitePullConsumer consumer = pullConsumer();
        consumer.subscribe(ORDERS, "*");
        consumer.start();
        assertThat(bodies(pollUntil(consumer, "scarf"))).containsExactly("coat", "hat", "scarf");

        consumer.seek(FIRST_QUEUE, 1);

        assertThat(bodies(pollUntil(consumer, "scarf"))).containsExactly("hat", "scarf");
        assertThat(consumer.offsetForTimestamp(FIRST_QUEUE, 0L)).isZero();
    }
}
