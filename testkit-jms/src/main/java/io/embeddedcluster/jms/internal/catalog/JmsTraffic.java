package io.embeddedcluster.jms.internal.catalog;

import io.embeddedcluster.internal.catalog.ClientCalls;
import io.embeddedcluster.internal.catalog.ClientCalls.Call;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.SystemTraffic;
import io.embeddedcluster.internal.edge.EdgeRequest;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** The moments of the clients of a JMS broker. */
final class JmsTraffic extends SystemTraffic {
    private static final ClientCalls CLIENT_CALLS = new ClientCalls(
            List.of(
                    Call.of("org.apache.activemq.ActiveMQSession.send", "SEND", "getPhysicalName"),
                    Call.of(
                            "org.apache.activemq.artemis.jms.client.ActiveMQMessageProducer.doSendx",
                            "SEND",
                            "getAddress"),
                    Call.of("org.apache.qpid.jms.JmsSession.send", "SEND", "getAddress"),
                    Call.of(
                            "org.apache.activemq.ActiveMQSession.createConsumer",
                            EdgeRequest.MESSAGE,
                            "getPhysicalName"),
                    Call.of(
                            "org.apache.activemq.artemis.jms.client.ActiveMQSession.createConsumer",
                            EdgeRequest.MESSAGE,
                            "getAddress"),
                    Call.of("org.apache.qpid.jms.JmsSession.createConsumer", EdgeRequest.MESSAGE, "getAddress")),
            Set.of(
                    "org.apache.activemq.ActiveMQMessageConsumer.beforeMessageIsConsumed",
                    "org.apache.activemq.artemis.jms.client.ActiveMQMessage.doBeforeReceive",
                    "org.apache.qpid.jms.JmsMessageConsumer.copy"),
            Set.of(
                    "org.apache.activemq.ActiveMQMessageConsumer.receive",
                    "org.apache.activemq.artemis.jms.client.ActiveMQMessageConsumer.receive",
                    "org.apache.qpid.jms.JmsMessageConsumer.receive",
                    "org.springframework.jms.core.JmsTemplate.receiveSelected"));

    private static final Set<String> STARTING = Set.of("CONNECT");

    /** The default of Spring's listener containers. The clients of the brokers wait less. */
    private static final Duration RECONNECT_PAUSE = Duration.ofSeconds(5);

    /** A commit shows no progress, because a transacted listener container also commits after each wait in vain. */
    @Override
    public RequestRole role(String api) {
        return switch (api) {
            case "SEND" -> RequestRole.SENDS;
            case "SUBSCRIBE" -> RequestRole.SUBSCRIBES;
            case EdgeRequest.MESSAGE -> RequestRole.DELIVERS;
            case "ACKNOWLEDGE", "PREPARE", "COMMIT", "ROLLBACK" -> RequestRole.CONFIRMS;
            default -> RequestRole.NONE;
        };
    }

    @Override
    public boolean startsClient(String api) {
        return STARTING.contains(api);
    }

    @Override
    public List<String> libraryPackages() {
        return List.of("org.apache.activemq.", "org.apache.qpid.jms.", "org.springframework.jms.");
    }

    @Override
    public ClientCalls clientCalls() {
        return CLIENT_CALLS;
    }

    /** A consumer gets many messages at once, so only its acknowledgements show that it still works. */
    @Override
    public boolean showsProgress(String api) {
        return api.equals("ACKNOWLEDGE") || super.showsProgress(api);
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
        return Set.of("io.embeddedcluster.jms.JmsCluster.messages");
    }
}
