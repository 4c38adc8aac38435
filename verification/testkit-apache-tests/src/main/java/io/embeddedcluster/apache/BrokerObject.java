package io.embeddedcluster.apache;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import kafka.server.KafkaBroker;
import org.apache.kafka.common.Node;
import org.apache.kafka.metadata.BrokerState;
import org.apache.kafka.metadata.MetadataCache;

/** An embedded broker with the Java interface of a real one. It can only start and stop, and say where and whether brokers run. */
final class BrokerObject {

    private BrokerObject() {}

    static KafkaBroker of(Cluster cluster, Broker broker) {
        return (KafkaBroker) Proxy.newProxyInstance(
                BrokerObject.class.getClassLoader(),
                new Class<?>[] {KafkaBroker.class},
                (proxy, method, arguments) -> call(cluster, broker, method));
    }

    private static Object call(Cluster cluster, Broker broker, Method method) {
        switch (method.getName()) {
            case "startup" -> broker.start();
            case "shutdown" -> broker.shutdown();
            case "awaitShutdown" -> {} // shutdown() has waited
            case "isShutdown" -> {
                return !broker.isRunning();
            }
            case "brokerState" -> {
                return broker.isRunning() ? BrokerState.RUNNING : BrokerState.NOT_RUNNING;
            }
            case "boundPort" -> {
                return port(broker);
            }
            case "metadataCache" -> {
                return metadataOf(cluster);
            }
            default -> throw new UnsupportedOperationException("the object of a real broker: " + method.getName());
        }
        return null;
    }

    /** Knows only which brokers run. */
    private static Object metadataOf(Cluster cluster) {
        return Proxy.newProxyInstance(
                BrokerObject.class.getClassLoader(),
                new Class<?>[] {MetadataCache.class},
                (proxy, method, arguments) -> {
                    if (!method.getName().equals("getAliveBrokerNodes")) {
                        throw new UnsupportedOperationException("the metadata of a real broker: " + method.getName());
                    }
                    return cluster.brokers().stream()
                            .filter(Broker::isRunning)
                            .map(broker -> new Node(broker.id(), "127.0.0.1", port(broker)))
                            .toList();
                });
    }

    static int port(Broker broker) {
        String address = broker.address();
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }
}
