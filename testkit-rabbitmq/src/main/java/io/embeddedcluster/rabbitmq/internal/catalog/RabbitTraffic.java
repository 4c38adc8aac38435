package io.embeddedcluster.rabbitmq.internal.catalog;

import io.embeddedcluster.internal.catalog.ClientCalls;
import io.embeddedcluster.internal.catalog.ClientCalls.Call;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.SystemTraffic;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.rabbitmq.internal.channel.Subjects;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** The moments of the clients of RabbitMQ. */
public final class RabbitTraffic extends SystemTraffic {
    private static final ClientCalls CLIENT_CALLS = new ClientCalls(
            List.of(
                    Call.withTexts("com.rabbitmq.client.impl.ChannelN.basicPublish", "PUBLISH", 2),
                    Call.withTexts("com.rabbitmq.client.impl.ChannelN.basicGet", "GET", 1),
                    Call.withTexts("com.rabbitmq.client.impl.ChannelN.basicConsume", EdgeRequest.MESSAGE, 1)),
            Set.of(
                    "com.rabbitmq.client.impl.ChannelN.basicGet",
                    "com.rabbitmq.client.impl.ConsumerWorkService$WorkPoolRunnable.run",
                    "org.springframework.amqp.rabbit.listener.AbstractMessageListenerContainer.executeListener"),
            Set.of(
                    "org.springframework.amqp.rabbit.core.RabbitTemplate.receive",
                    "org.springframework.amqp.rabbit.core.RabbitTemplate.receiveAndConvert"));
    private static final Set<String> STARTING =
            Set.of("CHANNEL_OPEN", "EXCHANGE_DECLARE", "QUEUE_DECLARE", "QUEUE_BIND");
    /** The default of amqp-client and of Spring's listener containers. */
    private static final Duration RECONNECT_PAUSE = Duration.ofSeconds(5);

    /** Keeps no state. */
    public RabbitTraffic() {}

    @Override
    public RequestRole role(String api) {
        return switch (api) {
            case "PUBLISH" -> RequestRole.SENDS;
            case "GET" -> RequestRole.RECEIVES;
            case "CONSUME" -> RequestRole.SUBSCRIBES;
            case EdgeRequest.MESSAGE -> RequestRole.DELIVERS;
            case "TX_COMMIT" -> RequestRole.WRITES;
            case "ACK", "NACK", "REJECT" -> RequestRole.CONFIRMS;
            default -> RequestRole.NONE;
        };
    }

    @Override
    public List<String> libraryPackages() {
        return List.of("com.rabbitmq.client.", "org.springframework.amqp.");
    }

    @Override
    public ClientCalls clientCalls() {
        return CLIENT_CALLS;
    }

    @Override
    public boolean startsClient(String api) {
        return STARTING.contains(api);
    }

    @Override
    public boolean isRouted(RequestSubject target) {
        return target.kind().equals(Subjects.EXCHANGE);
    }

    /** A client acknowledges each delivery only once, while a message that it requeues can come for ever. */
    @Override
    public boolean showsProgress(String api) {
        return api.equals("ACK") || super.showsProgress(api);
    }

    @Override
    public boolean sharesBlockingSockets() {
        return true;
    }

    @Override
    public Duration reconnectPause() {
        return RECONNECT_PAUSE;
    }

    @Override
    public Set<String> readingHandles() {
        return Set.of(
                "io.embeddedcluster.rabbitmq.RabbitCluster.messages",
                "io.embeddedcluster.rabbitmq.RabbitCluster.messageCount");
    }
}
