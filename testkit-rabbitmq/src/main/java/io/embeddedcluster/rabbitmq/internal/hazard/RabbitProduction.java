package io.embeddedcluster.rabbitmq.internal.hazard;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.hazard.Hazard;
import io.embeddedcluster.internal.hazard.Production;
import io.embeddedcluster.internal.hazard.RequestRole;
import io.embeddedcluster.rabbitmq.internal.channel.Channel;
import io.embeddedcluster.rabbitmq.internal.connection.ClientConnection;
import io.embeddedcluster.rabbitmq.internal.engine.RabbitEngine;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The moments of the clients of RabbitMQ, and the hazards at these moments. */
public final class RabbitProduction extends Production {

    /** The error with which a fault refuses a message. */
    public static final String NACK = "a nack";

    private final RabbitEngine engine;

    /** Describes a running cluster. */
    public RabbitProduction(RabbitEngine engine, Supplier<List<ClusterNode>> nodes) {
        super("rabbitmq.nodes", nodes);
        this.engine = engine;
    }

    @Override
    public RequestRole role(String api) {
        return switch (api) {
            case "PUBLISH" -> RequestRole.SENDS;
            case "GET" -> RequestRole.RECEIVES;
            case "TX_COMMIT" -> RequestRole.WRITES;
            case "ACK", "NACK", "REJECT", EdgeRequest.MESSAGE -> RequestRole.CONFIRMS;
            default -> RequestRole.NONE;
        };
    }

    @Override
    public List<String> clientPackages() {
        return List.of("com.rabbitmq.client.", "org.springframework.amqp.");
    }

    @Override
    public List<Hazard> hazards() {
        return List.of(Hazard.before("nack", 3, "{node} refused the message", Hazard.anyOf("PUBLISH"))
                .decides(new Verdict.AnswerWithError(NACK))
                .with(Hazard.Trait.LEAVES_NO_TRACE, Hazard.Trait.SPARES_INPUT));
    }

    @Override
    public Optional<String> presence(EdgeRequest request) {
        return Optional.of(request.peer());
    }

    @Override
    public void expire(EdgeRequest request) {
        engine.reader().askAll(node -> {
            node.connections().stream()
                    .filter(connection -> connection.peer().equals(request.peer()))
                    .forEach(ClientConnection::missHeartbeats);
            return true;
        });
    }

    /** A consumer is what must come back after a fault. */
    @Override
    public int population() {
        return engine
                .reader()
                .askAll(node -> node.connections().stream()
                        .flatMap(connection -> connection.channels().stream())
                        .mapToInt(Channel::consumerCount)
                        .sum())
                .stream()
                .mapToInt(count -> count)
                .sum();
    }
}
