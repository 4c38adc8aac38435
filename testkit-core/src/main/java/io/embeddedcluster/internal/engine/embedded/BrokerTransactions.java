package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.internal.engine.kafka.TransactionSnapshot;
import io.embeddedcluster.internal.engine.kafka.Transactions;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRuntime;
import io.embeddedcluster.internal.kafka.coordinator.transaction.Transaction;
import io.embeddedcluster.internal.kafka.coordinator.transaction.TransactionShard;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.model.TopicName;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/** The transactions that our brokers coordinate. Threading: any thread but an event loop. */
final class BrokerTransactions implements Transactions {

    private final EmbeddedNodes running;

    BrokerTransactions(EmbeddedNodes running) {
        this.running = running;
    }

    @Override
    public OptionalInt coordinatorOf(String transactionalId) {
        return leaderOfItsPartition(transactionalId)
                .filter(broker -> ask(broker, transactionalId, shard -> true).isPresent())
                .map(OptionalInt::of)
                .orElse(OptionalInt.empty());
    }

    @Override
    public Optional<TransactionSnapshot> transaction(String transactionalId) {
        return leaderOfItsPartition(transactionalId)
                .flatMap(broker -> ask(broker, transactionalId, shard -> shard.find(transactionalId))
                        .flatMap(found -> found)
                        .map(transaction -> snapshot(broker, transaction)));
    }

    @Override
    public SortedSet<String> ids() {
        SortedSet<String> ids = new TreeSet<>();
        for (NodeSlot<BrokerProgram> slot : running.brokers()) {
            slot.ask(
                            "list its transactional ids",
                            program -> program.node().transactions().all().stream()
                                    .flatMap(shard -> List.copyOf(shard.all().keySet()).stream())
                                    .toList())
                    .ifPresent(ids::addAll);
        }
        return ids;
    }

    /**
     * Returns the leader of the id's partition according to the newest metadata. A broker that is cut off may still believe that it
     * coordinates the transactions of this id.
     */
    private Optional<Integer> leaderOfItsPartition(String transactionalId) {
        return running.image().flatMap(image -> {
            OptionalInt partition = CoordinatorRuntime.partitionOf(transactionalId, TopicName.TRANSACTION_STATE, image);
            return partition.isEmpty()
                    ? Optional.empty()
                    : image.partition(new TopicPartition(TopicName.TRANSACTION_STATE, partition.getAsInt()))
                            .map(PartitionImage::leader)
                            .filter(leader -> leader != PartitionImage.NO_LEADER);
        });
    }

    /** {@return the answer of the coordinator of a transactional id; empty if it has no coordinator now} */
    <T> Optional<T> ask(String transactionalId, Function<TransactionShard, T> question) {
        return leaderOfItsPartition(transactionalId).flatMap(broker -> ask(broker, transactionalId, question));
    }

    private <T> Optional<T> ask(int broker, String transactionalId, Function<TransactionShard, T> question) {
        return running.broker(broker)
                .ask(
                        "describe transaction " + transactionalId,
                        program -> program.node()
                                .transactions()
                                .shardOf(transactionalId)
                                .<Optional<T>>fold(
                                        shard -> Optional.of(question.apply(shard)), error -> Optional.empty()))
                .flatMap(answer -> answer);
    }

    private static TransactionSnapshot snapshot(int broker, Transaction transaction) {
        return new TransactionSnapshot(
                transaction.transactionalId(),
                broker,
                transaction.status().kafkaName(),
                transaction.producer().id(),
                transaction.producer().epoch(),
                transaction.timeout(),
                transaction.partitions().stream().map(TopicPartition::toString).toList(),
                Optional.of(transaction.startMillis())
                        .filter(millis -> millis >= 0)
                        .map(Instant::ofEpochMilli));
    }
}
