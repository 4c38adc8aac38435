package io.embeddedcluster.internal.kafka.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.fixture.ManualHost;
import io.embeddedcluster.internal.kafka.log.ProducedRecords;
import io.embeddedcluster.internal.kafka.metadata.EligibleLeaders;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.metadata.TopicDeletions;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.record.RecordBatchBuilder;
import io.embeddedcluster.internal.kafka.replica.FollowerFetch;
import io.embeddedcluster.internal.kafka.replica.LeaderReplica;
import io.embeddedcluster.internal.kafka.replica.PartitionFetch;
import io.embeddedcluster.internal.kafka.replica.ReplicaEffect;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Broker 1 leads a partition with three replicas and min.insync.replicas=2. */
class HostedReplicasTest {

    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final int EPOCH = 5;
    private static final Duration LAG_TIME = BrokerConfig.DEFAULTS.replicaLagTimeMax();

    private final ManualHost host = new ManualHost();
    private MetadataImage image = MetadataImage.EMPTY;
    private int zkVersion;
    private final HostedReplicas replicas = HostedReplicasFixture.hosted(host, () -> image);

    /** A record waits only for replica 3. This replica leaves at the moment in which the ISR becomes too small. */
    @Test
    void theNewIsrCountsWhenMetadataChangesItTogetherWithTheBrokers() {
        apply(List.of(1, 2, 3), List.of(1, 2, 3), List.of());
        fetched(2, 0);
        fetched(3, 0);
        HostedReplica replica = replicas.lookup(PARTITION).replicaOrNull();
        replica.log()
                .appendAsFollower(
                        new RecordBatchBuilder()
                                .leaderEpoch(EPOCH)
                                .add(1, "k", "v")
                                .build()
                                .bytes(),
                        EPOCH);
        apply(List.of(1, 2, 3), List.of(1, 2), List.of());
        fetched(2, 1);
        assertThat(replica.replica().highWatermark()).isZero();

        apply(List.of(1), List.of(1), List.of(2));

        assertThat(replica.replica().highWatermark()).isZero();
    }

    @Test
    void anIdleFollowerStaysInSyncIfItsSessionHasFetchedMeanwhile() {
        IdleSession session = idleFollower();
        host.advance(LAG_TIME.multipliedBy(3));
        session.lastFetchMillis = host.clock().millis();

        append();

        assertThat(session.isAwake).isTrue();
        assertThat(leader().onTick(host.clock().millis())).isEmpty();
    }

    @Test
    void anIdleFollowerLeavesTheIsrAtTheNextRecordIfItsSessionHasStopped() {
        IdleSession session = idleFollower();
        host.advance(LAG_TIME.multipliedBy(3));
        assertThat(session.isAwake).isFalse();

        append();

        assertThat(leader().onTick(host.clock().millis()))
                .singleElement()
                .isInstanceOfSatisfying(
                        ReplicaEffect.ProposeIsr.class,
                        proposal -> assertThat(proposal.isr()).containsExactly(1));
    }

    @Test
    void aFollowerThatLacksARecordOrIsNotInSyncIsNotIdle() {
        apply(List.of(1, 2), List.of(1, 2), List.of());
        assertThat(leaveOut(3, new IdleSession())).isEmpty();

        append();

        assertThat(leaveOut(2, new IdleSession())).isEmpty();
    }

    private IdleSession idleFollower() {
        apply(List.of(1, 2), List.of(1, 2), List.of());
        IdleSession session = new IdleSession();
        session.lastFetchMillis = host.clock().millis();
        assertThat(leaveOut(2, session)).isPresent();
        return session;
    }

    private Optional<IdleFollower> leaveOut(int follower, IdleSession session) {
        PartitionFetch fetch = new PartitionFetch(EPOCH, 0, -1, 0, 1 << 20, 0);
        ReplicaReader.PartitionReader reader =
                replicas.reader().forFetch(new FetchParams(follower, -1, true, "", false), true);
        reader.read(PARTITION, Uuid.ZERO, fetch, fetch.maxBytes(), true);
        return reader.leaveOut(PARTITION, fetch, session);
    }

    private void append() {
        ProducedRecords.parse(
                        new RecordBatchBuilder()
                                .add(host.clock().wallMillis(), "k", "v")
                                .build()
                                .bytes(),
                        (short) 12)
                .match(
                        batch -> assertThat(replicas.appender().append(PARTITION, batch, (short) 1))
                                .isInstanceOf(ProduceResult.Appended.class),
                        malformed -> fail(malformed.toString()));
    }

    private LeaderReplica leader() {
        return replicas.lookup(PARTITION).replicaOrNull().replica().leader().orElseThrow();
    }

    private void fetched(int follower, long offset) {
        leader().onFollowerFetch(
                        follower,
                        new FollowerFetch(EPOCH, offset, offset == 0 ? -1 : EPOCH, 0),
                        host.clock().millis());
    }

    private void apply(List<Integer> alive, List<Integer> isr, List<Integer> elr) {
        PartitionImage partition = new PartitionImage(
                0,
                List.of(1, 2, 3),
                1,
                EPOCH,
                isr,
                new EligibleLeaders(elr, 2, PartitionImage.NO_LEADER, new TreeMap<>()),
                zkVersion++,
                1,
                100 + zkVersion);
        TreeMap<String, String> configs = new TreeMap<>(Map.of("min.insync.replicas", "2"));
        TopicImage topic = new TopicImage("t", new Uuid(1, 1), configs, List.of(partition));
        image = HostedReplicasFixture.image(alive, Map.of("t", topic), TopicDeletions.NONE);
        replicas.apply(image);
    }

    private static final class IdleSession implements IdleFollower.Session {

        private long lastFetchMillis;
        private boolean isAwake;

        @Override
        public long lastFetchMillis() {
            return lastFetchMillis;
        }

        @Override
        public void readAgain() {
            isAwake = true;
        }
    }
}
