package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.internal.judge.operation.Call;
import io.embeddedcluster.internal.judge.operation.Produced;
import io.embeddedcluster.internal.kafka.record.LogRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** All attempts of a producer to write one batch, and the attempts whose batch is in the log. */
final class Send {

    private final LeaderLog log;
    private final List<Produced> attempts = new ArrayList<>(1);
    private List<Produced> stored = List.of();

    private Send(LeaderLog log) {
        this.log = log;
    }

    /** {@return the sends to a partition, in the order of their first attempts} */
    static List<Send> allOf(List<Produced> writes, LeaderLog log) {
        List<Send> sends = new ArrayList<>();
        Map<Contents, Send> latest = new HashMap<>(2 * writes.size());
        for (Produced attempt : writes) {
            Contents contents =
                    new Contents(attempt.call().client(), attempt.batch().fingerprint());
            Send send = latest.get(contents);
            if (send == null || !isRetry(send.last(), attempt, log)) {
                send = new Send(log);
                latest.put(contents, send);
                sends.add(send);
            }
            send.add(attempt);
        }
        return sends;
    }

    /**
     * An application may itself send the same records twice in one millisecond. A producer repeats a batch only after an error, or on a new
     * connection. A fault can deliver one request twice.
     * A producer never repeats a batch in another transaction.
     */
    private static boolean isRetry(Produced earlier, Produced later, LeaderLog log) {
        Call call = earlier.call();
        if (earlier.batch().isKeptAndTransactional()
                || (log.has(earlier)
                        && log.batch(log.indexFrom(earlier.offset())).isTransactional())) {
            return earlier.batch().producer().equals(later.batch().producer())
                    && earlier.batch().baseSequence() == later.batch().baseSequence();
        }
        if (earlier.batch().producer().isIdempotent()) {
            return earlier.batch().producer().id() == later.batch().producer().id()
                    && (earlier.batch().baseSequence() == later.batch().baseSequence() || !call.isOk());
        }
        return call.beginMicros() == later.call().beginMicros()
                || (earlier.acks() != 0
                        && (!call.isOk() || !call.sender().equals(later.call().sender())));
    }

    private void add(Produced attempt) {
        attempts.add(attempt);
        if (!log.has(attempt)) {
            return;
        }
        if (stored.isEmpty()) {
            stored = List.of(attempt);
        } else if (stored.stream().noneMatch(known -> known.offset() == attempt.offset())) {
            stored = Stream.concat(stored.stream(), Stream.of(attempt)).toList();
        }
    }

    Produced first() {
        return attempts.get(0);
    }

    Produced last() {
        return attempts.get(attempts.size() - 1);
    }

    int attemptCount() {
        return attempts.size();
    }

    /** {@return one attempt for each copy of the batch in the log} */
    List<Produced> stored() {
        return stored;
    }

    /** {@return whether the log lacks the batch, and neither retention nor compaction explains this} */
    boolean isMissing() {
        return stored.isEmpty()
                && attempts.stream()
                        .noneMatch(attempt ->
                                attempt.offset() != Produced.NOT_APPENDED && log.mayBeGone(attempt.offset()));
    }

    /** {@return the attempt after which the producer takes the batch for written} */
    Optional<Produced> acknowledged() {
        return attempts.stream()
                .filter(attempt -> attempt.call().isOk() || attempt.acks() == 0)
                .findFirst();
    }

    /** {@return the records; an empty list if the history has not kept them, and the log does not have all of them} */
    List<LogRecord> records() {
        List<LogRecord> kept = first().batch().records();
        boolean isWholeInLog =
                !stored.isEmpty() && !log.mayBeCompacted(stored.get(0).offset());
        return kept.isEmpty() && isWholeInLog
                ? log.batch(log.indexFrom(stored.get(0).offset())).records()
                : kept;
    }

    /** {@return whether the log has the batch, and consumers with {@code read_committed} get it} */
    boolean isValid() {
        return !stored.isEmpty()
                && log.fate(log.indexFrom(stored.get(0).offset())).isValid();
    }

    /** {@return why the producer has sent the batch again after this attempt} */
    static String reasonOfRetry(Produced attempt) {
        Call call = attempt.call();
        if (!call.isAnswered()) {
            return "it got no answer from " + call.sender().node();
        }
        return call.isOk()
                ? "the answer of " + call.sender().node() + " did not arrive"
                : call.sender().node() + " answered " + call.error();
    }

    /** {@return the election that has removed an acknowledged batch; empty if no leader has appended the batch} */
    Optional<Decision> loss(Produced acknowledged) {
        return acknowledged.offset() == Produced.NOT_APPENDED
                ? Optional.empty()
                : Optional.of(Decision.election(log, acknowledged.leaderEpoch(), acknowledged.call()));
    }

    /** {@return why an acknowledged batch is missing} */
    String reasonOfLoss(Produced acknowledged) {
        String node = acknowledged.call().sender().node();
        if (acknowledged.acks() == 0) {
            return "with acks=0, the producer did not wait for an answer of " + node;
        }
        String answer = node + " acknowledged it " + Story.at(acknowledged.call());
        if (acknowledged.acks() != Produced.ACKS_ALL) {
            return "with acks=1, " + answer + " without waiting for its followers, and the next leader did not have it";
        }
        return answer + " with acks=all"
                + log.uncleanEpochAfter(acknowledged.leaderEpoch())
                        .map(
                                epoch -> ", but an unclean election (leader epoch " + epoch
                                        + ") chose a replica that did not have it; unclean.leader.election.enable=true allows this")
                        .orElse(", but the log of the leader does not have it at offset " + acknowledged.offset()
                                + (log.acknowledgesAlone()
                                        ? "; min.insync.replicas lets one replica alone acknowledge the records of this topic"
                                        : ""));
    }

    private record Contents(String client, long fingerprint) {}
}
