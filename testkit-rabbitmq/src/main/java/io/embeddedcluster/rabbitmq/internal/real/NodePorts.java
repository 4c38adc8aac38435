package io.embeddedcluster.rabbitmq.internal.real;

import io.embeddedcluster.internal.host.NodeName;
import java.util.Map;

/**
 * The ports of one real node, all on 127.0.0.1.
 *
 * @param amqp the port at which the process listens for clients; only the testkit connects to it
 * @param distribution the port at which the process listens for other nodes
 * @param http the port of the management API
 * @param agent the port for the questions of the {@link NodeAgent}
 * @param mapper the port of the testkit at which the process finds its {@link PortMapper}
 * @param relays for each other node, the port of the testkit through which the process reaches this node
 */
record NodePorts(
        NodeName name, int amqp, int distribution, int http, int agent, int mapper, Map<NodeName, Integer> relays) {

    /** {@return the name that Erlang gives to a node} */
    static String erlangName(NodeName name) {
        return name.value() + "@localhost";
    }
}
