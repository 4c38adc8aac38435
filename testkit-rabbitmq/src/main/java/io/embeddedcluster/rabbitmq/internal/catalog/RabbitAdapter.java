package io.embeddedcluster.rabbitmq.internal.catalog;

import static io.embeddedcluster.internal.application.UrlParts.encoded;

import io.embeddedcluster.internal.catalog.ClientCalls;
import io.embeddedcluster.internal.catalog.ClientCalls.Call;
import io.embeddedcluster.internal.catalog.ClientCalls.Kind;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.MessageCounts;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.SystemAdapter;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.queue.Mishap;
import io.embeddedcluster.rabbitmq.internal.channel.Subjects;
import io.embeddedcluster.rabbitmq.internal.cluster.RabbitConfig;
import io.embeddedcluster.rabbitmq.internal.engine.RabbitEngine;
import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The moments of the clients of RabbitMQ, and what the nodes know about these clients. */
final class RabbitAdapter extends SystemAdapter {

    private static final ClientCalls CLIENT_CALLS = new ClientCalls(
            List.of(
                    Call.withTexts("com.rabbitmq.client.impl.ChannelN.basicPublish", "PUBLISH", 2),
                    Call.withTexts("com.rabbitmq.client.impl.ChannelN.basicGet", "GET", 1),
                    Call.withTexts("com.rabbitmq.client.impl.ChannelN.basicConsume", EdgeRequest.MESSAGE, 1),
                    Call.of("com.rabbitmq.client.impl.ChannelN.open", "CHANNEL_OPEN")
                            .as(Kind.PREPARING)),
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

    private final Operator operator;
    private final RabbitEngine engine;
    private final Clues clues;

    RabbitAdapter(Operator operator) {
        super("rabbitmq.nodes", operator.nodes());
        this.operator = operator;
        this.engine = operator.engine();
        this.clues = new Clues(engine);
    }

    @Override
    public Map<String, String> properties(Map<String, Integer> ports) {
        RabbitConfig config = engine.config();
        Map<String, String> properties = new LinkedHashMap<>(super.properties(ports));
        properties.put("rabbitmq.user", config.user());
        properties.put("rabbitmq.password", config.password());
        properties.put("rabbitmq.vhost", config.virtualHost());
        String url = (engine.trustedCertificate().isPresent() ? "amqps://" : "amqp://") + encoded(config.user()) + ":"
                + encoded(config.password()) + "@"
                + addresses(operator.nodes().get().subList(0, 1), ports) + "/" + encoded(config.virtualHost());
        Stream.of("rabbitmq.uri", "rabbitmq.url", "amqp.url").forEach(key -> properties.put(key, url));
        return properties;
    }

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
    public boolean mayLeadTo(RequestSubject target, String queue) {
        return target.kind().equals(Subjects.EXCHANGE) || super.mayLeadTo(target, queue);
    }

    /** A client acknowledges each delivery only once, while a message that it requeues can come for ever. */
    @Override
    public boolean showsProgress(String api) {
        return api.equals("ACK") || super.showsProgress(api);
    }

    @Override
    public Duration reconnectPause() {
        return RECONNECT_PAUSE;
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
    public List<FaultType> faultTypes() {
        return operator.seesInside() ? new QueueFaultTypes(operator).all() : List.of();
    }

    @Override
    public Optional<String> presence(EdgeRequest request) {
        return Optional.of(request.peer());
    }

    @Override
    public void expire(EdgeRequest request) {
        operator.missHeartbeats(request.peer());
    }

    /** The consumers must come back after a fault. */
    @Override
    public int population() {
        return operator.consumerCount();
    }

    @Override
    public Map<String, MessageCounts> messageCounts() {
        return engine.messageCounts();
    }

    /** A queue that is not durable loses its messages whatever their publishers ask for. */
    @Override
    public boolean hasLostUnsafeMessage(Collection<EdgeRequest> excused) {
        List<String> durable = engine.reader().queues().stream()
                .filter(QueueDefinition::isDurable)
                .map(queue -> queue.name().label())
                .toList();
        return clues.findings(Mishap.LOST.finding())
                .filter(loss -> durable.contains(loss.subject()))
                .anyMatch(loss -> excused.stream()
                        .noneMatch(send -> send.clientId().equals(loss.client())
                                || send.peer().endsWith(" " + loss.client())));
    }

    @Override
    public List<String> factsForCauses() {
        return clues.ofUndoneWork();
    }
}
