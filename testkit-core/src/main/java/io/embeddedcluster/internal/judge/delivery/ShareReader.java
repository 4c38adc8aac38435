package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.engine.kafka.SharePartitionState;
import io.embeddedcluster.internal.judge.operation.Acknowledged;
import io.embeddedcluster.internal.judge.operation.Acquired;
import io.embeddedcluster.internal.judge.operation.Call;
import io.embeddedcluster.internal.judge.operation.GroupReset;
import io.embeddedcluster.internal.judge.operation.PartitionId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One share group with its operations on one partition. Each list is sorted by the beginning of its operations.
 *
 * @param state as the brokers had it before the operations were read; empty if no broker could report it
 */
record ShareReader(
        String group,
        PartitionId partition,
        List<Acquired> deliveries,
        List<Acknowledged> acknowledgements,
        List<GroupReset> resets,
        Optional<SharePartitionState> state)
        implements Recipient {
    static final Comparator<Acquired> BY_ANSWER =
            Comparator.comparingLong(each -> each.call().endMicros());

    private static final Comparator<Acquired> BY_COUNT =
            Comparator.comparingInt(Acquired::leaderEpoch).thenComparingInt(Acquired::deliveryCount);

    @Override
    public String name() {
        return "share group " + group;
    }

    /** {@return the deliveries of a record before this time, in the order of their locks} A fetch can wait, and its answer can be late. */
    List<Acquired> deliveries(long offset, long beforeMicros) {
        return deliveries.stream()
                .takeWhile(each -> each.call().beginMicros() < beforeMicros)
                .filter(each -> each.covers(offset) && each.call().endMicros() < beforeMicros)
                .sorted(resets.isEmpty() ? BY_COUNT.thenComparing(BY_ANSWER) : BY_ANSWER)
                .toList();
    }

    @Override
    public boolean hasGot(long offset, long beforeMicros) {
        return !deliveries(offset, beforeMicros).isEmpty();
    }

    boolean isFinished(long offset) {
        return state.filter(known -> known.isFinished(offset)).isPresent();
    }

    @Override
    public Reason progress(InputRecord record, Commits commits) {
        List<Acquired> all = deliveries(record.offset(), Long.MAX_VALUE);
        if (all.isEmpty()) {
            return Reason.of(name() + " has not got " + record + " since the history began"
                            + (isFinished(record.offset()) ? ", and never gets it" + whySkipped(record.offset()) : ""))
                    .inGroup(group);
        }
        Acquired last = all.get(all.size() - 1);
        Optional<Acknowledged> answer = answerTo(last, record.offset());
        return reason(
                acquired(last, record.toString()) + ", and "
                        + answer.map(ShareReader::describe).orElse("has not acknowledged it")
                        + fate(record.offset(), last, answer),
                Stream.concat(Stream.of(last.call()), answer.map(Acknowledged::call).stream()));
    }

    /** {@return a possible cause for records that are finished without a delivery, as the end of a sentence} */
    String whySkipped(long offset) {
        if (!resets.isEmpty()) {
            return "; client " + resets.get(0).call().client() + " has asked to reset the group";
        }
        return deliveries.stream().allMatch(each -> each.firstOffset() > offset)
                ? "; a new share group begins at the end of the log, unless it has the group config share.auto.offset.reset=earliest"
                : "";
    }

    private String fate(long offset, Acquired last, Optional<Acknowledged> answer) {
        Optional<Acknowledged> end = answer.filter(each -> each.type().isFinal());
        if (isReset(last.call(), Long.MAX_VALUE)) {
            return "; later, a client has asked to reset the group";
        }
        if (end.filter(each ->
                        each.call().isOk() || (isFinished(offset) && each.call().outcome() != Outcome.FAIL))
                .isPresent()) {
            return "; so " + name() + " never gets it again";
        }
        if (isFinished(offset)) {
            return "; " + name()
                    + " has given it up, as it does after the last delivery that share.delivery.count.limit allows";
        }
        return state.flatMap(known -> known.rangeOf(offset))
                        .filter(range -> range.holder().equals(last.member().id()))
                        .isPresent()
                ? "; the consumer still holds it"
                : "; no consumer has got it since";
    }

    private boolean isReset(Call after, long beforeMicros) {
        return resets.stream()
                .map(reset -> reset.call().beginMicros())
                .anyMatch(micros -> after.beginMicros() < micros && micros < beforeMicros);
    }

    @Override
    public Optional<Reason> repetition(InputRecord record, long firstMicros, long secondMicros, Commits commits) {
        List<Acquired> all = deliveries(record.offset(), secondMicros);
        if (all.size() < 2) {
            return Optional.empty();
        }
        int beforeFirst = deliveries(record.offset(), firstMicros).size() - 1;
        return Optional.of(repetition(
                all.get(Math.max(0, Math.min(beforeFirst, all.size() - 2))), all.get(all.size() - 1), record.offset()));
    }

    /** {@return what came between two deliveries of a record} */
    Reason repetition(Acquired first, Acquired again, long offset) {
        String outcome = answerTo(first, offset)
                .map(ShareReader::describe)
                .orElse("did not acknowledge it while it had the lock");
        String cause = isReset(first.call(), again.call().endMicros())
                ? ", after a client had asked to reset the group"
                : again.leaderEpoch() > first.leaderEpoch() ? ", from a new leader, which knows no locks" : "";
        return reason(
                acquired(first, "offset " + offset + " of " + partition) + ", and " + outcome + "; "
                        + acquired(again, "it again") + cause,
                Stream.of(first.call(), again.call()));
    }

    /** {@return what the group knows about a record that it has got once before the second of two effects} */
    Reason once(InputRecord record, long firstMicros, long secondMicros) {
        Acquired only = deliveries(record.offset(), secondMicros).get(0);
        boolean isRenewed = answers(only, record.offset())
                .anyMatch(each ->
                        each.type() == Acknowledged.Type.RENEW && each.call().beginMicros() < secondMicros);
        String text = only.call().endMicros() > firstMicros
                ? "; the history does not show how the application had got it before"
                : isRenewed
                        ? ", and renewed its lock; poll() returns a renewed record again"
                        : ", and no consumer got it again; so the application itself has repeated its work";
        return reason(acquired(only, record.toString()) + text, Stream.of(only.call()));
    }

    /** {@return the acknowledgement with which a member has ended a delivery, or else its last attempt} */
    Optional<Acknowledged> answerTo(Acquired delivery, long offset) {
        List<Acknowledged> all = answers(delivery, offset)
                .filter(each -> each.type() != Acknowledged.Type.RENEW)
                .toList();
        return all.stream()
                .filter(each -> each.call().isOk())
                .findFirst()
                .or(() -> all.stream().reduce((earlier, later) -> later));
    }

    /** An acknowledgement belongs to the last delivery to its member. */
    private Stream<Acknowledged> answers(Acquired delivery, long offset) {
        long nextMicros = deliveries(offset, Long.MAX_VALUE).stream()
                .filter(each -> each.member().equals(delivery.member()))
                .mapToLong(each -> each.call().endMicros())
                .filter(micros -> micros > delivery.call().endMicros())
                .min()
                .orElse(Long.MAX_VALUE);
        return acknowledgements.stream()
                .filter(each -> each.covers(offset) && each.member().equals(delivery.member()))
                .filter(each -> delivery.call().endMicros() < each.call().beginMicros()
                        && each.call().beginMicros() < nextMicros);
    }

    /** {@return a clause about a delivery of a record with this name} */
    static String acquired(Acquired delivery, String record) {
        return Story.at(delivery.call()) + " consumer " + delivery.call().client() + " acquired " + record
                + (delivery.deliveryCount() > 1 ? " (delivery " + delivery.deliveryCount() + ")" : "");
    }

    /** The time is that of the request, because a fetch that carries an acknowledgement can wait long for records. */
    private static String describe(Acknowledged acknowledgement) {
        Call call = acknowledgement.call();
        String when = " it " + Story.at(call.beginMicros());
        if (!call.isOk()) {
            return "asked to " + acknowledgement.type() + when
                    + (call.isAnswered()
                            ? ", but " + call.sender().node() + " answered " + call.error()
                            : ", without an answer");
        }
        return switch (acknowledgement.type()) {
                    case SKIP -> "skipped";
                    case RELEASE -> "released";
                    default -> acknowledgement.type() + "ed";
                }
                + when;
    }

    private Reason reason(String text, Stream<Call> calls) {
        return new Reason(text, group, calls.toList());
    }
}
