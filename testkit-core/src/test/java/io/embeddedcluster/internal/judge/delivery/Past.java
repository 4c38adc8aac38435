package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.effect.FaultTimes;
import io.embeddedcluster.internal.effect.Guarantee;
import io.embeddedcluster.internal.effect.ReportedEffect;
import io.embeddedcluster.internal.engine.kafka.EffectQuestion;
import io.embeddedcluster.internal.engine.kafka.SharePartitionState;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.judge.check.ReleasedRecords;
import io.embeddedcluster.internal.judge.operation.AbortedStart;
import io.embeddedcluster.internal.judge.operation.Acknowledged;
import io.embeddedcluster.internal.judge.operation.Acquired;
import io.embeddedcluster.internal.judge.operation.Assigned;
import io.embeddedcluster.internal.judge.operation.Call;
import io.embeddedcluster.internal.judge.operation.Committed;
import io.embeddedcluster.internal.judge.operation.Fetched;
import io.embeddedcluster.internal.judge.operation.KafkaOperation;
import io.embeddedcluster.internal.judge.operation.Left;
import io.embeddedcluster.internal.judge.operation.Member;
import io.embeddedcluster.internal.judge.operation.OffsetRead;
import io.embeddedcluster.internal.judge.operation.PartitionId;
import io.embeddedcluster.internal.judge.operation.Produced;
import io.embeddedcluster.internal.judge.operation.ProducerEpoch;
import io.embeddedcluster.internal.judge.operation.Sender;
import io.embeddedcluster.internal.judge.operation.SentBatch;
import io.embeddedcluster.internal.judge.operation.TransactionEnded;
import io.embeddedcluster.internal.judge.recording.Recording;
import io.embeddedcluster.internal.kafka.log.TransactionMarker;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import io.embeddedcluster.internal.kafka.record.RecordBatchBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Writes a history of one partition by hand, together with the log of its leader. All operations go through a real recording. */
final class Past {

    static final PartitionId ORDERS = new PartitionId("orders", new Uuid(1, 1), 0);
    static final String GROUP = "shipping";
    static final ProducerEpoch PRODUCER = new ProducerEpoch(7, (short) 0);

    private final Recording recording = new Recording(() -> 0);
    private final List<RecordBatch> log = new ArrayList<>();
    private final SortedSet<Integer> uncleanEpochs = new TreeSet<>();
    private final List<ReportedEffect> effects = new ArrayList<>();
    private Map<String, List<SharePartitionState>> shareGroups = Map.of();
    private long nowMicros;
    private String node = "broker-1";
    private int connection;
    private int leaderEpoch;
    private int coordinatorEpoch;
    private long releasedEnd;
    private boolean mayCoordinatorsHaveLost;

    Past() {
        recording.start();
    }

    static RecordBatchBuilder batch(String value) {
        return new RecordBatchBuilder().add(0, null, value);
    }

    static RecordBatchBuilder idempotent(String value, int sequence) {
        return batch(value).producer(PRODUCER.id(), PRODUCER.epoch(), sequence);
    }

    /** {@return a request that has just been answered} */
    Call call(String client, ErrorCode error) {
        Call call = unanswered(client);
        return call.answered(call.beginMicros() + 1_000, error.code());
    }

    Call ok(String client) {
        return call(client, ErrorCode.NONE);
    }

    Call unanswered(String client) {
        nowMicros += 2_000;
        return Call.begun(new Sender(client, "port " + connection, node), nowMicros);
    }

    Past add(KafkaOperation operation) {
        recording.add(operation);
        return this;
    }

    /** Later requests go to this broker. */
    Past at(String broker) {
        node = broker;
        return this;
    }

    /** Later requests go to a broker that coordinates the group in this leader epoch. */
    Past atCoordinator(String broker, int epoch) {
        coordinatorEpoch = epoch;
        return at(broker);
    }

    Past reconnect() {
        connection++;
        return this;
    }

    long end() {
        return log.isEmpty() ? 0 : log.get(log.size() - 1).lastOffset() + 1;
    }

    Past append(Call call, int acks, RecordBatchBuilder builder) {
        RecordBatch batch = builder.build();
        add(new Produced(call, ORDERS, SentBatch.of(batch), acks, end(), leaderEpoch));
        log.add(batch.placedAt(end(), leaderEpoch));
        return this;
    }

    Past write(RecordBatchBuilder batch) {
        return append(ok("shop"), Produced.ACKS_ALL, batch);
    }

    Past write(String... values) {
        Stream.of(values).forEach(value -> write(batch(value)));
        return this;
    }

    Past refuse(RecordBatchBuilder batch) {
        return add(new Produced(
                call("shop", ErrorCode.NOT_LEADER_OR_FOLLOWER),
                ORDERS,
                SentBatch.of(batch.build()),
                Produced.ACKS_ALL,
                Produced.NOT_APPENDED,
                -1));
    }

    /** The next leader has the log only up to this offset. */
    Past elect(long endOffset) {
        log.removeIf(batch -> batch.baseOffset() >= endOffset);
        leaderEpoch++;
        return this;
    }

    Past electUncleanly(long endOffset) {
        uncleanEpochs.add(elect(endOffset).leaderEpoch);
        return this;
    }

    Past electCoordinatorUncleanly() {
        mayCoordinatorsHaveLost = true;
        return this;
    }

    Past deleteBefore(long offset) {
        log.removeIf(batch -> batch.baseOffset() < offset);
        releasedEnd = offset;
        return this;
    }

    Past marker(boolean isCommit) {
        log.add(new TransactionMarker(isCommit, 0)
                .batch(PRODUCER.id(), PRODUCER.epoch(), 0)
                .sent()
                .placedAt(end(), leaderEpoch));
        return this;
    }

    Past endTransaction(boolean isCommit) {
        return add(new TransactionEnded(ok("shop"), "billing", PRODUCER, isCommit));
    }

    Past fetch(String client, long offset, long end) {
        return fetch(ok(client), offset, end);
    }

    Past fetch(Call call, long offset, long end) {
        return add(new Fetched(call, ORDERS, false, offset, offset, end, leaderEpoch, List.of()));
    }

    Past fetchCommitted(long offset, long end, AbortedStart... aborted) {
        return add(new Fetched(ok("a"), ORDERS, true, offset, offset, end, leaderEpoch, List.of(aborted)));
    }

    Past commit(String client, long offset) {
        return commit(ok(client), offset, ProducerEpoch.NONE);
    }

    Past commit(Call call, long offset, ProducerEpoch producer) {
        return add(new Committed(call, GROUP, ORDERS, offset, producer, "", -1, coordinatorEpoch));
    }

    /** A member commits, and names a generation. */
    Past commitIn(int generation, Call call) {
        return add(
                new Committed(call, GROUP, ORDERS, 1, ProducerEpoch.NONE, call.client(), generation, coordinatorEpoch));
    }

    Past readOffset(String client, long offset) {
        return add(new OffsetRead(ok(client), GROUP, ORDERS, offset, coordinatorEpoch));
    }

    static Member member(String client) {
        return new Member(GROUP, client, false);
    }

    Past assign(String client, int generation, PartitionId... partitions) {
        return add(new Assigned(ok(client), member(client), generation, true, List.of(partitions)));
    }

    /** A member gets the partition, and reads the committed offset. */
    Past takeOver(String client, int generation, long committed) {
        return assign(client, generation, ORDERS).readOffset(client, committed);
    }

    Past leave(String client) {
        return add(new Left(ok(client), member(client), "too slow"));
    }

    Past acquire(String client, long first, long last, int deliveryCount) {
        return acquire(ok(client), first, last, deliveryCount, leaderEpoch);
    }

    Past acquire(Call call, long first, long last, int deliveryCount, int epoch) {
        return add(new Acquired(call, member(call.client()), ORDERS, first, last, deliveryCount, epoch));
    }

    Past acknowledge(Call call, long first, long last, Acknowledged.Type type) {
        return add(new Acknowledged(call, member(call.client()), ORDERS, first, last, type, leaderEpoch));
    }

    /** The brokers have this state of the share group when it is checked. */
    Past shared(long startOffset, SharePartitionState.Range... ranges) {
        shareGroups =
                Map.of(GROUP, List.of(new SharePartitionState(ORDERS.topic(), 0, startOffset, 0, List.of(ranges))));
        return this;
    }

    Past ship(String... values) {
        Stream.of(values)
                .forEach(value -> effects.add(new ReportedEffect(
                        "main", "shipped", RecordText.of(value), ok("main").beginMicros())));
        return this;
    }

    private Evidence evidence() {
        return new Evidence(
                        recording.operations(),
                        List.of(new LeaderLog(
                                ORDERS, log, end(), new ReleasedRecords(0, releasedEnd), uncleanEpochs, false)),
                        mayCoordinatorsHaveLost)
                .withShareGroups(shareGroups);
    }

    List<Finding> findings(JournalEntry... journal) {
        return DeliveryCheck.of(evidence(), List.of(journal));
    }

    List<Finding> hints() {
        return DeliveryCheck.hints(evidence(), !effects.isEmpty(), List.of());
    }

    List<Finding> findings(Guarantee guarantee) {
        return EffectCheck.of(
                        new EffectQuestion(
                                "shipped",
                                List.of(ORDERS.topic()),
                                guarantee,
                                Optional.empty(),
                                FaultTimes.of(List::of)),
                        evidence(),
                        effects::forEach,
                        List.of(),
                        nowMicros)
                .findings();
    }

    /** {@return each finding as its status, its name and its story} */
    static List<String> lines(List<Finding> findings) {
        return findings.stream()
                .map(finding -> finding.status() + " " + finding)
                .toList();
    }

    void close() {
        recording.close();
    }
}
