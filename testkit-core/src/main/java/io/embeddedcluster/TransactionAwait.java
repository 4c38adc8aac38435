package io.embeddedcluster;

import io.embeddedcluster.world.ClusterStateException;
import java.util.function.Predicate;

/**
 * Waits for a state of the transaction of one transactional id. {@link ClusterAwait#transaction} makes it, and sets the deadline. After the
 * deadline, each method throws a {@link ClusterStateException} that shows the last state of the transaction. Threading: any thread.
 */
public final class TransactionAwait {

    private final ClusterAwait await;
    private final TransactionViews transactions;
    private final String transactionalId;

    TransactionAwait(ClusterAwait await, TransactionViews transactions, String transactionalId) {
        this.await = await;
        this.transactions = transactions;
        this.transactionalId = transactionalId;
    }

    /**
     * Waits until the last transaction has ended and each of its partitions has the marker, so that consumers read what it committed. The
     * coordinator does not know a transaction before its first write.
     */
    public void isCompleted() {
        matches("is completed", TransactionView::isCompleted);
    }

    /**
     * Waits until a producer has the transactional id and the condition is true for its transaction.
     *
     * @param what the condition in words, for the message of a timeout, for example {@code "has two partitions"}
     */
    public void matches(String what, Predicate<TransactionView> condition) {
        await.until(
                "transaction " + transactionalId + " " + what,
                () -> transactions.find(transactionalId).filter(condition).isPresent(),
                () -> transactions
                        .find(transactionalId)
                        .map(view -> "transaction " + transactionalId + ": " + view)
                        .orElseGet(() -> transactions.absence(transactionalId)));
    }
}
