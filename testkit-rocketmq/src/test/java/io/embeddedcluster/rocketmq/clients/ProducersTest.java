package io.embeddedcluster.rocketmq.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.LocalTransactionState;
import org.apache.rocketmq.client.producer.SendCallback;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.client.producer.TransactionListener;
import org.apache.rocketmq.client.producer.TransactionMQProducer;
import org.apache.rocketmq.common.compression.CompressionType;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageExt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ProducersTest extends WithClients {

    @Test
    void syncSendKeepsAllPartsOfACompressedMessage() throws Exception {
        String body = "größe ".repeat(2000);
        Message sent = order(body);
        sent.setTags("paid");
        sent.setKeys("order-1");
        sent.putUserProperty("shop", "north");

        SendResult result = producer().send(sent);

        assertThat(result.getSendStatus()).isEqualTo(SendStatus.SEND_OK);
        assertThat(pollUntil(reader(ORDERS), body)).singleElement().satisfies(message -> {
            assertThat(message.getMsgId()).isEqualTo(result.getMsgId());
            assertThat(message.getQueueId()).isEqualTo(result.getMessageQueue().getQueueId());
            assertThat(message.getProperties())
                    .containsAllEntriesOf(Map.of("TAGS", "paid", "KEYS", "order-1", "shop", "north"));
        });
    }

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void clusterShowsTheBodyOfACompressedMessage(CompressionType compression) throws Exception {
        String body = "größe ".repeat(2000);
        DefaultMQProducer producer = producer();
        producer.setCompressType(compression);

        producer.send(order(body));

        assertThat(cluster.messages(ORDERS)).containsExactly(body);
    }

    @Test
    void asyncSendCallsBack() throws Exception {
        CompletableFuture<SendStatus> status = new CompletableFuture<>();

        producer().send(order("coat"), new SendCallback() {
            @Override
            public void onSuccess(SendResult result) {
                status.complete(result.getSendStatus());
            }

            @Override
            public void onException(Throwable problem) {
                status.completeExceptionally(problem);
            }
        });

        assertThat(status.get(DEADLINE_MILLIS, TimeUnit.MILLISECONDS)).isEqualTo(SendStatus.SEND_OK);
        assertThat(pollUntil(reader(ORDERS), "coat")).hasSize(1);
    }

    @Test
    void oneWaySendArrives() throws Exception {
        producer().sendOneway(order("coat"));

        assertThat(pollUntil(reader(ORDERS), "coat")).hasSize(1);
    }

    @Test
    void batchArrivesAsSingleMessagesInOrder() throws Exception {
        SendResult result = producer().send(List.of(order("coat"), order("hat"), order("scarf")));

        List<MessageExt> received = pollUntil(reader(ORDERS), "scarf");
        assertThat(bodies(received)).containsExactly("coat", "hat", "scarf");
        assertThat(received)
                .map(MessageExt::getMsgId)
                .containsExactly(result.getMsgId().split(","));
    }

    @Test
    void orderedSendsStayInTheQueueOfTheirSelector() throws Exception {
        DefaultMQProducer producer = producer();
        for (String step : List.of("placed", "paid", "shipped")) {
            producer.send(order(step), (queues, message, key) -> queues.get((int) key), 2);
        }

        List<MessageExt> received = pollUntil(reader(ORDERS), "shipped");
        assertThat(bodies(received)).containsExactly("placed", "paid", "shipped");
        assertThat(received).map(MessageExt::getQueueId).containsOnly(2);
    }

    @Test
    void delayedMessagesWaitForTheirLevelOrTheirTime() throws Exception {
        Message byLevel = order("level");
        byLevel.setDelayTimeLevel(1);
        Message byTime = order("time");
        byTime.getProperties().put("TIMER_DELAY_MS", "1000");
        DefaultMQProducer producer = producer();
        producer.send(order("now"), FIRST_QUEUE);
        producer.send(byLevel, FIRST_QUEUE);
        producer.send(byTime, FIRST_QUEUE);

        List<MessageExt> received = pollUntil(reader(ORDERS), "level", "time");

        long dueMillis = received.remove(0).getStoreTimestamp() + 1000;
        assertThat(received).hasSize(2).allMatch(message -> message.getStoreTimestamp() >= dueMillis);
    }

    @Test
    void onlyCommittedTransactionsArriveAndTheBrokerAsksAboutOpenOnes() throws Exception {
        List<String> checked = new CopyOnWriteArrayList<>();
        TransactionMQProducer producer = new TransactionMQProducer("shop");
        producer.setTransactionListener(new TransactionListener() {
            @Override
            public LocalTransactionState executeLocalTransaction(Message message, Object state) {
                return (LocalTransactionState) state;
            }

            @Override
            public LocalTransactionState checkLocalTransaction(MessageExt message) {
                checked.add(body(message));
                return switch (body(message)) {
                    case "paid late" -> LocalTransactionState.COMMIT_MESSAGE;
                    case "cancelled late" -> LocalTransactionState.ROLLBACK_MESSAGE;
                    default -> LocalTransactionState.UNKNOW;
                };
            }
        });
        started(producer);

        producer.sendMessageInTransaction(order("cancelled"), LocalTransactionState.ROLLBACK_MESSAGE);
        producer.sendMessageInTransaction(order("paid"), LocalTransactionState.COMMIT_MESSAGE);
        producer.sendMessageInTransaction(order("cancelled late"), LocalTransactionState.UNKNOW);
        producer.sendMessageInTransaction(order("paid late"), LocalTransactionState.UNKNOW);

        assertThat(bodies(pollUntil(reader(ORDERS), "paid", "paid late"))).containsOnly("paid", "paid late");
        eventually(() -> assertThat(checked).contains("cancelled late", "paid late"));
    }

    @Test
    void firstSendCreatesATopic() throws Exception {
        DefaultMQProducer producer = producer();

        producer.send(new Message("returns", new byte[1]));

        eventually(() -> assertThat(assertDoesNotThrow(() -> producer.fetchPublishMessageQueues("returns")))
                .hasSize(4));
    }
}
