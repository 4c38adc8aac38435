package io.embeddedcluster.internal.fault.kafka;

import static io.embeddedcluster.internal.catalog.RequestRole.READS;
import static io.embeddedcluster.internal.catalog.RequestRole.WRITES;

import io.embeddedcluster.internal.catalog.ClientCalls;
import io.embeddedcluster.internal.catalog.RequestRole;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The requests of Kafka's {@code Admin} that are moments. The table lacks the requests that producers and consumers make too, such as {@code METADATA}. */
final class AdminRequests {
    private record Request(String method, String api, RequestRole role) {}

    private static final List<Request> ALL = List.of(
            new Request("createTopics", "CREATE_TOPICS", WRITES),
            new Request("deleteTopics", "DELETE_TOPICS", WRITES),
            new Request("createPartitions", "CREATE_PARTITIONS", WRITES),
            new Request("deleteRecords", "DELETE_RECORDS", WRITES),
            new Request("incrementalAlterConfigs", "INCREMENTAL_ALTER_CONFIGS", WRITES),
            new Request("alterPartitionReassignments", "ALTER_PARTITION_REASSIGNMENTS", WRITES),
            new Request("createAcls", "CREATE_ACLS", WRITES),
            new Request("deleteAcls", "DELETE_ACLS", WRITES),
            new Request("deleteConsumerGroups", "DELETE_GROUPS", WRITES),
            new Request("describeTopics", "DESCRIBE_TOPIC_PARTITIONS", READS),
            new Request("describeConfigs", "DESCRIBE_CONFIGS", READS),
            new Request("describeCluster", "DESCRIBE_CLUSTER", READS),
            new Request("describeAcls", "DESCRIBE_ACLS", READS),
            new Request("describeConsumerGroups", "DESCRIBE_GROUPS", READS));

    private static final Map<String, RequestRole> ROLES =
            ALL.stream().collect(Collectors.toUnmodifiableMap(Request::api, Request::role));

    private AdminRequests() {}

    /** {@return empty if the table lacks the request} */
    static Optional<RequestRole> role(String api) {
        return Optional.ofNullable(ROLES.get(api));
    }

    static Stream<ClientCalls.Call> calls() {
        return ALL.stream()
                .map(request -> ClientCalls.Call.of(
                                "org.apache.kafka.clients.admin.KafkaAdminClient." + request.method(),
                                request.api(),
                                "getClientId")
                        .as(ClientCalls.Kind.ADMINISTRATION));
    }
}
