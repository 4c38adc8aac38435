package io.embeddedcluster;

import static io.embeddedcluster.BugStage.GROUP;
import static io.embeddedcluster.BugStage.ORDERS;
import static io.embeddedcluster.BugStage.TOPIC;
import static io.embeddedcluster.BugStage.getsRecords;
import static io.embeddedcluster.BugStage.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.BrokerBug;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.KafkaError;
import io.embeddedcluster.fault.KafkaRequest;
import io.embeddedcluster.fault.RequestFaults;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ProducerFencedException;

/** For each bug, the steps of Kafka's own clients and the faults that its Javadoc names. Correct brokers survive the same steps. */
final class BugScenarios {

    private final BugStage stage;
    private final Cluster cluster;

    BugScenarios(BugStage stage) {
        this.stage = stage;
        this.cluster = stage.cluster;
    }

    /** Some steps. */
    @FunctionalInterface
    interface Steps {
        void run() throws Exception;
    }

    void play(BrokerBug bug) throws Exception {
        boolean needsTwoInSync =
                bug == BrokerBug.IGNORES_MIN_INSYNC_REPLICAS || bug == BrokerBug.ELECTS_AFTER_POWER_LOSS;
        stage.createTopic(bug == BrokerBug.ASSIGNS_HELD_PARTITIONS ? 2 : 1, needsTwoInSync ? 2 : 1);
        Steps steps = switch (bug) {
            case ACKNOWLEDGES_BEFORE_REPLICATION -> this::leaderDiesBeforeReplication;
            case IGNORES_MIN_INSYNC_REPLICAS -> this::eligibleReplicaLeadsNext;
            case ELECTS_OUTSIDE_ISR -> this::replicaOutOfSyncReturnsFirst;
            case ELECTS_AFTER_POWER_LOSS -> this::replicaReturnsFirstAfterPowerLoss;
            case KEEPS_DIVERGED_RECORDS -> this::leaderReturnsWithOtherRecords;
            case APPENDS_DUPLICATES -> () -> loseAnswer(RequestFaults::loseAnswer);
            case FORGETS_PRODUCERS_AT_FAILOVER -> () -> loseAnswer(RequestFaults::serveAndCrash);
            case APPENDS_OUT_OF_ORDER -> this::firstOfTwoBatchesIsRefused;
            case SHOWS_UNREPLICATED_RECORDS -> this::consumerReadsBeforeLeaderDies;
            case SHOWS_OPEN_TRANSACTIONS -> this::consumerReadsBeforeAbort;
            case SHOWS_ABORTED_RECORDS -> this::consumerReadsAfterAbort;
            case SKIPS_RECORDS -> this::consumerIsBehind;
            case ACKNOWLEDGES_COMMITS_BEFORE_REPLICATION -> this::coordinatorDiesBeforeReplication;
            case ACCEPTS_COMMITS_OF_FORMER_OWNERS -> this::formerOwnerCommits;
            case KEEPS_ABORTED_OFFSETS -> this::offsetIsReadAfterAbort;
            case ASSIGNS_HELD_PARTITIONS -> this::memberJoinsWhileOwnerIsBusy;
            case COMMITS_ABORTED_TRANSACTIONS -> () -> endTransaction(KafkaProducer::abortTransaction);
            case ABORTS_COMMITTED_TRANSACTIONS -> () -> endTransaction(KafkaProducer::commitTransaction);
            case IGNORES_PRODUCER_FENCING -> this::fencedProducerCommits;
        };
        steps.run();
        stage.recover();
    }

    /** The follower gets nothing of what the steps write, and becomes the leader. */
    private void loseLeaderAfter(Steps steps) throws Exception {
        Broker leader = stage.leader();
        Broker follower = stage.followerOf(leader);
        Fault cut = cluster.faults().between(leader, follower).cut();
        steps.run();
        leader.kill();
        cluster.await().leaderOf(TOPIC, 0).is(follower);
        cut.close();
    }

    private void leaderDiesBeforeReplication() throws Exception {
        KafkaProducer<String, String> shop = stage.producer();
        loseLeaderAfter(() -> stage.awaitBug(send(shop, "a coat")::isDone));
        shop.flush();
    }

    private void leaderReturnsWithOtherRecords() throws Exception {
        loseLeaderAfter(() -> send(stage.producer("acks=1"), "a coat").get());
        send(stage.producer(), "a hat").get();
    }

    private void consumerReadsBeforeLeaderDies() throws Exception {
        loseLeaderAfter(() -> {
            send(stage.producer("acks=1"), "a coat").get();
            KafkaConsumer<String, String> reader = stage.reader();
            reader.seek(ORDERS, 0);
            stage.awaitBug(() -> getsRecords(reader));
        });
    }

    /** {@return the follower, which has left the ISR} */
    private Broker stopFollower(Consumer<Broker> stop) {
        Broker follower = stage.followerOf(stage.leader());
        stop.accept(follower);
        stage.await(() -> stage.partition().isr().size() == 1);
        return follower;
    }

    private void returnAlone(Broker follower) {
        stage.leader().kill();
        cluster.await().leaderOf(TOPIC, 0).isNone();
        follower.start();
        cluster.await().registered(follower);
        stage.awaitBug(() -> stage.partition().livingLeader().isPresent());
    }

    private void eligibleReplicaLeadsNext() {
        Broker follower = stopFollower(Broker::shutdown);
        KafkaProducer<String, String> shop = stage.producer();
        stage.awaitBug(send(shop, "a coat")::isDone);
        returnAlone(follower);
        stage.recover();
        shop.flush();
    }

    private void replicaOutOfSyncReturnsFirst() throws Exception {
        Broker follower = stopFollower(Broker::shutdown);
        send(stage.producer(), "a coat").get();
        returnAlone(follower);
    }

    private void replicaReturnsFirstAfterPowerLoss() throws Exception {
        send(stage.producer(), "a coat").get();
        returnAlone(stopFollower(Broker::powerLoss));
    }

    private void loseAnswer(Function<RequestFaults<?>, Fault> loss) throws Exception {
        Fault lost = loss.apply(cluster.faults()
                .on(stage.leader())
                .request(KafkaRequest.PRODUCE)
                .once());
        send(stage.producer(), "a coat").get();
        assertThat(lost.timesFired()).isOne();
    }

    private void firstOfTwoBatchesIsRefused() throws Exception {
        KafkaProducer<String, String> shop = stage.producer();
        send(shop, "a coat").get();
        Fault cut = cluster.faults().clients().to(stage.leader()).cut();
        Fault refusal = cluster.faults()
                .on(stage.leader())
                .request(KafkaRequest.PRODUCE)
                .once()
                .answer(KafkaError.NOT_ENOUGH_REPLICAS);
        send(shop, "a hat");
        stage.await(() -> sentRecords(shop) >= 2);
        send(shop, "a scarf");
        stage.await(() -> sentRecords(shop) >= 3);
        cut.close();
        shop.flush();
        assertThat(refusal.timesFired()).isOne();
    }

    /** Counts records, because the requests in flight include the requests for metadata and versions. */
    private static double sentRecords(KafkaProducer<String, String> producer) {
        return producer.metrics().entrySet().stream()
                .filter(metric -> metric.getKey().name().equals("record-send-total")
                        && metric.getKey().group().equals("producer-metrics"))
                .mapToDouble(metric -> (Double) metric.getValue().metricValue())
                .sum();
    }

    private void consumerIsBehind() throws Exception {
        KafkaProducer<String, String> shop = stage.producer();
        send(shop, "a coat").get();
        send(shop, "a hat").get();
        KafkaConsumer<String, String> reader = stage.reader();
        stage.await(() -> getsRecords(reader));
    }

    private void consumerReadsBeforeAbort() throws Exception {
        KafkaProducer<String, String> shop = stage.transaction();
        send(shop, "a coat").get();
        KafkaConsumer<String, String> reader = stage.reader("isolation.level=read_committed");
        stage.awaitBug(() -> getsRecords(reader));
        shop.abortTransaction();
    }

    private void consumerReadsAfterAbort() throws Exception {
        endTransaction(KafkaProducer::abortTransaction);
        send(stage.producer(), "a hat").get();
        KafkaConsumer<String, String> reader = stage.reader("isolation.level=read_committed");
        stage.await(() -> getsRecords(reader));
    }

    private void endTransaction(Consumer<KafkaProducer<String, String>> end) throws Exception {
        KafkaProducer<String, String> shop = stage.transaction();
        send(shop, "a coat").get();
        end.accept(shop);
        cluster.await().transaction("shop").isCompleted();
    }

    private void fencedProducerCommits() throws Exception {
        KafkaProducer<String, String> old = stage.transaction();
        send(old, "a coat").get();
        send(stage.transaction(), "a hat").get();
        try {
            old.commitTransaction();
        } catch (ProducerFencedException expected) {
            // Correct brokers refuse the commit.
        }
    }

    private static Future<?> commit(Admin admin, long offset) {
        return admin.alterConsumerGroupOffsets(GROUP, Map.of(ORDERS, new OffsetAndMetadata(offset)))
                .all();
    }

    private void readOffset() throws Exception {
        stage.admin().listConsumerGroupOffsets(GROUP).all().get();
    }

    private void coordinatorDiesBeforeReplication() throws Exception {
        Admin admin = stage.admin();
        // A new coordinator may refuse the first attempt. For the check, such a commit may still take effect later.
        commit(admin, 0).get();
        commit(admin, 1).get();
        stage.recover();
        Broker coordinator = cluster.coordinatorOf(GROUP);
        for (Broker other : cluster.brokers()) {
            if (!other.equals(coordinator)) {
                cluster.faults().between(coordinator, other).cut();
            }
        }
        stage.awaitBug(commit(admin, 2)::isDone);
        coordinator.kill();
        cluster.await().leaderOf("__consumer_offsets", 0).isNot(coordinator);
        readOffset();
    }

    private void offsetIsReadAfterAbort() throws Exception {
        commit(stage.admin(), 1).get();
        KafkaProducer<String, String> shop = stage.transaction();
        shop.sendOffsetsToTransaction(
                Map.of(ORDERS, new OffsetAndMetadata(2)),
                stage.consumer("group.id=" + GROUP).groupMetadata());
        shop.abortTransaction();
        cluster.await().transaction("shop").isCompleted();
        readOffset();
    }

    /** {@return a member that has got all partitions} */
    private KafkaConsumer<String, String> owner(String... configs) {
        KafkaConsumer<String, String> member = member(configs);
        stage.pollUntil(() -> !member.assignment().isEmpty(), List.of(member));
        return member;
    }

    /** With a listener, a member releases a partition only when it polls. */
    private KafkaConsumer<String, String> member(String... configs) {
        KafkaConsumer<String, String> member =
                stage.consumer(Stream.concat(Stream.of("group.id=" + GROUP), Stream.of(configs))
                        .toArray(String[]::new));
        member.subscribe(List.of(TOPIC), new IdleListener());
        return member;
    }

    private void formerOwnerCommits() {
        KafkaConsumer<String, String> a = owner("client.id=a");
        ConsumerGroupMetadata former = a.groupMetadata();
        a.close();
        owner("client.id=b");
        try {
            stage.transaction().sendOffsetsToTransaction(Map.of(ORDERS, new OffsetAndMetadata(1)), former);
        } catch (KafkaException refused) {
            assertThat(refused).isInstanceOf(CommitFailedException.class);
        }
    }

    private void memberJoinsWhileOwnerIsBusy() {
        KafkaConsumer<String, String> a = owner("client.id=a", "group.protocol=consumer");
        stage.pollUntil(
                () -> cluster.history().operations().stream()
                        .anyMatch(each -> each.function().equals("heartbeat")
                                && each.detail().contains("orders-1")),
                List.of(a));
        KafkaConsumer<String, String> b = member("client.id=b", "group.protocol=consumer");
        stage.awaitBug(() -> !getsRecords(b) && !b.assignment().isEmpty());
        stage.pollUntil(() -> a.assignment().size() == 1 && b.assignment().size() == 1, List.of(a, b));
        cluster.await().group(GROUP).isStable();
    }

    private static final class IdleListener implements ConsumerRebalanceListener {

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}
    }
}
