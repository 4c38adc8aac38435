package io.embeddedcluster.internal.kafka.handler.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.kafka.fixture.ManualHost;
import io.embeddedcluster.internal.kafka.log.EpochEnd;
import io.embeddedcluster.internal.kafka.log.LogRead;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.replica.PartitionFetch;
import io.embeddedcluster.internal.kafka.replication.ReplicaRead;
import io.embeddedcluster.internal.kafka.wire.Records;
import io.embeddedcluster.internal.kafka.wire.message.FetchResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FetchSessionsTest {

    private static final FetchKey A = new FetchKey("", new Uuid(1, 1), 0);
    private static final FetchKey B = new FetchKey("", new Uuid(1, 1), 1);
    private static final FetchKey C = new FetchKey("", new Uuid(2, 2), 0);

    private final ManualHost host = new ManualHost();
    private final FetchSessions sessions = new FetchSessions(host.clock(), host.random("sessions"), 2);

    @Test
    void aFullFetchOpensASessionAndTheNextFetchGetsOnlyChanges() {
        int id = open(false, A, B);
        FetchContext next = incremental(id, 1, Map.of());

        assertThat(keys(next)).containsExactly(A, B);
        FetchResponse response = respond(next, answers(answer(A, 0, 5), answer(B, 0, 0)));

        assertThat(response.sessionId()).isEqualTo(id);
        assertThat(response.responses())
                .singleElement()
                .satisfies(topic -> assertThat(topic.partitions())
                        .extracting(FetchResponse.PartitionData::partitionIndex)
                        .containsExactly(0));
    }

    @Test
    void aPartitionThatReturnedDataGoesToTheEnd() {
        int id = open(false, A, B);
        respond(incremental(id, 1, Map.of()), answers(answer(A, 10, 0), answer(B, 0, 0)));

        assertThat(keys(incremental(id, 2, Map.of()))).containsExactly(B, A);
    }

    @Test
    void anErrorIsSentEachTimeAndTheStateAfterItOnce() {
        int id = open(false, A);
        FetchResponse.PartitionData refusal = FetchResponses.refusal(0, ErrorCode.NOT_LEADER_OR_FOLLOWER);

        assertThat(respond(incremental(id, 1, Map.of()), answersOf(A, refusal)).responses())
                .hasSize(1);
        assertThat(respond(incremental(id, 2, Map.of()), answersOf(A, refusal)).responses())
                .hasSize(1);
        assertThat(respond(incremental(id, 3, Map.of()), answers(answer(A, 0, 0)))
                        .responses())
                .hasSize(1);
        assertThat(respond(incremental(id, 4, Map.of()), answers(answer(A, 0, 0)))
                        .responses())
                .isEmpty();
    }

    /** As in real brokers: the consumer has already accepted the high watermark of that response. */
    @Test
    void aConsumerGetsTheStateOfADivergingResponseOnce() {
        int id = open(false, A);
        FetchResponse.PartitionData diverging = answer(A, 0, 7)
                .get(A)
                .divergingEpoch(new FetchResponse.EpochEndOffset().epoch(1).endOffset(3));

        assertThat(respond(incremental(id, 1, Map.of()), answersOf(A, diverging))
                        .responses())
                .hasSize(1);
        assertThat(respond(incremental(id, 2, Map.of()), answers(answer(A, 0, 7)))
                        .responses())
                .isEmpty();
    }

    /** A follower ignores the high watermark of a response that makes it truncate its log. */
    @Test
    void aFollowerGetsTheStateOfADivergingResponseAgain() {
        int id = open(true, A);
        FetchResponse.PartitionData diverging = answer(A, 0, 7)
                .get(A)
                .divergingEpoch(new FetchResponse.EpochEndOffset().epoch(1).endOffset(7));
        respond(incremental(id, 1, Map.of(A, follower(9, 5))), answersOf(A, diverging));

        assertThat(respond(incremental(id, 2, Map.of(A, follower(7, 5))), answers(answer(A, 0, 7)))
                        .responses())
                .hasSize(1);
    }

    /**
     * A follower may have two fetches open. If the first response has changed its log, it ignores the second one, and its next fetch
     * contains the old high watermark, although the session remembers the new one as sent.
     */
    @Test
    void aHighWatermarkThatTheFollowerLacksIsSentAgain() {
        int id = open(true, A);
        respond(incremental(id, 1, Map.of(A, follower(5, 0))), answers(answer(A, 0, 5)));

        assertThat(respond(incremental(id, 2, Map.of(A, follower(5, 0))), answers(answer(A, 0, 5)))
                        .responses())
                .hasSize(1);
        assertThat(respond(incremental(id, 3, Map.of(A, follower(5, 5))), answers(answer(A, 0, 5)))
                        .responses())
                .isEmpty();
    }

    /** A follower cannot use a high watermark beyond the end of its log. Sending it again at once each time would be a busy loop. */
    @Test
    void aHighWatermarkBeyondTheFollowersLogIsSentOnce() {
        int id = open(true, A);
        respond(incremental(id, 1, Map.of(A, follower(5, 5))), answers(answer(A, 0, 9)));

        assertThat(respond(incremental(id, 2, Map.of(A, follower(5, 5))), answers(answer(A, 0, 9)))
                        .responses())
                .isEmpty();
    }

    /** Observed: if a topic is deleted during a session, a broker 4.4 answers UNKNOWN_TOPIC_OR_PARTITION instead of UNKNOWN_TOPIC_ID. */
    @Test
    void aSessionRemembersWhichTopicsExisted() {
        int id = open(false, A);
        respond(incremental(id, 1, fetches(B)), answersOf(B, FetchResponses.refusal(1, ErrorCode.UNKNOWN_TOPIC_ID)));

        FetchContext next = incremental(id, 2, Map.of());

        assertThat(next.hasKnown(A)).isTrue();
        assertThat(next.hasKnown(B)).isFalse();
    }

    @Test
    void addedAndForgottenPartitionsChangeTheSession() {
        int id = open(false, A, B);

        FetchContext context = sessions.contextOf(id, 1, false, true, fetches(C), List.of(A));

        assertThat(keys(context)).containsExactly(B, C);
    }

    @Test
    void forgettingEverythingEndsTheSession() {
        int id = open(false, A);

        FetchContext context = sessions.contextOf(id, 1, false, true, Map.of(), List.of(A));

        assertThat(context).isInstanceOf(FetchContext.Sessionless.class);
        assertThat(context.respond(new LinkedHashMap<>()).sessionId()).isZero();
        assertThat(sessions.size()).isZero();
    }

    @Test
    void aWrongEpochAnUnknownSessionAndAChangeFromIdsToNamesAreRefused() {
        int id = open(false, A);

        assertThat(incremental(id, 7, Map.of()))
                .isEqualTo(new FetchContext.Refused(ErrorCode.INVALID_FETCH_SESSION_EPOCH));
        assertThat(incremental(id + 1, 1, Map.of()))
                .isEqualTo(new FetchContext.Refused(ErrorCode.FETCH_SESSION_ID_NOT_FOUND));
        assertThat(sessions.contextOf(id, 1, false, false, Map.of(), List.of()))
                .isEqualTo(new FetchContext.Refused(ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR));
    }

    @Test
    void theFinalEpochEndsTheSessionAndOpensNone() {
        int id = open(false, A);

        FetchContext context = incremental(id, -1, fetches(B));

        assertThat(context).isEqualTo(new FetchContext.Sessionless(fetches(B)));
        assertThat(sessions.size()).isZero();
    }

    @Test
    void aConsumerGetsNoSessionIfTheCacheIsFull() {
        open(false, A);
        open(false, A);

        assertThat(full(false, A)).isZero();
    }

    @Test
    void aFollowerEvictsTheSessionOfAConsumer() {
        open(false, A);
        open(false, A, B);

        assertThat(full(true, A)).isNotZero();
        assertThat(sessions.size()).isEqualTo(2);
    }

    @Test
    void aSessionIdleForTwoMinutesIsEvicted() {
        open(true, A);
        open(true, A);
        host.advance(Duration.ofMillis(FetchSessions.EVICTION_MILLIS + 1));

        assertThat(full(false, A)).isNotZero();
    }

    private static List<FetchKey> keys(FetchContext context) {
        List<FetchKey> keys = new ArrayList<>();
        context.forEach((key, fetch) -> keys.add(key));
        return keys;
    }

    private int open(boolean follower, FetchKey... keys) {
        int id = full(follower, keys);
        assertThat(id).isNotZero();
        return id;
    }

    private int full(boolean follower, FetchKey... keys) {
        FetchContext context = sessions.contextOf(0, 0, follower, true, fetches(keys), List.of());
        LinkedHashMap<FetchKey, FetchResponse.PartitionData> answers = new LinkedHashMap<>();
        for (FetchKey key : keys) {
            answers.putAll(answer(key, 0, 0));
        }
        return context.respond(answers).sessionId();
    }

    private FetchContext incremental(int id, int epoch, Map<FetchKey, PartitionFetch> changes) {
        return sessions.contextOf(id, epoch, false, true, changes, List.of());
    }

    /** Responds as a fetch does, without the partitions whose state the session has already sent. */
    private static FetchResponse respond(FetchContext context, Map<FetchKey, FetchResponse.PartitionData> answers) {
        answers.entrySet().removeIf(answer -> context.isKnown(answer.getKey(), read(answer.getValue())));
        return context.respond(answers);
    }

    private static ReplicaRead read(FetchResponse.PartitionData answer) {
        return new ReplicaRead(
                ErrorCode.of(answer.errorCode()),
                new LogRead(ErrorCode.NONE, FetchResponses.sizeOfRecords(answer), 0, false, () ->
                        new ByteBuffer[] {answer.records().bytes()}),
                answer.highWatermark(),
                answer.highWatermark(),
                List.of(),
                answer.logStartOffset(),
                new EpochEnd(
                        answer.divergingEpoch().epoch(), answer.divergingEpoch().endOffset()),
                answer.preferredReadReplica());
    }

    private static Map<FetchKey, PartitionFetch> fetches(FetchKey... keys) {
        LinkedHashMap<FetchKey, PartitionFetch> fetches = new LinkedHashMap<>();
        for (FetchKey key : keys) {
            fetches.put(key, new PartitionFetch(1, 0, -1, -1, 1 << 20, PartitionFetch.NO_HIGH_WATERMARK));
        }
        return fetches;
    }

    /** {@return the fetch of a follower whose log ends at that offset} */
    private static PartitionFetch follower(long logEndOffset, long highWatermark) {
        return new PartitionFetch(1, logEndOffset, 0, 0, 1 << 20, highWatermark);
    }

    @SafeVarargs
    private static Map<FetchKey, FetchResponse.PartitionData> answers(
            Map<FetchKey, FetchResponse.PartitionData>... parts) {
        LinkedHashMap<FetchKey, FetchResponse.PartitionData> all = new LinkedHashMap<>();
        for (Map<FetchKey, FetchResponse.PartitionData> part : parts) {
            all.putAll(part);
        }
        return all;
    }

    private static Map<FetchKey, FetchResponse.PartitionData> answersOf(
            FetchKey key, FetchResponse.PartitionData answer) {
        return answers(Map.of(key, answer));
    }

    private static Map<FetchKey, FetchResponse.PartitionData> answer(FetchKey key, int bytes, long highWatermark) {
        return Map.of(
                key,
                new FetchResponse.PartitionData()
                        .partitionIndex(key.partition())
                        .highWatermark(highWatermark)
                        .logStartOffset(0)
                        .records(Records.of(ByteBuffer.allocate(bytes))));
    }
}
