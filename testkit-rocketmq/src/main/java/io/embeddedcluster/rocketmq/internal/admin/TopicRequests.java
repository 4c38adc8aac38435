package io.embeddedcluster.rocketmq.internal.admin;

import io.embeddedcluster.rocketmq.internal.broker.Broker;
import io.embeddedcluster.rocketmq.internal.broker.TopicConfig;
import io.embeddedcluster.rocketmq.internal.config.Layout;
import io.embeddedcluster.rocketmq.internal.connection.Exchange;
import io.embeddedcluster.rocketmq.internal.connection.Handlers;
import io.embeddedcluster.rocketmq.internal.route.Registrar;
import io.embeddedcluster.rocketmq.internal.store.SystemTopics;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import io.embeddedcluster.rocketmq.internal.wire.RequestCode;
import io.embeddedcluster.rocketmq.internal.wire.RequestException;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import java.util.Set;

/** Creates and changes topics. */
public final class TopicRequests {

    private static final int MOST_QUEUES = 1024;
    private static final Set<String> SYSTEM_TOPICS = Set.of(
            SystemTopics.AUTO_CREATE, "BenchmarkTest", "RMQ_SYS_TRACE_TOPIC", "CHECKPOINT_TOPIC", Layout.CLUSTER_NAME);

    private final Broker broker;
    private final Registrar registrar;

    /** Makes the handlers for a broker. */
    public TopicRequests(Broker broker, Registrar registrar) {
        this.broker = broker;
        this.registrar = registrar;
    }

    /** Adds the handlers. */
    public void addTo(Handlers handlers) {
        handlers.on(RequestCode.UPDATE_AND_CREATE_TOPIC, this::create);
    }

    private void create(Exchange exchange) {
        Frame request = exchange.request();
        String name = request.field("topic");
        TopicConfig.complaintAbout(name).ifPresent(complaint -> {
            throw invalid(complaint);
        });
        if (SYSTEM_TOPICS.contains(name)
                || SystemTopics.isReserved(name)
                || name.startsWith("rmq_sys_")
                || name.equals(broker.group())) {
            throw invalid("The topic[" + name + "] is conflict with system topic.");
        }
        if (request.field("order", "").equals("true")
                || !request.field("attributes", "").isEmpty()) {
            throw invalid("the testkit has no topics with attributes or with the flag order; leave both out");
        }
        broker.topics()
                .put(new TopicConfig(
                        name,
                        queueCount(request, "readQueueNums"),
                        queueCount(request, "writeQueueNums"),
                        request.intField("perm")));
        registrar.whenRegistered(() -> exchange.answer(Frame.success().withRemark(Frame.LEFT_OVER_REMARK)));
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
}
