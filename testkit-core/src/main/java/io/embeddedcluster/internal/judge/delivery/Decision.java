package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.judge.operation.Call;
import io.embeddedcluster.internal.judge.operation.ProducerEpoch;
import java.util.function.Predicate;

/**
 * The event of the journal that has decided a story. It can come after the last request of the story.
 *
 * @param event accepts the entry; the first such entry from this time on counts
 */
record Decision(long fromMicros, Predicate<JournalEntry> event) {

    /** {@return the election that has removed what a leader of this epoch had} */
    static Decision election(LeaderLog log, int leaderEpoch, Call call) {
        String partition = "topicPartition=" + log.partition() + " ";
        String epoch = log.uncleanEpochAfter(leaderEpoch)
                .map(unclean -> " leaderEpoch=" + unclean + " ")
                .orElse("");
        return new Decision(
                call.beginMicros(),
                entry -> entry.kind().equals("leader-elected")
                        && entry.detail().startsWith(partition)
                        && entry.detail().contains(epoch)
                        && !entry.detail().contains(" leaderEpoch=" + leaderEpoch + " "));
    }

    /** {@return the abort of the transaction that a request belongs to} */
    static Decision abort(ProducerEpoch producer, Call part) {
        return new Decision(
                part.beginMicros(),
                entry -> entry.kind().equals("transaction-aborted")
                        && entry.detail().startsWith("producerId=" + producer.id() + " "));
    }
}
