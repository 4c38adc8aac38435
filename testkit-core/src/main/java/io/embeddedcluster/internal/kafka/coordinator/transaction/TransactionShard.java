package io.embeddedcluster.internal.kafka.coordinator.transaction;

import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRecord;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorShard;
import io.embeddedcluster.internal.kafka.coordinator.ShardContext;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.Result;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.wire.message.TransactionLogKey;
import io.embeddedcluster.internal.kafka.wire.message.TransactionLogValue;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The transactions in one partition of {@code __transaction_state}.
 *
 * <pre>
 *   EMPTY --(add a partition)--&gt; ONGOING --(commit or abort)--&gt; PREPARE_… --(all markers written)--&gt; COMPLETE_… --(add a partition)--&gt; ONGOING
 * </pre>
 *
 * <p>A prepared end is final: a new coordinator sends the markers again. The coordinator aborts a transaction that lasts too long, and
 * fences its producer with a higher epoch.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-98+-+Exactly+Once+Delivery+and+Transactional+Messaging KIP-98
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-890%3A+Transactions+Server-Side+Defense KIP-890
 */
public final class TransactionShard implements CoordinatorShard {

    private static final Duration RETRY_PAUSE = Duration.ofMillis(50);

    private final ShardContext context;
    private final TransactionSettings settings;
    private final Consumer<Consumer<OptionalLong>> producerIds;
    private final MarkerSender markers;
    private final TreeMap<String, Transaction> transactions = new TreeMap<>();
    /** The timers of open transactions; the key is the transactional id. */
    private final TreeMap<String, Timers.Timer> timeouts = new TreeMap<>();
    /**
     * The id and epoch of each producer before its last change; the key is the transactional id. A producer that has lost the answer
     * repeats its request with them.
     */
    private final TreeMap<String, ProducerIdentity> previousProducers = new TreeMap<>();

    private long beganMillis;

    /**
     * Makes a shard without transactions.
     *
     * @param producerIds returns an unused producer id; empty if there is none at the moment
     */
    public TransactionShard(
            ShardContext context,
            TransactionSettings settings,
            Consumer<Consumer<OptionalLong>> producerIds,
            MarkerSender markers) {
        this.context = context;
        this.settings = settings;
        this.producerIds = producerIds;
        this.markers = markers;
    }

    @Override
    public void replay(CoordinatorRecord record) {
        String id = record.keyAs(TransactionLogKey.TYPE).transactionalId();
        TransactionLogValue value = record.valueAs(TransactionLogValue.TYPE);
        if (value == null) {
            transactions.remove(id);
        } else {
            transactions.put(id, TransactionRecords.read(id, value));
        }
    }

    @Override
    public void begin() {
        beganMillis = context.wallMillis();
        for (Transaction transaction : List.copyOf(transactions.values())) {
            if (context.rules().mustWriteMarkers(transaction.status().isEnding())) {
                sendMarkers(transaction);
            } else if (transaction.status() == TransactionStatus.ONGOING) {
                startTimeout(transaction, Duration.ZERO);
            }
        }
        removeExpired();
    }

    private void removeExpired() {
        long now = context.wallMillis();
        long expirationMillis = settings.idExpiration().toMillis();
        List<String> expired = finished()
                .filter(transaction -> transaction.updateMillis() + expirationMillis <= now)
                .map(Transaction::transactionalId)
                .toList();
        List<CoordinatorRecord> records =
                expired.stream().map(TransactionRecords::tombstone).toList();
        boolean isRefused = !records.isEmpty() && context.append(records) != ErrorCode.NONE;
        if (!isRefused) {
            expired.forEach(transactions::remove);
            expired.forEach(previousProducers::remove);
        }
        long oldest = finished().mapToLong(Transaction::updateMillis).min().orElse(now);
        long due = isRefused ? now + RETRY_PAUSE.toMillis() : oldest + expirationMillis;
        context.schedule(untilCheck(due, settings.removalInterval()), this::removeExpired);
    }

    private Stream<Transaction> finished() {
        return transactions.values().stream()
                .filter(transaction -> transaction.status() != TransactionStatus.ONGOING
                        && !transaction.status().isEnding());
    }

    /** Returns the delay until the first check at or after this time. As in Kafka, checks run at a fixed rate. */
    private Duration untilCheck(long dueMillis, Duration interval) {
        long now = context.wallMillis();
        long due = Math.max(dueMillis, now);
        return Duration.ofMillis(due - now + Math.floorMod(beganMillis - due, interval.toMillis()));
    }

    @Override
    public void end() {
        // Requests that wait for a commit get their error from the log.
    }

    /**
     * Gives a transactional id to a producer, and fences the former producer. If that producer has an open transaction, the transaction is
     * aborted first.
     *
     * @param expected the former id and epoch of a producer that wants to continue; {@link ProducerIdentity#NONE} for a new producer
     * @param answer gets the new id and epoch when the log has them
     */
    public void initialize(
            String transactionalId,
            Duration timeout,
            ProducerIdentity expected,
            Consumer<Result<ProducerIdentity>> answer) {
        Transaction present = transactions.get(transactionalId);
        if (timeout.isNegative() || timeout.isZero() || timeout.compareTo(settings.maxTimeout()) > 0) {
            refuse(ErrorCode.INVALID_TRANSACTION_TIMEOUT, answer);
        } else if (present == null) {
            initializeAnew(transactionalId, timeout, expected, answer);
        } else if (present.status().isEnding()) {
            refuse(ErrorCode.CONCURRENT_TRANSACTIONS, answer);
        } else if (present.status() != TransactionStatus.ONGOING
                && expected.equals(previousProducers.get(transactionalId))) {
            begin(transactionalId, timeout, expected, present.producer(), answer);
        } else if (isFencedBy(present, expected)) {
            refuse(ErrorCode.PRODUCER_FENCED, answer);
        } else if (present.status() == TransactionStatus.ONGOING) {
            ProducerIdentity fencing = fencing(present.producer());
            prepare(
                    present,
                    Ending.NEW_PRODUCER,
                    fencing,
                    fencing,
                    error -> refuse(error == ErrorCode.NONE ? ErrorCode.CONCURRENT_TRANSACTIONS : error, answer));
        } else if (present.producer().hasLaterEpoch()) {
            begin(transactionalId, timeout, expected, next(present.producer()), answer);
        } else {
            initializeAnew(transactionalId, timeout, expected, answer);
        }
    }

    /**
     * While a transaction is open, only the id is compared. The transaction is aborted first, and a producer with an old epoch is refused
     * afterwards.
     */
    private static boolean isFencedBy(Transaction present, ProducerIdentity expected) {
        ProducerIdentity producer = present.producer();
        return expected.id() >= 0
                && (expected.id() != producer.id()
                        || (present.status() != TransactionStatus.ONGOING && expected.epoch() != producer.epoch()));
    }

    private void initializeAnew(
            String transactionalId,
            Duration timeout,
            ProducerIdentity expected,
            Consumer<Result<ProducerIdentity>> answer) {
        newProducerId(transactionalId, fresh -> begin(transactionalId, timeout, expected, fresh, answer), answer);
    }

    private void begin(
            String transactionalId,
            Duration timeout,
            ProducerIdentity expected,
            ProducerIdentity next,
            Consumer<Result<ProducerIdentity>> answer) {
        Transaction begun = Transaction.empty(transactionalId, next, timeout, context.wallMillis());
        boolean isBegun = write(begun, error -> answer.accept(Result.of(error, next)));
        if (isBegun && expected.id() >= 0) {
            previousProducers.put(transactionalId, expected);
        } else if (isBegun) {
            previousProducers.remove(transactionalId);
        }
    }

    /** Gets a new producer id. If another producer takes over the transactional id meanwhile, this request is refused. */
    private void newProducerId(
            String transactionalId, Consumer<ProducerIdentity> use, Consumer<Result<ProducerIdentity>> answer) {
        Transaction present = transactions.get(transactionalId);
        producerIds.accept(id -> {
            if (id.isEmpty()) {
                refuse(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, answer);
            } else if (!Objects.equals(present, transactions.get(transactionalId))) {
                refuse(ErrorCode.CONCURRENT_TRANSACTIONS, answer);
            } else {
                use.accept(new ProducerIdentity(id.getAsLong(), (short) 0));
            }
        });
    }

    private static void refuse(ErrorCode error, Consumer<Result<ProducerIdentity>> answer) {
        answer.accept(new Result.Refused<>(error));
    }

    private ProducerIdentity next(ProducerIdentity producer) {
        return context.rules().raiseProducerEpoch() ? producer.next() : producer;
    }

    /**
     * Returns the next epoch to fence a producer. One epoch is reserved for this, so it exists even if the producer has used all others.
     */
    private ProducerIdentity fencing(ProducerIdentity producer) {
        return producer.epoch() == Short.MAX_VALUE ? producer : next(producer);
    }

    /** Adds partitions to the producer's transaction. The first partition begins the transaction. */
    public void add(
            String transactionalId,
            ProducerIdentity producer,
            SortedSet<TopicPartition> partitions,
            Consumer<ErrorCode> answer) {
        Transaction present = transactions.get(transactionalId);
        ErrorCode error = check(transactionalId, producer);
        if (present == null || error != ErrorCode.NONE) {
            answer.accept(error);
        } else if (present.status().isEnding()) {
            answer.accept(ErrorCode.CONCURRENT_TRANSACTIONS);
        } else if (present.status() == TransactionStatus.ONGOING
                && present.partitions().containsAll(partitions)) {
            context.whenCommitted(answer);
        } else {
            Transaction grown = present.with(partitions, context.wallMillis());
            if (write(grown, answer) && present.status() != TransactionStatus.ONGOING) {
                startTimeout(grown, Duration.ZERO);
            }
        }
    }

    /** Checks whether a partition is in the producer's transaction. */
    public ErrorCode verify(String transactionalId, ProducerIdentity producer, TopicPartition partition) {
        Transaction present = transactions.get(transactionalId);
        ErrorCode error = check(transactionalId, producer);
        if (present == null || error != ErrorCode.NONE) {
            return error;
        }
        if (present.status().isEnding()) {
            return ErrorCode.CONCURRENT_TRANSACTIONS;
        }
        boolean isIn = present.status() == TransactionStatus.ONGOING
                && present.partitions().contains(partition);
        return isIn ? ErrorCode.NONE : ErrorCode.TRANSACTION_ABORTABLE;
    }

    private ErrorCode check(String transactionalId, ProducerIdentity producer) {
        if (transactionalId.isEmpty()) {
            return ErrorCode.INVALID_REQUEST;
        }
        Transaction present = transactions.get(transactionalId);
        if (present == null || present.producer().id() != producer.id()) {
            return ErrorCode.INVALID_PRODUCER_ID_MAPPING;
        }
        return context.rules().isFenced(producer.epoch(), present.producer().epoch())
                ? ErrorCode.PRODUCER_FENCED
                : ErrorCode.NONE;
    }

    /**
     * Ends the producer's transaction.
     *
     * @param raisesEpoch whether the producer gets a new epoch, as in transactions version 2. So a late request of this transaction cannot
     *     join the next one
     * @param answer gets the producer's new id and epoch when the decision is committed
     */
    public void end(
            String transactionalId,
            ProducerIdentity producer,
            boolean commit,
            boolean raisesEpoch,
            Consumer<Result<ProducerIdentity>> answer) {
        Transaction present = transactions.get(transactionalId);
        // The producer repeats its request, because it has lost the answer with its next epoch.
        boolean isRepeated = raisesEpoch
                && present != null
                && present.status().hasEnded()
                && present.producer().equals(next(producer));
        ErrorCode error = isRepeated ? ErrorCode.NONE : check(transactionalId, producer);
        if (present != null && present.status().isEnding()) {
            // The producer either repeats its request, or already aborts its next transaction.
            refuse(ErrorCode.CONCURRENT_TRANSACTIONS, answer);
        } else if (present == null || error != ErrorCode.NONE) {
            refuse(error, answer);
        } else if ((isRepeated || !raisesEpoch) && present.status().endsBy(commit)) {
            context.whenCommitted(written -> answer.accept(Result.of(written, present.producer())));
        } else if (present.status() == TransactionStatus.ONGOING || (raisesEpoch && !commit && !isRepeated)) {
            endAs(present, commit, raisesEpoch, answer);
        } else {
            refuse(ErrorCode.INVALID_TXN_STATE, answer);
        }
    }

    private void endAs(
            Transaction present, boolean commit, boolean raisesEpoch, Consumer<Result<ProducerIdentity>> answer) {
        ProducerIdentity producer = present.producer();
        ProducerIdentity by = raisesEpoch ? fencing(producer) : producer;
        Consumer<ProducerIdentity> prepareWithNext = next -> prepare(
                present,
                commit ? Ending.COMMIT : Ending.ABORT,
                by,
                next,
                written -> answer.accept(Result.of(written, next)));
        if (raisesEpoch && !producer.hasLaterEpoch()) {
            newProducerId(present.transactionalId(), prepareWithNext, answer);
        } else {
            prepareWithNext.accept(by);
        }
    }

    /**
     * Decides how a transaction ends. The markers are sent only when the decision is committed, so that no other coordinator can decide
     * differently.
     */
    private void prepare(
            Transaction present, Ending how, ProducerIdentity by, ProducerIdentity next, Consumer<ErrorCode> answer) {
        Transaction ending = present.ending(how == Ending.COMMIT, by, next, context.wallMillis());
        if (write(ending, answer)) {
            if (how != Ending.COMMIT) {
                context.journal(
                        "transaction-aborted",
                        "producerId=" + present.producer().id() + " transactionalId=" + present.transactionalId()
                                + " partitions=" + present.partitions() + " reason=" + how.reason);
            }
            if (!next.equals(present.producer())) {
                previousProducers.put(present.transactionalId(), present.producer());
            }
            Timers.Timer limit = timeouts.remove(present.transactionalId());
            if (limit != null) {
                limit.cancel();
            }
            sendMarkersWhenCommitted(ending);
        }
    }

    private void sendMarkersWhenCommitted(Transaction ending) {
        context.whenCommitted(error -> {
            if (error == ErrorCode.NONE) {
                sendMarkers(ending);
            } else {
                context.schedule(RETRY_PAUSE, () -> sendMarkersWhenCommitted(ending));
            }
        });
    }

    private void sendMarkers(Transaction ending) {
        markers.send(ending, context, () -> complete(ending));
    }

    private void complete(Transaction ending) {
        boolean isPresent = ending.equals(transactions.get(ending.transactionalId()));
        if (isPresent && !write(ending.ended(context.wallMillis()), error -> {})) {
            context.schedule(RETRY_PAUSE, () -> complete(ending));
        }
    }

    /** Aborts the transaction at the first check after its timeout and after the pause. */
    private void startTimeout(Transaction begun, Duration pause) {
        long due =
                Math.max(begun.startMillis() + begun.timeout().toMillis() + 1, context.wallMillis() + pause.toMillis());
        Duration delay = untilCheck(due, settings.abortInterval());
        Timers.Timer former =
                timeouts.put(begun.transactionalId(), context.schedule(delay, () -> abortIfTimedOut(begun)));
        if (former != null) {
            former.cancel();
        }
    }

    /** Aborts a transaction as if its time were over, and returns whether it was open. */
    public boolean timeOut(String transactionalId) {
        Optional<Transaction> open =
                find(transactionalId).filter(present -> present.status() == TransactionStatus.ONGOING);
        open.ifPresent(this::abortIfTimedOut);
        return open.isPresent();
    }

    private void abortIfTimedOut(Transaction begun) {
        Transaction present = transactions.get(begun.transactionalId());
        if (present != null
                && present.status() == TransactionStatus.ONGOING
                && present.startMillis() == begun.startMillis()
                && present.producer().equals(begun.producer())) {
            startTimeout(begun, RETRY_PAUSE); // tries again later if the log cannot be written now
            ProducerIdentity fencing = fencing(present.producer());
            prepare(present, Ending.TIMEOUT, fencing, fencing, error -> {});
        }
    }

    /**
     * Changes a transaction at once, and answers when the change is committed.
     *
     * @return whether the change is in the log
     */
    private boolean write(Transaction next, Consumer<ErrorCode> answer) {
        return context.write(
                List.of(TransactionRecords.of(next)), () -> transactions.put(next.transactionalId(), next), answer);
    }

    /** {@return the transaction with this id; empty if no producer has used the id} */
    public Optional<Transaction> find(String transactionalId) {
        return Optional.ofNullable(transactions.get(transactionalId));
    }

    /** {@return all transactions of this shard; the key is the transactional id} */
    public Map<String, Transaction> all() {
        return Collections.unmodifiableMap(transactions);
    }
}
