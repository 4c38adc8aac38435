package io.embeddedcluster.junit5;

import io.embeddedcluster.internal.junit.InjectedResource;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;

/** Creates producers. They are idempotent and use {@code acks=all}, because these are defaults of Kafka's client. */
final class KafkaProducerProvider implements ResourceProvider {

    /** How long closing waits for records that are not yet acknowledged. If no broker runs, the records are never acknowledged. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    @Override
    public InjectedResource provide(ResourceRequest request) {
        KafkaProducer<?, ?> producer = new KafkaProducer<>(KafkaClientConfig.of(
                request, KafkaSerdes.serializers(request), "KafkaProducer", ProducerConfig.configDef()));
        // A producer shows its generated id only in its metrics.
        Set<String> ids = producer.metrics().keySet().stream()
                .flatMap(metric -> Stream.ofNullable(metric.tags().get("client-id")))
                .collect(Collectors.toSet());
        return new InjectedResource(producer, () -> producer.close(CLOSE_TIMEOUT))
                .asSenderOfTest(request.cluster(), sent -> ids.contains(sent.clientId()));
    }
}
