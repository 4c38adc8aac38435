package io.embeddedcluster.jms.internal.wire;

import io.embeddedcluster.jms.JmsBroker;
import io.embeddedcluster.jms.JmsCluster;
import jakarta.jms.ConnectionFactory;
import java.util.Arrays;
import java.util.List;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.artemis.jms.client.ActiveMQJMSConnectionFactory;
import org.apache.qpid.jms.JmsConnectionFactory;

/** A client with a broker that serves it. */
record Way(JmsBroker broker, Kind kind) {

    enum Kind {
        CORE,
        OPENWIRE,
        /** The cache is so small that its places are used again. */
        OPENWIRE_LOOSE,
        OPENWIRE_9_WITHOUT_CACHE,
        JAVAX,
        AMQP,
        STOMP
    }

    static List<Way> all() {
        return Arrays.stream(JmsBroker.values())
                .flatMap(broker -> Arrays.stream(Kind.values()).map(kind -> new Way(broker, kind)))
                .filter(way -> way.kind != Kind.CORE || way.broker == JmsBroker.ARTEMIS)
                .toList();
    }

    /** {@return a client that does not connect again} */
    Client connect(JmsCluster cluster, boolean isTransacted) throws Exception {
        return kind == Kind.STOMP
                ? new StompClient(cluster.active().address(), broker == JmsBroker.ARTEMIS, isTransacted)
                : new JmsClient(factory(url(cluster)), isTransacted);
    }

    /** {@return a client that connects again, unless it speaks STOMP} */
    Client connectWithFailover(JmsCluster cluster) throws Exception {
        String url = kind == Kind.CORE ? cluster.url() : kind == Kind.AMQP ? cluster.amqpUrl() : cluster.openWireUrl();
        return kind == Kind.STOMP ? connect(cluster, false) : new JmsClient(factory(url), false);
    }

    String url(JmsCluster cluster) {
        return (kind == Kind.AMQP ? "amqp://" : "tcp://") + cluster.active().address() + options();
    }

    private String options() {
        return switch (kind) {
            case OPENWIRE_LOOSE -> "?wireFormat.tightEncodingEnabled=false&wireFormat.cacheSize=128";
            case OPENWIRE_9_WITHOUT_CACHE -> "?wireFormat.cacheEnabled=false&wireFormat.version=9";
            default -> "";
        };
    }

    ConnectionFactory factory(String url) {
        return switch (kind) {
            case CORE -> new ActiveMQJMSConnectionFactory(url);
            case AMQP -> new JmsConnectionFactory(url);
            case JAVAX -> JavaxClient.factory(url);
            default -> new ActiveMQConnectionFactory(url);
        };
    }

    @Override
    public String toString() {
        return kind + " to " + broker;
    }
}
