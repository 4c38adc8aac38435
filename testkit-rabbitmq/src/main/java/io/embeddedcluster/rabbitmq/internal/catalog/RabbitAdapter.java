package io.embeddedcluster.rabbitmq.internal.catalog;

import static io.embeddedcluster.internal.application.UrlParts.encoded;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.MessageCounts;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.SystemAdapter;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.queue.Mishap;
import io.embeddedcluster.rabbitmq.internal.cluster.RabbitConfig;
import io.embeddedcluster.rabbitmq.internal.engine.RabbitEngine;
import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The faults of the nodes of RabbitMQ, and the state of their clients. */
final class RabbitAdapter extends SystemAdapter {

    private final Operator operator;
    private final RabbitEngine engine;
    private final Clues clues;

    RabbitAdapter(Operator operator) {
        super("rabbitmq.nodes", operator.nodes(), new RabbitTraffic());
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
    public Map<Place, MessageCounts> messageCounts() {
        return engine.messageCounts();
    }

    /** A queue that is not durable loses its messages whatever their publishers ask for. */
    @Override
    public List<Predicate<EdgeRequest>> sendersOfUnsafeLosses() {
        List<String> durable = engine.reader().queues().stream()
                .filter(QueueDefinition::isDurable)
                .map(queue -> queue.name().label())
                .toList();
        return clues.findings(Mishap.LOST.finding())
                .filter(loss -> durable.contains(loss.subject()))
                .<Predicate<EdgeRequest>>map(loss -> send ->
                        send.clientId().equals(loss.client()) || send.peer().endsWith(" " + loss.client()))
                .toList();
    }

    @Override
    public List<String> factsForCauses() {
        return clues.ofUndoneWork();
    }
}
