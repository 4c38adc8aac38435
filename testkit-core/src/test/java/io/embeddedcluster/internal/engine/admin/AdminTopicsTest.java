package io.embeddedcluster.internal.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.KafkaRequest;
import io.embeddedcluster.internal.engine.admin.PartitionLeaders.Leadership;
import io.embeddedcluster.internal.engine.kafka.ReplicaPosition;
import io.embeddedcluster.internal.engine.kafka.StoredBatch;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AdminTopicsTest {

    private static final class RunningBrokers implements Replicas {
        @Override
        public boolean canAnswer(int broker) {
            return true;
        }

        @Override
        public Optional<ReplicaPosition> position(
                int broker, TopicPartition partition, int leader, Optional<Leadership> leadership, boolean isInSync) {
            return Optional.empty();
        }

        @Override
        public List<StoredBatch> records(int leader, TopicPartition partition, long end) {
            return List.of();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void lateHighWatermarkCountsOnlyForABrokerInSync(boolean isInSync) {
        try (Cluster cluster = Cluster.builder().brokers(2).start();
                BrokerAdmin admin = new BrokerAdmin(Map.of("bootstrap.servers", cluster.bootstrapServers()), false)) {
            cluster.createTopic(TopicSpec.of("orders", 1, 1));
            int leader = cluster.leaderOf("orders", 0).id();
            Fault silence = cluster.faults()
                    .onEveryBroker()
                    .request(KafkaRequest.LIST_OFFSETS)
                    .once()
                    .dropResponse();

            Optional<Long> end = new AdminTopics(new RunningBrokers(), admin)
                    .highWatermark(isInSync ? leader : 3 - leader, "orders", 0);

            assertThat(silence.timesFired()).isOne();
            assertThat(end).isEqualTo(isInSync ? Optional.of(0L) : Optional.empty());
        }
    }
}
