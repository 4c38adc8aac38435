package io.embeddedcluster.rocketmq.internal.catalog;

import io.embeddedcluster.internal.catalog.ClientCalls;
import io.embeddedcluster.internal.catalog.ClientCalls.Call;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.SystemTraffic;
import io.embeddedcluster.internal.edge.EdgeRequest;
import java.util.List;
import java.util.Set;

/** The moments of the clients of RocketMQ. */
final class RocketMqTraffic extends SystemTraffic {
    private static final ClientCalls CLIENT_CALLS = new ClientCalls(
            List.of(
                    Call.of("org.apache.rocketmq.client.producer.DefaultMQProducer.send", "SEND", "getTopic"),
                    Call.of("org.apache.rocketmq.client.producer.DefaultMQProducer.sendOneway", "SEND", "getTopic"),
                    Call.of("org.apache.rocketmq.client.producer.DefaultMQProducer.request", "SEND", "getTopic"),
                    Call.of(
                            "org.apache.rocketmq.client.producer.TransactionMQProducer.sendMessageInTransaction",
                            "SEND",
                            "getTopic")),
            Set.of(
                    "org.apache.rocketmq.client.consumer.DefaultLitePullConsumer.poll",
                    "org.apache.rocketmq.client.impl.consumer.ConsumeMessageConcurrentlyService$ConsumeRequest.run",
                    "org.apache.rocketmq.client.impl.consumer.ConsumeMessageOrderlyService$ConsumeRequest.run"),
            Set.of("org.apache.rocketmq.client.consumer.DefaultLitePullConsumer.poll"));

    private static final Set<String> STARTING = Set.of("ROUTE", "HEARTBEAT", "QUERY_OFFSET", "LOCK");

    @Override
    public RequestRole role(String api) {
        return switch (api) {
            case "SEND" -> RequestRole.SENDS;
            case "PULL" -> RequestRole.RECEIVES;
            case "END_TRANSACTION" -> RequestRole.WRITES;
            case "SEND_BACK", "COMMIT_OFFSET", EdgeRequest.MESSAGE -> RequestRole.CONFIRMS;
            default -> RequestRole.NONE;
        };
    }

    @Override
    public boolean startsClient(String api) {
        return STARTING.contains(api);
    }

    @Override
    public List<String> libraryPackages() {
        return List.of("org.apache.rocketmq.client.", "org.apache.rocketmq.spring.core.");
    }

    @Override
    public ClientCalls clientCalls() {
        return CLIENT_CALLS;
    }

    @Override
    public Set<String> readingHandles() {
        return Set.of("io.embeddedcluster.rocketmq.RocketMqCluster.messages");
    }
}
