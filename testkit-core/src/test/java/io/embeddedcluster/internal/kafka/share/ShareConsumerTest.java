package io.embeddedcluster.internal.kafka.share;

import static org.apache.kafka.clients.consumer.AcknowledgeType.ACCEPT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.REJECT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RELEASE;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RENEW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.Broker;
import io.embeddedcluster.internal.kafka.fixture.BrokerCluster;
import io.embeddedcluster.internal.kafka.fixture.RawRequest;
import io.embeddedcluster.internal.kafka.model.TopicName;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.DescribeClientQuotasRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeClientQuotasResponse;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Kafka's own share consumer, and the state that survives brokers. */
@Timeout(60)
class ShareConsumerTest {

    private static final String NAME = "jobs";

    @Test
    void acknowledgementsSurviveThePruningOfTheStateAndTheRestartOfAllBrokers() throws Exception {
        try (ShareCluster brokers = new ShareCluster(Map.of("share.coordinator.state.topic.prune.interval.ms", "20"))) {
            brokers.create(NAME, Map.of());
            brokers.produce(NAME, 4);
            try (KafkaShareConsumer<String, String> consumer = brokers.consumer(NAME, "explicit")) {
                List<AcknowledgeType> types = List.of(RELEASE, ACCEPT, REJECT, RENEW);
                List<ConsumerRecord<String, String>> records = poll(consumer);
                assertThat(records)
                        .extracting(ConsumerRecord::value)
                        .containsExactly("value-0", "value-1", "value-2", "value-3");
                records.forEach(record -> consumer.acknowledge(record, types.get((int) record.offset())));
                assertThat(consumer.commitSync().values()).containsExactly(Optional.empty());
            }
            brokers.cluster
                    .await()
                    .until(
                            "the renewed record is released",
                            () -> brokers.cluster.shareGroup(NAME).locks().isEmpty());
            TopicPartition state = new TopicPartition(TopicName.SHARE_GROUP_STATE, 0);
            await("only a snapshot is left")
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> offset(brokers, state, OffsetSpec.earliest())
                            == offset(brokers, state, OffsetSpec.latest()) - 1);
            for (Broker broker : brokers.cluster.brokers()) {
                broker.shutdown();
                broker.start();
                brokers.cluster.await().isRecovered();
            }
            try (KafkaShareConsumer<String, String> consumer = brokers.consumer(NAME, "implicit")) {
                assertThat(poll(consumer))
                        .extracting(record ->
                                record.offset() + "x" + record.deliveryCount().orElseThrow())
                        .containsExactly("0x2", "3x2");
                assertThat(consumer.commitSync().values()).containsExactly(Optional.empty());
            }
            assertThat(brokers.cluster.shareGroup(NAME).lag()).isZero();
        }
    }

    @Test
    void aBrokerRefusesMoreSessionsThanItsLimit() throws Exception {
        try (ShareCluster brokers = new ShareCluster(Map.of("group.share.max.share.sessions", "1"))) {
            brokers.create(NAME, Map.of());
            try (RawMember one = brokers.member(NAME, "one");
                    RawMember other = brokers.member(NAME, "other")) {
                assertThat(one.fetchNow()).isEmpty();
                assertThat(other.fetchNow()).isEqualTo("SHARE_SESSION_LIMIT_REACHED");
            }
        }
    }

    @Test
    void aMemberOverItsQuotaIsThrottledAndItsRecordsStayLocked() throws Exception {
        try (ShareCluster brokers = new ShareCluster(Map.of())) {
            brokers.create(NAME, Map.of());
            brokers.produce(NAME, 100);
            ClientQuotaEntity entity = new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "me"));
            brokers.admin
                    .alterClientQuotas(List.of(new ClientQuotaAlteration(
                            entity, List.of(new ClientQuotaAlteration.Op("consumer_byte_rate", 1.0)))))
                    .all()
                    .get();
            await("the leader knows the quota")
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> !RawRequest.send(
                                    brokers.leaderAddress(NAME),
                                    ApiKey.DESCRIBE_CLIENT_QUOTAS,
                                    1,
                                    new DescribeClientQuotasRequest(),
                                    DescribeClientQuotasResponse.TYPE)
                            .entries()
                            .isEmpty());
            try (RawMember one = brokers.member(NAME, "one")) {
                ShareFetchResponse response = one.send(request -> request);
                assertThat(response.throttleTimeMs()).isPositive();
                assertThat(response.responses()).isEmpty();
                assertThat(brokers.cluster.shareGroup(NAME).lockOf(NAME, 0, 0)).isPresent();
            }
        }
    }

    private static long offset(ShareCluster brokers, TopicPartition partition, OffsetSpec spec) throws Exception {
        return brokers.admin
                .listOffsets(Map.of(partition, spec))
                .partitionResult(partition)
                .get()
                .offset();
    }

    private static List<ConsumerRecord<String, String>> poll(KafkaShareConsumer<String, String> consumer) {
        return consumer.poll(BrokerCluster.LIMIT).records(new TopicPartition(NAME, 0));
    }
}
