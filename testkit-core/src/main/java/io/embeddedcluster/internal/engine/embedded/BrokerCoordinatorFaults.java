package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.engine.kafka.CoordinatorFaults;
import io.embeddedcluster.internal.kafka.coordinator.transaction.ProducerIdentity;
import io.embeddedcluster.internal.kafka.model.Result;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Disturbs the groups and transactions of our brokers. */
record BrokerCoordinatorFaults(BrokerGroups groups, BrokerTransactions transactions) implements CoordinatorFaults {

    /** Another fault may just move the coordinator. */
    private static final Duration COORDINATOR_LIMIT = Duration.ofSeconds(2);

    private static <T> Optional<T> patiently(Supplier<Optional<T>> question) {
        return Polling.ask("a coordinator answers", COORDINATOR_LIMIT, question, Optional::isPresent);
    }

    @Override
    public boolean expel(String groupId, Predicate<String> memberIds) {
        return patiently(() -> groups.ask(groupId, shard -> shard.expel(groupId, memberIds)))
                .orElse(false);
    }

    @Override
    public Optional<Runnable> addMember(String groupId) {
        return patiently(() -> groups.ask(groupId, shard -> shard.addVisitor(groupId)))
                .flatMap(name -> name)
                .map(name -> () -> patiently(() -> groups.ask(groupId, shard -> shard.removeVisitor(groupId, name))));
    }

    @Override
    public boolean timeOut(String transactionalId) {
        return patiently(() -> transactions.ask(transactionalId, shard -> shard.timeOut(transactionalId)))
                .orElse(false);
    }

    /** As a real producer does, this method asks again until the abort of an open transaction is over. */
    @Override
    public boolean fence(String transactionalId) {
        AtomicBoolean isFenced = new AtomicBoolean();
        return transactions
                .transaction(transactionalId)
                .filter(present -> Polling.await(
                        "the producer is fenced",
                        COORDINATOR_LIMIT,
                        () -> isFenced.get()
                                || transactions
                                        .ask(transactionalId, shard -> {
                                            shard.initialize(
                                                    transactionalId,
                                                    present.timeout(),
                                                    ProducerIdentity.NONE,
                                                    answer -> isFenced.compareAndSet(
                                                            false, !(answer instanceof Result.Refused<?>)));
                                            return false;
                                        })
                                        .orElse(false)))
                .isPresent();
    }

    @Override
    public void endShareSessions(String groupId, String memberId) {
        groups.shares().endSessions(groupId, memberId);
    }

    @Override
    public boolean endLocks(String groupId, Predicate<String> memberIds) {
        return groups.shares().endLocks(groupId, memberIds);
    }
}
