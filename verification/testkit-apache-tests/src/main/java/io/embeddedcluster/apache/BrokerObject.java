package io.embeddedcluster.apache;

import io.embeddedcluster.Broker;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import kafka.server.KafkaBroker;
import org.apache.kafka.metadata.BrokerState;

/** An embedded broker with the Java interface of a real one. It can only start and stop, and say where and whether it runs. */
final class BrokerObject {

    private BrokerObject() {}

    static KafkaBroker of(Broker broker) {
        return (KafkaBroker) Proxy.newProxyInstance(
                BrokerObject.class.getClassLoader(),
                new Class<?>[] {KafkaBroker.class},
                (proxy, method, arguments) -> call(broker, method));
    }

    private static Object call(Broker broker, Method method) {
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
            default -> throw new UnsupportedOperationException("the object of a real broker: " + method.getName());
        }
        return null;
    }

    static int port(Broker broker) {
        String address = broker.address();
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }
}
