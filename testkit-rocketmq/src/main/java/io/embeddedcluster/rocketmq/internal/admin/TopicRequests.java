package io.embeddedcluster.rocketmq.internal.admin;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.host.DiskException;
import io.embeddedcluster.rocketmq.internal.broker.Broker;
import io.embeddedcluster.rocketmq.internal.broker.TopicConfig;
import io.embeddedcluster.rocketmq.internal.config.Layout;
import io.embeddedcluster.rocketmq.internal.connection.Exchange;
import io.embeddedcluster.rocketmq.internal.connection.Handlers;
import io.embeddedcluster.rocketmq.internal.event.BrokerEvent;
import io.embeddedcluster.rocketmq.internal.group.ConsumerOffsets;
import io.embeddedcluster.rocketmq.internal.route.Registrar;
import io.embeddedcluster.rocketmq.internal.store.SystemTopics;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import io.embeddedcluster.rocketmq.internal.wire.RequestCode;
import io.embeddedcluster.rocketmq.internal.wire.RequestException;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import java.util.Map;
import java.util.Set;

/** Creates, changes, describes and deletes topics. */
public final class TopicRequests {

    /**
     * The number of queues that one topic has in one broker group. The builder and the brokers refuse a higher number.
     */
    @Limit("RocketMQ")
    public static final int MOST_QUEUES = 1024;

    private static final Set<String> SYSTEM_TOPICS =
            Set.of("BenchmarkTest", "RMQ_SYS_TRACE_TOPIC", "CHECKPOINT_TOPIC", Layout.CLUSTER_NAME);

    private final Broker broker;
    private final Registrar registrar;
    private final ConsumerOffsets offsets;

    /** Makes the handlers for a broker. */
    public TopicRequests(Broker broker, Registrar registrar, ConsumerOffsets offsets) {
        this.broker = broker;
        this.registrar = registrar;
        this.offsets = offsets;
    }

    // Reference rocketmq#mqadmin: topics | `updateTopic`, `topicList`, `topicRoute`, `topicStatus`, `deleteTopic`
    /** Adds the handlers. */
    public void addTo(Handlers handlers) {
        handlers.on(RequestCode.UPDATE_AND_CREATE_TOPIC, this::create);
        handlers.on(RequestCode.DELETE_TOPIC_IN_BROKER, this::delete);
        handlers.answer(RequestCode.GET_TOPIC_CONFIG, this::describe);
    }

    private void create(Exchange exchange) {
        Frame request = exchange.request();
        String name = request.field("topic");
        TopicConfig.complaintAbout(name).ifPresent(complaint -> {
            throw invalid(complaint);
        });
        refuseSystemTopic(name);
        // Reference rocketmq#what-is-not-supported: The broker refuses a topic with the flag `order`, with the response
        // code 29 (`INVALID_PARAMETER`).
        if (request.field("order", "").equals("true")) {
            throw invalid("the testkit has no topics with the flag order; leave it out");
        }
        broker.topics()
                .put(new TopicConfig(
                        name,
                        queueCount(request, "readQueueNums"),
                        queueCount(request, "writeQueueNums"),
                        request.intField("perm"),
                        TopicAttributes.changed(broker.topics().find(name), request.field("attributes", ""))));
        registrar.whenRegistered(() -> exchange.answer(Frame.success().withRemark(Frame.LEFT_OVER_REMARK)));
    }

    private Frame describe(Frame request) {
        TopicConfig topic = broker.topics().find(request.field("topic"));
        if (topic == null) {
            throw new RequestException(
                    ResponseCode.TOPIC_NOT_EXIST, "No topic in this broker. topic: " + request.field("topic"));
        }
        return Frame.success()
                .withJson(new Description(
                        topic.attributes(),
                        false,
                        topic.perm(),
                        topic.readQueueCount(),
                        "SINGLE_TAG",
                        topic.name(),
                        0,
                        topic.writeQueueCount()));
    }

    /** The route stays until the tool deletes it on the name servers. A slave loses its queues when its master does. */
    private void delete(Exchange exchange) {
        String name = exchange.request().field("topic");
        if (name.isBlank()) {
            throw invalid("The specified topic is blank.");
        }
        refuseSystemTopic(name);
        if (broker.replication().isMaster() && TopicConfig.complaintAbout(name).isEmpty()) {
            try {
                broker.store().deleteQueues(name);
            } catch (DiskException refused) {
                throw new RequestException(ResponseCode.SYSTEM_ERROR, String.valueOf(refused.getMessage()));
            }
            broker.tell(new BrokerEvent.TopicDeleted(name, broker.store().endOffset()));
        }
        broker.topics().remove(name);
        offsets.removeTopic(name);
        broker.store().flush(isDurable -> registrar.whenRegistered(() -> exchange.answer(Frame.success())));
    }

    private void refuseSystemTopic(String name) {
        if (SYSTEM_TOPICS.contains(name)
                || SystemTopics.isOfBroker(name)
                || name.startsWith("rmq_sys_")
                || name.equals(broker.group())) {
            throw invalid("The topic[" + name + "] is conflict with system topic.");
        }
    }

    private static int queueCount(Frame request, String field) {
        int count = request.intField(field);
        if (count < 0 || count > MOST_QUEUES) {
            throw invalid(field + ": " + count + " (expected by the testkit: 0 to " + MOST_QUEUES + ")");
        }
        return count;
    }

    private static RequestException invalid(String remark) {
        return new RequestException(ResponseCode.INVALID_PARAMETER, remark);
    }

    record Description(
            Map<String, String> attributes,
            boolean order,
            int perm,
            int readQueueNums,
            String topicFilterType,
            String topicName,
            int topicSysFlag,
            int writeQueueNums) {}
}
