package io.embeddedcluster.dropin.internal.image;

import io.embeddedcluster.dropin.internal.served.KafkaSetup;
import io.embeddedcluster.internal.catalog.SystemAdapter;
import io.embeddedcluster.internal.engine.real.LinkedBroker;
import io.embeddedcluster.internal.fault.kafka.LinkedKafkaAdapter;
import io.embeddedcluster.internal.world.BrokerLink;
import io.embeddedcluster.rabbitmq.internal.catalog.RabbitTraffic;
import io.embeddedcluster.rabbitmq.internal.real.RabbitRelay;
import io.embeddedcluster.redis.internal.catalog.RedisTraffic;
import io.embeddedcluster.redis.internal.real.RedisRelay;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Knows the brokers in Docker by their ports and variables, so that a team's own image gets a link too. */
public final class BrokerPorts {
    // Reference drop-in#protocols-of-the-proxy: 6379 | Redis. The proxy passes the commands of Redis modules on, but a
    // fault cannot select such a command
    private static final int REDIS = 6379;
    // Reference drop-in#protocols-of-the-proxy: 5672, except in ActiveMQ's images | AMQP 0-9-1
    private static final int AMQP = 5672;
    private static final int KAFKA = 9092;
    private static final int ZOOKEEPER = 2181;

    /** The ports of OpenWire, STOMP, MQTT, NATS, Pulsar, and of AMQP with TLS. */
    private static final Set<Integer> OF_OTHER_BROKERS = Set.of(61616, 61613, 1883, 4222, 6650, 5671);

    private BrokerPorts() {}

    // Reference drop-in#links-to-brokers-in-docker: TLS to Kafka, or on the ports 6379 and 5672 | The proxy cannot read
    // the encrypted requests. So faults can hit a connection, but not a single request
    // Reference drop-in#links-to-brokers-in-docker: Kafka with SASL | The proxy has no login, so it cannot remove a
    // killed consumer from its group. Your test must wait until the broker does so, after the session timeout
    /**
     * Returns the link for a port of a container; empty if no broker is known there.
     *
     * @param server the published address
     */
    public static Optional<BrokerLink> link(ImageName image, Map<String, String> variables, int port, String server) {
        // Reference drop-in#protocols-of-the-proxy: the port of a listener in `KAFKA_LISTENERS` or
        // `KAFKA_CFG_LISTENERS`, or 9092 if the name of the image contains `kafka` or `redpanda` | Kafka
        String listeners = variables.getOrDefault(
                "KAFKA_LISTENERS",
                variables.getOrDefault(
                        "KAFKA_CFG_LISTENERS", image.is(".*(kafka|redpanda).*") ? "PLAINTEXT://:" + KAFKA : ""));
        if (new KafkaSetup(Map.of("listeners", listeners)).ports().containsValue(port)) {
            LinkedBroker broker = new LinkedBroker(server);
            return Optional.of(new BrokerLink(
                    "broker", host -> Optional.of(broker.relay(host)), link -> new LinkedKafkaAdapter(broker, link)));
        } else if (port == REDIS) {
            return Optional.of(new BrokerLink(
                    "redis",
                    host -> Optional.of(RedisRelay.on(host)),
                    link -> new SystemAdapter("redis.nodes", link, new RedisTraffic())));
        } else if (port == AMQP && !image.is(Images.JMS)) {
            return Optional.of(new BrokerLink(
                    "rabbit",
                    host -> Optional.of(RabbitRelay.on(host)),
                    link -> new SystemAdapter("rabbitmq.nodes", link, new RabbitTraffic())));
        }
        // Reference drop-in#protocols-of-the-proxy: 1883 (MQTT), 4222 (NATS), 5671 (AMQP with TLS), 6650 (Pulsar),
        // 61613 (STOMP), 61616 (OpenWire), ZooKeeper's 2181, and ActiveMQ's 5672 | None. The proxy only passes the
        // bytes on, so faults can hit a connection, but not a single request
        return Optional.of(BrokerLink.ofBytes("port" + port))
                .filter(any -> port == AMQP
                        || OF_OTHER_BROKERS.contains(port)
                        || (port == ZOOKEEPER && image.is(Images.ZOOKEEPER)));
    }
}
