package io.embeddedcluster.jms.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.RequestLog;
import io.embeddedcluster.jms.JmsRequest;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The edge sees the same requests in all protocols. */
class RelayTest extends WireTestBase {

    @ParameterizedTest
    @MethodSource("io.embeddedcluster.jms.internal.wire.Way#all")
    void edgeSeesEachRequestAndDeliveryWithItsDestination(Way way) throws Exception {
        Map<JmsRequest, RequestLog> logs = new TreeMap<>();
        Arrays.stream(JmsRequest.values())
                .forEach(kind -> logs.put(kind, faults(way).request(kind).record()));
        RequestLog deliveries = faults(way).messages().record();
        RequestLog ofTopic =
                faults(way).request(JmsRequest.SEND).topic(topic.name()).record();
        RequestLog ofSubscription =
                faults(way).request(JmsRequest.SUBSCRIBE).topic(topic.name()).record();
        String large = "x".repeat(300_000);

        Client transacted = connect(way, true);
        transacted.send(queue, "undone");
        transacted.rollback();
        transacted.send(queue, large);
        transacted.commit();
        Client client = connect(way, false);
        client.subscribe(topic);
        client.send(topic, "news");
        assertThat(client.receive()).isEqualTo("news");
        Client consumer = connect(way, false);
        consumer.subscribe(queue);
        assertThat(consumer.receive()).isEqualTo(large);
        awaitStored(way);

        String q = queue.name();
        String t = topic.name();
        assertThat(logs.get(JmsRequest.CONNECT).requests()).hasSize(3);
        assertThat(subjects(logs.get(JmsRequest.SEND))).containsExactly(q, q, t);
        assertThat(subjects(logs.get(JmsRequest.ROLLBACK))).containsExactly(q);
        assertThat(subjects(logs.get(JmsRequest.COMMIT))).containsExactly(q);
        assertThat(subjects(logs.get(JmsRequest.SUBSCRIBE))).containsExactly(t, q);
        assertThat(subjects(deliveries)).containsExactly(t, q);
        assertThat(subjects(logs.get(JmsRequest.ACKNOWLEDGE))).containsExactly(t, q);
        assertThat(List.of(ofTopic.timesFired(), ofSubscription.timesFired())).containsOnly(1L);
        assertThat(cluster(way).history().operations())
                .filteredOn(operation -> operation.subject().equals(t))
                .map(operation -> operation.function() + " " + operation.outcome())
                .containsExactly("subscribe OK", "send OK", "deliver OK", "acknowledge INFO");
    }

    private static List<String> subjects(@Nullable RequestLog log) {
        return Objects.requireNonNull(log).requests().stream()
                .map(request -> String.join(",", request.subjects()))
                .toList();
    }
}
