package io.embeddedcluster.parity.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.EngineCapability;
import io.embeddedcluster.GroupView;
import io.embeddedcluster.ShareGroupView;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.history.Operation;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.junit5.ClientConfig;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.world.Application;
import io.embeddedcluster.world.World;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The views, waits and faults of share groups and streams groups, on our brokers and on a real one. */
@Tag("comparison")
@Timeout(180)
class NewerGroupViewsParityTest {
    private static final Duration POLL = Duration.ofSeconds(60);

    /** A lock never ends by itself during a test. */
    private static final String LONG_LOCKS = "group.share.record.lock.duration.ms=3600000";

    @Nested
    @EmbeddedCluster(history = true, brokerConfig = LONG_LOCKS)
    class Embedded extends Rules {}

    @Nested
    @EmbeddedCluster(engine = "kafka", brokers = 1, quorum = 1, brokerConfig = LONG_LOCKS)
    class Real extends Rules {}

    abstract static class Rules {
        @Test
        void recordOfAPausedInstanceGoesToAnotherMember(
                Cluster cluster,
                World world,
                Admin admin,
                KafkaProducer<String, String> shop,
                @ClientConfig({"group.id=packing", "client.id=other"}) KafkaShareConsumer<String, String> other)
                throws Exception {
            cluster.createTopic(TopicSpec.of("parcels", 2, 1));
            shop.send(new ProducerRecord<>("parcels", 0, "key", "a coat")).get();
            Application workers = world.application("worker", 1, instance -> {
                Properties settings = new Properties();
                settings.putAll(instance.properties());
                settings.put("group.id", "packing");
                KafkaShareConsumer<String, String> consumer =
                        new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
                consumer.subscribe(List.of("parcels"));
                assertThat(consumer.poll(POLL)).hasSize(1);
                return () -> consumer.close(Duration.ZERO);
            });
            assertThat(cluster.shareGroup("packing").members())
                    .singleElement()
                    .extracting(GroupView.Member::assignment)
                    .satisfies(
                            partitions -> assertThat(partitions).containsExactlyInAnyOrder("parcels-0", "parcels-1"));
            assertThat(cluster.shareGroup("packing").lag()).isNotZero();
            if (!cluster.supports(EngineCapability.SHARE_LOCKS)) {
                assertThatThrownBy(cluster.shareGroup("packing")::locks).hasMessageContaining("SHARE_LOCKS");
                assertThatThrownBy(cluster.faults().group("packing")::endLocks).hasMessageContaining("SHARE_LOCKS");
            }

            workers.instance(1).pause();
            assertThat(cluster.shareGroup("packing").members()).isEmpty();
            other.subscribe(List.of("parcels"));
            assertThat(other.poll(POLL).iterator().next().deliveryCount()).contains((short) 2);
            other.commitSync();

            cluster.await().shareGroup("packing").hasNoLag();
            assertThat(cluster.shareGroup("packing").partitions())
                    .extracting(ShareGroupView.Partition::partition)
                    .containsExactly(0, 1);
            assertThat(cluster.describe()).contains("share group packing Stable", "members=[other] lag=0");

            workers.instance(1).kill();
            other.close();
            cluster.await().shareGroup("packing").isEmpty();
            ((KafkaEngine) ClusterParts.of(cluster).engine()).groups().deleteUnused();
            assertThat(admin.listGroups().all().get())
                    .noneMatch(group -> group.groupId().equals("packing"));
            ConfigResource group = new ConfigResource(ConfigResource.Type.GROUP, "packing");
            cluster.await()
                    .until(
                            "the group has no configs",
                            () -> admin.describeConfigs(List.of(group))
                                    .all()
                                    .toCompletionStage()
                                    .toCompletableFuture()
                                    .join()
                                    .get(group)
                                    .get("share.auto.offset.reset")
                                    .value()
                                    .equals("latest"));
        }

        @Test
        void expelledMemberOfAStreamsGroupJoinsAgain(Cluster cluster, @TempDir Path state) {
            cluster.createTopic(TopicSpec.of("words", 2, 1));
            cluster.createTopic(TopicSpec.of("counts", 2, 1));
            try (WordCount application = new WordCount(cluster, state)) {
                application.start(Map.of("group.protocol", "streams"));
                application.start(Map.of("group.protocol", "streams"));
                application.say(5);
                application.awaitExactCounts();
                cluster.await().group(WordCount.GROUP).hasMembers(2);
                GroupView before = cluster.group(WordCount.GROUP);
                assertThat(before.protocol()).isEqualTo("streams");
                assertThat(before.members())
                        .flatExtracting(GroupView.Member::assignment)
                        .containsExactlyInAnyOrder(
                                "words-0",
                                "words-1",
                                "word-count-by-word-repartition-0",
                                "word-count-by-word-repartition-1");
                assertThatThrownBy(cluster.faults().group(WordCount.GROUP)::addMember)
                        .hasMessageContaining("plain consumers");

                cluster.faults()
                        .group(WordCount.GROUP)
                        .expel(before.members().get(0).id());

                cluster.await()
                        .group(WordCount.GROUP)
                        .matches(
                                "is whole again",
                                now -> now.epoch() > before.epoch()
                                        && now.isStable()
                                        && now.members().size() == 2);
                application.say(5);
                application.awaitExactCounts();
                cluster.await().group(WordCount.GROUP).hasNoLag();
                application.stopAndCheck();
            }
            assertThat(cluster.check().isValid()).isTrue();
            if (cluster.supports(EngineCapability.HISTORY)) {
                assertThat(cluster.history().operations())
                        .filteredOn(each -> each.function().equals("assign")
                                && each.subject().equals(WordCount.GROUP))
                        .extracting(Operation::detail)
                        .anyMatch(detail -> detail.contains("words-0"));
            }
        }
    }
}
