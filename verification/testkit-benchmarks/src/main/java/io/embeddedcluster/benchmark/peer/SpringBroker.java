package io.embeddedcluster.benchmark.peer;

import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;

/** The broker that {@code @EmbeddedKafka} of spring-kafka-test starts. */
final class SpringBroker implements Servers {

    private final EmbeddedKafkaKraftBroker broker = new EmbeddedKafkaKraftBroker(1, 1);

    SpringBroker() {
        // With transactions, users must set these configs too.
        broker.brokerProperty("transaction.state.log.replication.factor", "1");
        broker.brokerProperty("transaction.state.log.min.isr", "1");
        broker.afterPropertiesSet();
    }

    @Override
    public String addresses() {
        return broker.getBrokersAsString();
    }

    @Override
    public void close() {
        broker.destroy();
    }
}
