package io.embeddedcluster.registry.internal.topic;

import com.google.gson.JsonObject;
import io.embeddedcluster.internal.engine.kafka.ClusterPlan;
import io.embeddedcluster.internal.engine.kafka.Registry;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.record.LogRecord;
import io.embeddedcluster.internal.kafka.record.RecordBatchBuilder;
import io.embeddedcluster.registry.internal.bridge.RegistryException;
import io.embeddedcluster.registry.internal.bridge.RegistryException.Code;
import io.embeddedcluster.registry.internal.store.Change;
import io.embeddedcluster.registry.internal.store.Fields;
import io.embeddedcluster.registry.internal.topic.Brokers.Leader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The topic in which a registry keeps its changes. The caller begins one read or write at a time. Both go on until the brokers have given a final answer, so
 * the registry never takes a write for failed that the topic has.
 */
public final class SchemaTopic {

    private static final int MOST_REPLICAS = 3;

    private final Host host;
    private final Consumer<Change> memory;
    private final Brokers brokers;
    private final TopicReader reader;
    private final TopicWriter writer;
    private Optional<Uuid> knownId = Optional.empty();

    /**
     * Makes a client that has read nothing.
     *
     * @param memory gets each change that a read has found, or that the brokers have acknowledged
     */
    public SchemaTopic(Host host, Supplier<List<Integer>> brokerIds, Consumer<Change> memory) {
        this.host = host;
        this.memory = memory;
        brokers = new Brokers(host, brokerIds);
        reader = new TopicReader(brokers, this::take);
        writer = new TopicWriter(brokers);
    }

    /** {@return the topic for so many brokers} */
    public static ClusterPlan.Topic plan(int brokerCount) {
        return new ClusterPlan.Topic(
                Registry.TOPIC,
                1,
                Math.max(1, Math.min(MOST_REPLICAS, brokerCount)),
                Map.of("cleanup.policy", "compact"));
    }

    // Reference schema-registry#storage: The registry reads `_schemas` only at its start and before its first write. It
    // needs no login and no rights at the brokers.
    /** Reads the records that no earlier read has seen. A missing topic has no records. */
    public void read(Runnable done) {
        withLeader(false, leader -> reader.readToEnd(leader, done, () -> read(done)), done);
    }

    private void take(LogRecord record) {
        try {
            memory.accept(Change.of(fields(record.key()).orElseGet(() -> Fields.parse("")), fields(record.value())));
        } catch (RegistryException foreign) {
            host.journal()
                    .record("registry-record-skipped", "offset=" + record.offset() + " reason=" + foreign.getMessage());
        }
    }

    private static Optional<Fields> fields(@Nullable ByteBuffer bytes) {
        return Optional.ofNullable(bytes)
                .map(given -> Fields.parse(
                        StandardCharsets.UTF_8.decode(given.duplicate()).toString()));
    }

    // Reference schema-registry#containers: In place of a Confluent or Redpanda container, our registry creates its
    // topic `_schemas` only at its first write.
    /**
     * Writes all changes or no change. The first write creates a missing topic.
     *
     * @param result gets the error if the topic has not taken the changes
     */
    public void write(List<Change> changes, Consumer<Optional<RegistryException>> result) {
        RecordBatchBuilder records = new RecordBatchBuilder();
        changes.forEach(change -> records.add(
                host.clock().wallMillis(),
                change.key().toString(),
                change.value().map(JsonObject::toString).orElse(null)));
        write(records, failure -> {
            if (failure.isEmpty()) {
                brokers.hasSucceeded();
                changes.forEach(memory);
                changes.forEach(change -> change.recordIn(host.journal()));
            }
            result.accept(failure);
        });
    }

    // Reference schema-registry#failures-of-the-brokers: the test deletes `_schemas` | Writes get the error code 50001.
    // After a restart, the registry is empty and gives out the old ids again
    private void write(RecordBatchBuilder records, Consumer<Optional<RegistryException>> result) {
        withLeader(
                knownId.isEmpty(),
                leader -> writer.write(
                        leader, records, error -> result.accept(failure(error)), () -> write(records, result)),
                () -> result.accept(Optional.of(new RegistryException(
                        Code.STORE_FAILED,
                        "The topic " + Registry.TOPIC + " was deleted (expected: a restart of the registry)"))));
    }

    // Reference schema-registry#errors-and-missing-features: A schema must fit into `max.message.bytes` of the topic
    // `_schemas`, about 1 MiB. A larger schema gets the error code 42209. The page of limits names [the other limits
    // and their errors](limits.md#schema-registry).
    private static Optional<RegistryException> failure(ErrorCode error) {
        return switch (error) {
            case NONE -> Optional.empty();
            case MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE ->
                Optional.of(new RegistryException(
                        Code.SCHEMA_TOO_LARGE,
                        "The schema is too large for max.message.bytes of the topic " + Registry.TOPIC));
            default ->
                Optional.of(new RegistryException(
                        Code.STORE_FAILED, "The write to the topic " + Registry.TOPIC + " failed with " + error));
        };
    }

    /** @param isGone also runs for a new topic of the same name, because the memory does not match its records */
    private void withLeader(boolean creates, Consumer<Leader> action, Runnable isGone) {
        brokers.findLeader(creates, leader -> {
            knownId = knownId.or(() -> leader.map(Leader::topicId));
            leader.filter(found -> knownId.equals(Optional.of(found.topicId()))).ifPresentOrElse(action, isGone);
        });
    }
}
