package io.embeddedcluster.rocketmq.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.RequestCallback;
import org.apache.rocketmq.client.utils.MessageUtil;
import org.apache.rocketmq.common.message.Message;
import org.junit.jupiter.api.Test;

class SearchAndReplyTest extends WithClients {
    @Test
    @SuppressWarnings("deprecation") // Applications without rocketmq-tools search through their producer.
    void searchFindsAMessageByEachKey() throws Exception {
        DefaultMQProducer producer = producer();
        Message coat = order("coat");
        coat.setKeys(List.of("ann", "order-1"));
        producer.send(coat);
        producer.send(order("hat"));

        assertThat(bodies(producer.queryMessage(ORDERS, "order-1", 10, 0, Long.MAX_VALUE)
                        .getMessageList()))
                .containsExactly("coat");
        assertThat(bodies(producer.queryMessage(ORDERS, "ann", 10, 0, Long.MAX_VALUE)
                        .getMessageList()))
                .containsExactly("coat");
        assertThatThrownBy(() -> producer.queryMessage(ORDERS, "order", 10, 0, Long.MAX_VALUE))
                .hasMessageContaining("no message");
    }

    @Test
    void requestGetsItsReply() throws Exception {
        DefaultMQProducer shop = producer();
        DefaultMQProducer shipper = started(new DefaultMQProducer("shipper"));
        CompletableFuture<Message> reply = new CompletableFuture<>();
        shop.request(
                order("coat"),
                new RequestCallback() {
                    @Override
                    public void onSuccess(Message message) {
                        // Some versions also call this without a message, when the request is sent.
                        Optional.ofNullable(message).ifPresent(reply::complete);
                    }

                    @Override
                    public void onException(Throwable problem) {
                        reply.completeExceptionally(problem);
                    }
                },
                DEADLINE_MILLIS);

        Message answer = MessageUtil.createReplyMessage(
                pollUntil(reader(ORDERS), "coat").get(0), "sent".getBytes(StandardCharsets.UTF_8));
        // The broker refuses the reply until it has a heartbeat of the shop.
        eventually(() -> assertThatCode(() -> shipper.send(answer)).doesNotThrowAnyException());

        assertThat(body(reply.get(DEADLINE_MILLIS, TimeUnit.MILLISECONDS))).isEqualTo("sent");
    }
}
