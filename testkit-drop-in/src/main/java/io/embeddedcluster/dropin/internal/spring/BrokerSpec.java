package io.embeddedcluster.dropin.internal.spring;

import io.embeddedcluster.ClusterBuilder;
import io.embeddedcluster.SecurityProtocol;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.dropin.internal.served.KafkaSetup;
import io.embeddedcluster.dropin.internal.served.Settings;
import io.embeddedcluster.internal.config.WrongInputException;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.io.support.PropertiesLoaderUtils;
import org.springframework.kafka.test.context.EmbeddedKafka;

/**
 * Reads {@code @EmbeddedKafka}.
 *
 * @param placeholders replaces the placeholders in a text
 */
record BrokerSpec(EmbeddedKafka annotation, UnaryOperator<String> placeholders) {
    private static final int MOST_TRANSACTION_REPLICAS = 3;

    List<String> topics() {
        return Stream.of(annotation.topics()).map(placeholders).toList();
    }

    /** {@return the configs of the annotation, over those of its file, over Spring Kafka's defaults} */
    KafkaSetup setup() {
        Properties all = new Properties();
        all.putAll(Map.of(
                "num.partitions", Integer.toString(annotation.partitions()),
                "default.replication.factor", Integer.toString(annotation.count()),
                "offsets.topic.replication.factor", Integer.toString(annotation.count()),
                "transaction.state.log.replication.factor",
                        Integer.toString(Math.min(MOST_TRANSACTION_REPLICAS, annotation.count())),
                "group.initial.rebalance.delay.ms", "0"));
        try {
            if (!annotation.brokerPropertiesLocation().isBlank()) {
                PropertiesLoaderUtils.fillProperties(
                        all,
                        new DefaultResourceLoader()
                                .getResource(placeholders.apply(annotation.brokerPropertiesLocation())));
            }
            for (String pair : annotation.brokerProperties()) {
                all.load(new StringReader(placeholders.apply(pair)));
            }
        } catch (IOException e) {
            throw new WrongInputException("brokerPropertiesLocation: " + e.getMessage(), e);
        }
        return new KafkaSetup(all.stringPropertyNames().stream()
                .collect(Collectors.toMap(
                        name -> name,
                        name -> placeholders.apply(all.getProperty(name)).strip())));
    }

    // Reference drop-in#embeddedkafka: the attributes `partitions` and `ports` | They apply as with Spring's own
    // broker. If a listener in the broker properties has a fixed port, the testkit uses this port and ignores `ports`
    /** {@return the ports that the test has chosen, in the order of the brokers} A listener has priority, as in Kafka. */
    List<Integer> fixedPorts(KafkaSetup setup) {
        List<Integer> ofListeners = setup.ports().values().stream()
                .filter(port -> port != 0)
                .distinct()
                .toList();
        return ofListeners.isEmpty()
                ? IntStream.of(annotation.ports())
                        .filter(port -> port != 0)
                        .boxed()
                        .toList()
                : ofListeners;
    }

    /** {@return the fixed port of ZooKeeper; Spring Kafka 4 has no such attribute} */
    Optional<Integer> zookeeperPort() {
        return Optional.ofNullable((Integer) AnnotationUtils.getValue(annotation, "zookeeperPort"))
                .filter(port -> port != 0);
    }

    /** {@return whether Spring's own broker would use ZooKeeper} Spring Kafka 3.0 has only such brokers, and Spring Kafka 4 has only brokers with KRaft. */
    boolean usesZooKeeper() {
        return AnnotationUtils.getValue(annotation, "zookeeperPort") != null
                && !Objects.equals(AnnotationUtils.getValue(annotation, "kraft"), true);
    }

    /** {@return a builder for the brokers and their topics} */
    ClusterBuilder builder(KafkaSetup setup) {
        setup.ports().keySet().stream()
                .filter(name -> setup.protocol(name) != SecurityProtocol.PLAINTEXT)
                .findFirst()
                .ifPresent(name -> {
                    throw new IllegalArgumentException("the listener " + name + " has the protocol "
                            + setup.protocol(name) + " (expected: PLAINTEXT)");
                });
        int count = annotation.count() == 1 ? Settings.brokersForOne() : annotation.count();
        ClusterBuilder builder = setup.builder(annotation.count(), count).firstBrokerId(0);
        ProjectKafka.applyTo(builder, setup);
        topics().stream()
                .distinct()
                .forEach(topic -> builder.topic(TopicSpec.of(topic, annotation.partitions(), count)));
        return builder;
    }
}
