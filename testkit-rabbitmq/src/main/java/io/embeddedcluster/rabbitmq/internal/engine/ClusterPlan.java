package io.embeddedcluster.rabbitmq.internal.engine;

import io.embeddedcluster.rabbitmq.internal.cluster.RabbitConfig;
import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import java.util.List;
import java.util.Optional;

/**
 * The cluster that a test has asked for.
 *
 * @param queues the queues to declare, after the import of the definitions
 * @param definitions the text of a file that RabbitMQ has exported
 * @param hasTls whether clients of AMQP must use TLS
 * @param firstPort the AMQP port of the first node; 0 for any free port
 * @param firstHttpPort the port of the first node's management API; 0 for any free port
 * @param warnings what a user may not expect of the given files
 */
public record ClusterPlan(
        int nodeCount,
        RabbitConfig config,
        List<ClientMethod.DeclareQueue> queues,
        Optional<String> definitions,
        boolean hasTls,
        int firstPort,
        int firstHttpPort,
        List<String> warnings) {

    /** Copies the lists. */
    public ClusterPlan {
        queues = List.copyOf(queues);
        warnings = List.copyOf(warnings);
    }

    /** {@return the port for the management API of the node with this number; 0 for any free port} */
    public int httpPort(int number) {
        return number == 1 ? firstHttpPort : 0;
    }
}
