package io.embeddedcluster.rocketmq.internal.messaging;

import io.embeddedcluster.rocketmq.internal.broker.Broker;
import io.embeddedcluster.rocketmq.internal.broker.Traffic;
import io.embeddedcluster.rocketmq.internal.connection.Client;
import io.embeddedcluster.rocketmq.internal.connection.Exchange;
import io.embeddedcluster.rocketmq.internal.group.Members;
import io.embeddedcluster.rocketmq.internal.store.Message;
import io.embeddedcluster.rocketmq.internal.store.MessageProperties;
import io.embeddedcluster.rocketmq.internal.store.StoredMessage;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import io.embeddedcluster.rocketmq.internal.wire.RequestCode;
import io.embeddedcluster.rocketmq.internal.wire.RequestException;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Pushes a reply to the producer that has sent the request. The broker knows this producer only from its heartbeats, and tries only once. */
record Replies(Broker broker, Appender appender, Sends sends, Members members) {
    private static final String RECEIVER = "REPLY_TO_CLIENT";

    void serve(Exchange exchange) {
        SendRequest request = SendRequest.of(exchange);
        Message reply = request.message()
                .to(request.message().topic(), sends.queueId(request, exchange.client()))
                .changed(properties -> properties.putAll(Sends.REGION));
        String id = reply.property(RECEIVER);
        Consumer<Frame> done = response -> exchange.answer(Sends.withRegion(stored(reply, response)));
        Optional<Client> receiver = members.producer(id);
        if (id.isEmpty()) {
            done.accept(failure("reply message properties[" + RECEIVER + "] is null"));
        } else if (receiver.isEmpty()) {
            done.accept(failure("push reply message fail, channel of <" + id + "> not found."));
        } else {
            Frame receipt = Frame.success()
                    .with("msgId", 0)
                    .with("queueId", reply.queueId())
                    .with("queueOffset", 0);
            receiver.get()
                    .call(
                            RequestCode.PUSH_REPLY_MESSAGE_TO_CLIENT,
                            fields(exchange, request, reply),
                            reply.body(),
                            response -> {
                                boolean isTaken =
                                        response.isPresent() && response.get().code() == ResponseCode.SUCCESS.number();
                                done.accept(isTaken ? receipt : failure("push reply message to " + id + "fail."));
                            });
        }
    }

    private static Frame failure(String remark) {
        return Frame.response(ResponseCode.SYSTEM_ERROR).withRemark(remark);
    }

    private Map<String, String> fields(Exchange exchange, SendRequest request, Message reply) {
        String now = Long.toString(broker.host().clock().wallMillis());
        return Frame.success()
                .with(
                        "producerGroup",
                        exchange.request()
                                .field("producerGroup", exchange.request().field("a", "")))
                .with("topic", reply.topic())
                .with("defaultTopic", request.patternTopic())
                .with("defaultTopicQueueNums", request.newQueueCount())
                .with("queueId", reply.queueId())
                .with("sysFlag", reply.sysFlag())
                .with("flag", reply.flag())
                .with("reconsumeTimes", reply.reconsumeTimes())
                .with("unitMode", false)
                .with(
                        "properties",
                        MessageProperties.format(
                                reply.with("PUSH_REPLY_TIME", now).properties()))
                .with("bornTimestamp", reply.bornMillis())
                .with("bornHost", exchange.client().address())
                .with("storeTimestamp", now)
                .with("storeHost", "127.0.0.1:" + broker.host().network().port())
                .fields();
    }

    private Frame stored(Message reply, Frame response) {
        try {
            appender.checkSize(reply.body().remaining(), false);
            StoredMessage stored = appender.append(reply);
            broker.traffic().add(Traffic.Counter.ofSends(reply.topic()), 1);
            return response.with("msgId", stored.offsetId())
                    .with("queueId", reply.queueId())
                    .with("queueOffset", stored.queueOffset());
        } catch (RequestException refused) {
            // As in RocketMQ, the result says only whether the producer has got the reply.
            return response;
        }
    }
}
