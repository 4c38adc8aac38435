package io.embeddedcluster.internal.fault.kafka;

import io.embeddedcluster.internal.catalog.ClientCalls;
import io.embeddedcluster.internal.catalog.ClientCalls.Call;
import io.embeddedcluster.internal.catalog.ClientCalls.Kind;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.SystemTraffic;
import io.embeddedcluster.internal.edge.EdgeRequest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The moments of the clients of brokers and quorum nodes. */
public final class KafkaTraffic extends SystemTraffic {
    private static final ClientCalls CLIENT_CALLS = new ClientCalls(
            Stream.concat(
                            AdminRequests.calls(),
                            Stream.of(
                                    Call.of(
                                                    "org.apache.kafka.clients.producer.KafkaProducer.send",
                                                    "PRODUCE",
                                                    "topic",
                                                    "getClientId")
                                            .as(Kind.BATCHED),
                                    Call.of(
                                                    "org.apache.kafka.clients.producer.internals.ProducerInterceptors.onAcknowledgement",
                                                    "PRODUCE",
                                                    "topic")
                                            .as(Kind.RESULT),
                                    Call.of(
                                                    "org.apache.kafka.clients.producer.internals.ProducerInterceptors.onSendError",
                                                    "PRODUCE",
                                                    "topic")
                                            .as(Kind.RESULT),
                                    Call.of(
                                            "org.apache.kafka.clients.consumer.KafkaConsumer.poll",
                                            "FETCH",
                                            "clientId",
                                            "getClientId"),
                                    Call.of(
                                            "org.apache.kafka.clients.consumer.KafkaShareConsumer.poll",
                                            "SHARE_FETCH",
                                            "clientId")))
                    .toList(),
            Set.of(
                    "org.apache.kafka.clients.consumer.internals.ConsumerInterceptors.onConsume",
                    "org.apache.kafka.clients.consumer.KafkaShareConsumer.poll"),
            Set.of(
                    "org.apache.kafka.clients.consumer.KafkaConsumer.poll",
                    "org.apache.kafka.clients.consumer.KafkaShareConsumer.poll"));
    private static final Set<String> STARTING = Set.of(
            "METADATA",
            "JOIN_GROUP",
            "CONSUMER_GROUP_HEARTBEAT",
            "OFFSET_FETCH",
            "LIST_OFFSETS",
            "INIT_PRODUCER_ID",
            "CREATE_TOPICS",
            "CONNECT",
            "ADD_WATCH");
    static final String GROUP = "group";
    static final Set<String> ZNODE_WRITES =
            Set.of("CREATE", "CREATE2", "CREATE_CONTAINER", "CREATE_TTL", "SET_DATA", "DELETE", "MULTI");
    static final Set<String> ZNODE_READS = Set.of("GET_DATA", "GET_CHILDREN", "GET_CHILDREN2", "EXISTS");
    private static final Set<String> CONFIRMING =
            Set.of("OFFSET_COMMIT", "TXN_OFFSET_COMMIT", "END_TXN", "SHARE_ACKNOWLEDGE", EdgeRequest.MESSAGE);

    /** Keeps no state. */
    public KafkaTraffic() {}

    @Override
    public RequestRole role(String api) {
        return switch (api) {
            case "PRODUCE" -> RequestRole.SENDS;
            case "FETCH", "SHARE_FETCH" -> RequestRole.RECEIVES;
            default ->
                ZNODE_WRITES.contains(api)
                        ? RequestRole.WRITES
                        : CONFIRMING.contains(api)
                                ? RequestRole.CONFIRMS
                                : ZNODE_READS.contains(api)
                                        ? RequestRole.READS
                                        : RegistryRequests.role(api)
                                                .or(() -> AdminRequests.role(api))
                                                .orElse(RequestRole.NONE);
        };
    }

    @Override
    public boolean isAdministration(String api) {
        return AdminRequests.role(api).isPresent();
    }

    @Override
    public List<String> libraryPackages() {
        return List.of(
                "org.apache.kafka.clients.",
                "org.apache.zookeeper.",
                "org.apache.curator.",
                "io.confluent.kafka.",
                "org.springframework.kafka.core.");
    }

    @Override
    public ClientCalls clientCalls() {
        return CLIENT_CALLS;
    }

    @Override
    public boolean startsClient(String api) {
        return STARTING.contains(api);
    }

    @Override
    public List<String> consumerPackages() {
        return List.of("org.apache.kafka.clients.consumer.");
    }

    @Override
    public Optional<String> sendingThread(EdgeRequest request) {
        return role(request.api()) == RequestRole.SENDS
                ? Optional.of("kafka-producer-network-thread | " + request.clientId())
                : Optional.empty();
    }

    @Override
    public Set<String> readingHandles() {
        return Set.of("io.embeddedcluster.Cluster.records");
    }

    /** One method of ZooKeeper's client makes several kinds of requests. */
    @Override
    public String clientMethod(String api) {
        return ZNODE_WRITES.contains(api) && api.startsWith("CREATE")
                ? "create"
                : super.clientMethod(api.replaceFirst("2$", ""));
    }
}
