package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.kafka.fixture.RawRequest;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.CreateTopicsRequest;
import io.embeddedcluster.internal.kafka.wire.message.CreateTopicsResponse;
import io.embeddedcluster.internal.kafka.wire.message.DescribeClusterRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeClusterResponse;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.BrokerIdNotRegisteredException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code Admin} sees a KRaft cluster. {@code KraftParityTest} compares this with real Kafka. */
@Timeout(60)
class KraftViewTest {

    private static final int STOPPED = 3;

    private static Cluster cluster;

    @BeforeAll
    static void start() {
        cluster = Cluster.builder().brokers(3).quorum(1).start();
    }

    @AfterAll
    static void close() {
        cluster.close();
    }

    @Test
    void eachBrokerIsNamedAsTheControllerAndCreatesTopics() throws Exception {
        Set<Integer> named = new TreeSet<>();
        try (Admin admin = Admin.create(cluster.clientProperties())) {
            cluster.await().until("each broker was named", () -> {
                named.add(admin.describeCluster()
                        .controller()
                        .toCompletionStage()
                        .toCompletableFuture()
                        .join()
                        .id());
                return named.size() == 3;
            });
        }
        for (Broker broker : cluster.brokers()) {
            assertThat(create(broker, broker.name()).topics().getFirst().errorCode())
                    .isZero();
        }
    }

    @Test
    void brokerThatCannotReachTheControllerSendsTheClientAway() throws Exception {
        Broker controller = cluster.controller();
        Broker other = cluster.broker(controller.id() % 3 + 1);
        Fault split = cluster.faults().split(Set.of(controller), Set.of(other));
        try (split;
                Admin admin = Admin.create(cluster.clientProperties())) {
            assertThatThrownBy(() -> create(other, "late")).isInstanceOf(EOFException.class);

            admin.createTopics(List.of(new NewTopic("late", 1, (short) 1)))
                    .all()
                    .get();
        }
    }

    private static CreateTopicsResponse create(Broker asked, String topic) throws IOException {
        CreateTopicsRequest request = new CreateTopicsRequest()
                .topics(List.of(new CreateTopicsRequest.CreatableTopic()
                        .name(topic)
                        .numPartitions(1)
                        .replicationFactor((short) 1)));
        return RawRequest.send(asked.address(), ApiKey.CREATE_TOPICS, 4, request, CreateTopicsResponse.TYPE);
    }

    @Test
    void controllerChecksTheRightsOfTheClientBehindAForwardedRequest() throws Exception {
        try (Cluster guarded = Cluster.builder()
                .brokers(2)
                .quorum(1)
                .brokerConfig("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .start()) {
            Broker other = guarded.broker(3 - guarded.controller().id());

            assertThat(create(other, "orders").topics().getFirst().errorCode())
                    .isEqualTo(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code());
        }
    }

    @Test
    void unregisteredBrokerIsForgottenUntilItStartsAgain() throws Exception {
        try (Admin admin =
                Admin.create(Map.of("bootstrap.servers", cluster.broker(1).address()))) {
            cluster.broker(STOPPED).shutdown();
            admin.unregisterBroker(STOPPED).all().get();
            cluster.broker(2).shutdown();
            cluster.broker(2).start();
            for (int asked : List.of(1, 2)) {
                awaitListed(asked, List.of(1, 2));
            }
            assertThatThrownBy(() -> admin.unregisterBroker(STOPPED).all().get())
                    .hasCauseInstanceOf(BrokerIdNotRegisteredException.class);

            cluster.broker(STOPPED).start();
            awaitListed(STOPPED, List.of(1, 2, 3));
            cluster.broker(STOPPED).shutdown();
            awaitListed(1, List.of(1, 2, 3));
        } finally {
            cluster.broker(STOPPED).start();
            awaitListed(STOPPED, List.of(1, 2, 3));
        }
    }

    private static void awaitListed(int asked, List<Integer> nodeIds) {
        DescribeClusterRequest withFenced = new DescribeClusterRequest().includeFencedBrokers(true);
        await().pollInterval(Duration.ofMillis(10))
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> assertThat(RawRequest.send(
                                        cluster.broker(asked).address(),
                                        ApiKey.DESCRIBE_CLUSTER,
                                        2,
                                        withFenced,
                                        DescribeClusterResponse.TYPE)
                                .brokers())
                        .extracting(DescribeClusterResponse.DescribeClusterBroker::brokerId)
                        .isEqualTo(nodeIds));
    }

    @Test
    void runningBrokerIsNotUnregistered() {
        try (Admin admin = Admin.create(cluster.clientProperties())) {
            assertThatThrownBy(() -> admin.unregisterBroker(1).all().get()).hasMessageContaining("Broker 1 is running");
        }
    }
}
