package io.embeddedcluster.internal.fault.kafka;

import io.embeddedcluster.internal.catalog.FaultContext;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.engine.kafka.RecordFaults;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The faults that change the records of a topic. Only our own brokers have them, because they change data. */
record RecordFaultTypes(KafkaEngine engine) {

    /** It is no UTF-8, no Protobuf, and no number of a usual length. It lacks the first byte that the serializers of a schema registry write. */
    private static final String UNREADABLE = "\u00ffunreadable";

    /** Retention deletes the records in this time, before the consumer asks again. */
    private static final Duration UNTIL_RESET = Duration.ofSeconds(1);

    // Reference kafka#faults-by-name: `FETCH` | `lose-data`, only if you [ask for it with
    // `also`](../explore.md#choose-the-faults) | the response to the fetch is lost. In each fetched topic, the broker
    // then imitates retention: it deletes all records up to and including the first record that your consumer has not
    // read. Even a correct consumer misses this record. So the testkit reports a bug only if the consumer never
    // recovers from `OFFSET_OUT_OF_RANGE`
    List<FaultType> all() {
        return List.of(
                FaultType.after(
                                "lose-data",
                                3,
                                "the answer was lost, and retention deleted the oldest records before the consumer asked again",
                                FaultType.anyOf("FETCH"))
                        .decides(new Verdict.LateReset(UNTIL_RESET))
                        .with(FaultType.Trait.SPARES_INPUT, FaultType.Trait.LOSES_DATA)
                        .does(context -> change(
                                context,
                                records ->
                                        records.deleteOldest(context.request().named("topic")))),
                FaultType.before(
                                "unreadable-record",
                                3,
                                "a record arrived that no deserializer can read",
                                FaultType.anyOf("PRODUCE"))
                        .with(
                                FaultType.Trait.ADDS_INPUT,
                                FaultType.Trait.LEAVES_NO_TRACE,
                                FaultType.Trait.NEEDS_NO_RECONNECT,
                                FaultType.Trait.SUITS_FIRST_CALL)
                        .does(context -> change(context, records -> appendUnreadable(context, records))));
    }

    // Reference kafka#what-real-brokers-cannot-do: The faults `lose-data` and `unreadable-record` need the testkit's
    // own brokers.
    private void change(FaultContext context, Predicate<RecordFaults> change) {
        context.reportTarget(engine.recordFaults().filter(change).isPresent());
    }

    // Reference kafka#faults-by-name: a `PRODUCE` that the test sends to an input topic of the application |
    // `unreadable-record`, only if you [ask for it with `also`](../explore.md#choose-the-faults) | the testkit inserts
    // a poison pill before the test's records: a record that no deserializer can read. It reports a bug only if the
    // consumer then never commits the good records, or omits their work
    /** A consumer can spend all its retries on each such record, so each topic of the request gets only one. */
    private boolean appendUnreadable(FaultContext context, RecordFaults records) {
        return context.request().named("topic").stream()
                .flatMap(topic -> partitionsOf(topic, context).limit(1))
                .map(partition -> records.append(partition, UNREADABLE.getBytes(StandardCharsets.ISO_8859_1)))
                .reduce(false, Boolean::logicalOr);
    }

    private Stream<TopicPartition> partitionsOf(String topic, FaultContext context) {
        return engine.topics().metadata().stream()
                .flatMap(metadata -> Stream.ofNullable(metadata.topics().get(topic)))
                .flatMap(known -> known.partitions().stream())
                .map(partition -> new TopicPartition(topic, partition.number()))
                .filter(partition -> context.request().has(KafkaRequests.part(partition)));
    }
}
