package io.embeddedcluster.rocketmq.internal.messaging;

import io.embeddedcluster.rocketmq.internal.broker.Broker;
import io.embeddedcluster.rocketmq.internal.broker.TopicConfig;
import io.embeddedcluster.rocketmq.internal.broker.Traffic;
import io.embeddedcluster.rocketmq.internal.config.Layout;
import io.embeddedcluster.rocketmq.internal.connection.Client;
import io.embeddedcluster.rocketmq.internal.connection.Exchange;
import io.embeddedcluster.rocketmq.internal.store.Message;
import io.embeddedcluster.rocketmq.internal.store.MessageProperties;
import io.embeddedcluster.rocketmq.internal.store.StoredMessage;
import io.embeddedcluster.rocketmq.internal.store.SystemTopics;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import io.embeddedcluster.rocketmq.internal.wire.RequestException;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Serves sends of one message and of batches. A broker does not recognize a message that a client sends again.
 *
 * @spec https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/docs/en/Feature.md Features: Message Resend
 */
final class Sends {

    /** The broker adds these to each response, and to each message that is not in a batch. */
    static final Map<String, String> REGION = withRegion(Frame.success()).fields();

    private final Broker broker;
    private final Appender appender;
    private final Delays delays;
    private final Transactions transactions;
    private final Retries retries;
    private final RandomGenerator random;

    Sends(Broker broker, Appender appender, Delays delays, Transactions transactions, Retries retries) {
        this.broker = broker;
        this.appender = appender;
        this.delays = delays;
        this.transactions = transactions;
        this.retries = retries;
        this.random = broker.host().random("sends");
    }

    void serve(Exchange exchange) {
        SendRequest request = SendRequest.of(exchange);
        List<Message> sent = request.messages();

        List<StoredMessage> stored;
        int queueId;
        try {
            Messaging.requireMaster(broker);
            queueId = queueId(request, exchange.client());
            stored = store(request, sent, queueId);
        } catch (RequestException refusal) {
            Frame refused = refusal.response();
            exchange.answer(broker.replication().isMaster() ? withRegion(refused) : refused);
            return;
        }
        broker.traffic().add(Traffic.Counter.ofSends(stored.get(0).message().topic()), stored.size());
        Messaging.report(broker, exchange, stored, request.isAwaited());
        Consumer<ResponseCode> done = code -> exchange.answer(receipt(code, request, queueId, stored));
        if (request.isAwaited()) {
            appender.awaitSafety(done);
        } else {
            done.accept(ResponseCode.SUCCESS);
        }
    }

    static Frame withRegion(Frame response) {
        return response.with("MSG_REGION", "DefaultRegion").with("TRACE_ON", true);
    }

    /** As in RocketMQ, a send does not look whether the topic may be written: only routes do. */
    int queueId(SendRequest request, Client client) {
        TopicConfig topic = topicOf(request);
        int queueId = request.message().queueId();
        if (queueId >= Math.max(topic.readQueueCount(), topic.writeQueueCount())) {
            throw new RequestException(
                    ResponseCode.INVALID_PARAMETER,
                    "request queueId[" + queueId + "] is illegal, " + topic.describe() + " Producer: "
                            + client.address());
        }
        return queueId >= 0 ? queueId : random.nextInt(Math.max(1, topic.writeQueueCount()));
    }

    private TopicConfig topicOf(SendRequest request) {
        String name = request.message().topic();
        if (SystemTopics.isReserved(name)) {
            throw new RequestException(
                    ResponseCode.NO_PERMISSION, "Sending message to topic[" + name + "] is forbidden.");
        }
        TopicConfig topic = broker.topics().find(name);
        return topic != null ? topic : create(name, request);
    }

    private TopicConfig create(String name, SendRequest request) {
        TopicConfig.complaintAbout(name).ifPresent(complaint -> {
            throw new RequestException(ResponseCode.INVALID_PARAMETER, complaint);
        });
        TopicConfig pattern = broker.topics().find(request.patternTopic());
        if (pattern != null && pattern.permits(TopicConfig.INHERIT)) {
            int count = Math.max(0, Math.min(request.newQueueCount(), pattern.writeQueueCount()));
            broker.topics().put(new TopicConfig(name, count, count, pattern.perm() & ~TopicConfig.INHERIT));
        } else if (!name.startsWith(SystemTopics.RETRY_PREFIX)) {
            throw new RequestException(
                    ResponseCode.TOPIC_NOT_EXIST,
                    "topic[" + name + "] not exist, apply first please!" + Messaging.SEE_FAQ);
        }
        return broker.topics().findOrCreate(name);
    }

    private List<StoredMessage> store(SendRequest request, List<Message> sent, int queueId) {
        String topic = request.message().topic();
        boolean isRetry = topic.startsWith(SystemTopics.RETRY_PREFIX);
        appender.checkSize(request.message().body().remaining(), request.isBatch());
        if (request.isBatch()) {
            if (isRetry) {
                throw new RequestException(
                        ResponseCode.MESSAGE_ILLEGAL, "batch request does not support retry group " + topic);
            }
            if (Delays.levelOf(request.message()) > 0) {
                throw appender.illegal();
            }
            return appender.append(
                    sent.stream().map(message -> message.to(topic, queueId)).toList());
        }
        Message stamped = stamped(request.message().to(topic, queueId));
        Message message = isRetry ? retries.deadIfExhausted(stamped, request.mostRetries()) : stamped;
        return List.of(Transactions.isHalf(message) ? transactions.prepare(message) : delays.append(message));
    }

    // Reference rocketmq#what-is-not-supported: You cannot recall or cancel a scheduled message. The broker answers
    // with the response code 3 (not supported) or 13 (illegal message).
    private Message stamped(Message message) {
        if (message.properties().containsKey("TIMER_DEL_UNIQKEY")) {
            throw new RequestException(
                    ResponseCode.MESSAGE_ILLEGAL,
                    "the testkit cannot cancel a timer: remove the property TIMER_DEL_UNIQKEY");
        }
        return message.changed(properties -> {
            properties.remove("POP_CK");
            properties.putAll(REGION);
            properties.put("CLUSTER", Layout.CLUSTER_NAME);
            properties.computeIfAbsent(
                    MessageProperties.UNIQUE_KEY,
                    name -> String.format(
                            Locale.ROOT,
                            "%016X%016X",
                            random.nextLong(),
                            broker.host().clock().nanos()));
        });
    }

    private Frame receipt(ResponseCode code, SendRequest request, int queueId, List<StoredMessage> stored) {
        Message first = stored.get(0).message();
        Map<String, String> fields = new LinkedHashMap<>(REGION);
        StringJoiner ids = new StringJoiner(",");
        stored.forEach(message -> ids.add(message.offsetId()));
        fields.put("msgId", ids.toString());
        fields.put("queueId", Integer.toString(queueId));
        fields.put("queueOffset", Long.toString(stored.get(0).queueOffset()));
        String uniqueKey = (request.isBatch() ? request.message() : first).uniqueKey();
        if (!uniqueKey.isEmpty()) {
            fields.put("transactionId", uniqueKey);
        }
        if (first.topic().equals(SystemTopics.TIMER)) {
            long slotMillis = Long.parseLong(first.property(Delays.SLOT));
            String handle = "v1 " + first.realTopic() + " " + broker.group() + " " + (slotMillis + 1) + " " + uniqueKey;
            fields.put("recallHandle", Base64.getUrlEncoder().encodeToString(handle.getBytes(StandardCharsets.UTF_8)));
        }
        return Messaging.response(code, "", fields, ByteBuffer.allocate(0));
    }
}
