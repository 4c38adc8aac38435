package io.embeddedcluster.rabbitmq.internal.management;

import java.util.List;
import java.util.Map;

/**
 * An HTTP request.
 *
 * @param path the decoded segments, such as {@code api}, {@code queues} and {@code /}
 * @param query decoded
 * @param headers by their names in lower case
 * @param isOfOperator whether the request stands for a call of {@code rabbitmqctl}, which needs no login
 */
public record ApiRequest(
        String method,
        List<String> path,
        Map<String, String> query,
        Map<String, String> headers,
        String body,
        Listeners listeners,
        boolean isOfOperator) {

    /**
     * The facts about its ports that a node cannot see through its host.
     *
     * @param hasTls whether clients of AMQP must use TLS
     */
    public record Listeners(int httpPort, boolean hasTls) {

        String amqpProtocol() {
            return hasTls ? "amqp/ssl" : "amqp";
        }
    }
}
