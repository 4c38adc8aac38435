package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.judge.operation.Call;
import io.embeddedcluster.internal.judge.operation.Committed;
import io.embeddedcluster.internal.judge.operation.Fetched;
import io.embeddedcluster.internal.judge.operation.TransactionEnded;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Knows which commits of a history have taken effect. Any client may commit for a group, also in a transaction. */
final class Commits {

    private final Evidence evidence;
    private final Map<GroupPartition, List<Committed>> all;

    Commits(Evidence evidence) {
        this.evidence = evidence;
        all = evidence.grouped(Committed.class, commit -> new GroupPartition(commit.group(), commit.partition()));
    }

    /** {@return the last commit before this time that has taken effect, or may have} */
    Optional<Committed> last(GroupPartition key, long beforeMicros) {
        return before(key, beforeMicros).filter(commit -> !hasFailed(commit)).reduce((earlier, later) -> later);
    }

    /** {@return the first commit after a fetch that has taken effect, and has passed this offset} */
    Optional<Committed> firstBeyond(GroupPartition key, long offset, Fetched fetch) {
        return before(key, Long.MAX_VALUE)
                .filter(commit -> commit.offset() > offset
                        && commit.call().beginMicros() > fetch.call().beginMicros()
                        && hasTakenEffect(commit))
                .findFirst();
    }

    /** {@return the last attempt before this time to commit the record of a fetch, after this fetch} */
    Optional<Committed> lastAttempt(GroupPartition key, long offset, Fetched fetch, long beforeMicros) {
        List<Committed> attempts = before(key, beforeMicros)
                .filter(commit -> commit.offset() > offset
                        && commit.call().beginMicros() > fetch.call().beginMicros())
                .toList();
        return attempts.stream()
                .filter(this::hasTakenEffect)
                .reduce((earlier, later) -> later)
                .or(() -> attempts.stream().reduce((earlier, later) -> later));
    }

    private Stream<Committed> before(GroupPartition key, long micros) {
        return all.getOrDefault(key, List.of()).stream()
                .takeWhile(commit -> commit.call().beginMicros() < micros);
    }

    boolean hasTakenEffect(Committed commit) {
        return commit.isTransactional()
                ? end(commit).filter(TransactionEnded::isCommit).isPresent()
                : commit.call().isOk();
    }

    boolean hasFailed(Committed commit) {
        return commit.call().outcome() == Outcome.FAIL
                || end(commit).filter(end -> !end.isCommit()).isPresent();
    }

    private Optional<TransactionEnded> end(Committed commit) {
        return evidence.endOfTransaction(commit.producer(), commit.call());
    }

    /** {@return what has become of a commit, as a clause} */
    String describe(Committed commit) {
        Call call = commit.call();
        String offset = "offset " + commit.offset() + " " + Story.at(call);
        if (hasTakenEffect(commit)) {
            return call.client() + " committed " + offset + (commit.isTransactional() ? " in a transaction" : "");
        }
        if (!hasFailed(commit)) {
            return call.client() + " tried to commit " + offset + ", with an unknown result";
        }
        return call.isOk()
                ? call.client() + " aborted the transaction that had " + offset
                : call.sender().node() + " refused " + offset + " with " + call.error();
    }
}
