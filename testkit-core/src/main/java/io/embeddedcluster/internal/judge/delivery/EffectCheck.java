package io.embeddedcluster.internal.judge.delivery;

import static io.embeddedcluster.internal.judge.delivery.EffectStories.had;
import static io.embeddedcluster.internal.judge.delivery.EffectStories.hadAt;
import static io.embeddedcluster.internal.judge.delivery.EffectStories.repeated;
import static io.embeddedcluster.internal.judge.delivery.EffectStories.story;
import static io.embeddedcluster.internal.judge.delivery.EffectStories.unmatched;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.effect.EffectResult;
import io.embeddedcluster.internal.effect.EffectStory;
import io.embeddedcluster.internal.effect.EqualMessages;
import io.embeddedcluster.internal.effect.EqualMessages.Origin;
import io.embeddedcluster.internal.effect.Guarantee;
import io.embeddedcluster.internal.effect.NothingComparedException;
import io.embeddedcluster.internal.effect.ReportedEffects;
import io.embeddedcluster.internal.engine.kafka.BatchFate;
import io.embeddedcluster.internal.engine.kafka.EffectQuestion;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.judge.delivery.DeletedRecords.Deleted;
import io.embeddedcluster.internal.judge.operation.Effect;
import io.embeddedcluster.internal.judge.operation.PartitionId;
import io.embeddedcluster.internal.judge.operation.Produced;
import io.embeddedcluster.internal.kafka.record.LogRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares the effects of an application with the records of some topics. */
public final class EffectCheck {

    /** So many effects of a partition decide which groups may have had them. */
    private static final int MAX_COMPARED_EFFECTS = 1_000;

    private final EffectQuestion question;
    private final Evidence evidence;
    private final Collection<LeaderLog> logs;
    private final long nowMicros;
    private final Map<String, List<Effect>> effects;

    /** The names whose records and effects all belong to earlier tests. These tests have judged them. */
    private final Set<String> settled = new HashSet<>();

    private final EffectNames names;
    private final Map<String, List<InputRecord>> records;
    private final Deliveries deliveries;
    private final DeletedRecords deleted;
    private final RecordOrigins origins;
    private final Forwards forwards;
    private final Findings findings = new Findings();

    private EffectCheck(EffectQuestion question, Evidence evidence, ReportedEffects reported, long nowMicros) {
        this.question = question;
        this.evidence = evidence;
        this.logs = evidence.logs();
        this.nowMicros = nowMicros;
        names = EffectNames.of(question, evidence, reported);
        deleted = new DeletedRecords(evidence, names, question.topics());
        deleted.byName().keySet().forEach(names::addDeleted);
        effects = names.effects();
        records = names.records();
        deliveries = new Deliveries(evidence);
        origins = new RecordOrigins(evidence);
        forwards = new Forwards(evidence);
        effects.keySet().stream().filter(this::isSettled).forEach(settled::add);
        effects.keySet().removeAll(settled);
        records.keySet().removeAll(settled);
    }

    private boolean isSettled(String name) {
        return effects.getOrDefault(name, List.of()).stream()
                        .noneMatch(
                                effect -> evidence.isOfPresentTest(effect.call().beginMicros()))
                && Stream.concat(
                                recordsOf(name).stream().map(origins::of),
                                deleted.named(name).stream().map(RecordOrigins::of))
                        .noneMatch(origin -> evidence.isOfPresentTest(origin.micros()));
    }

    /**
     * Answers a question.
     *
     * @param evidence has the logs of the question's topics, and no others
     * @throws NothingComparedException if no record needs an effect, or has a place in an order
     */
    public static EffectResult of(
            EffectQuestion question,
            Evidence evidence,
            ReportedEffects effects,
            List<JournalEntry> journal,
            long nowMicros) {
        EffectCheck check = new EffectCheck(question, evidence, effects.of(question.list()), nowMicros);
        boolean areAllMatched = check.match();
        boolean isOfOrder = question.guarantee() == Guarantee.IN_ORDER_PER_KEY;
        boolean hasCompared;
        if (isOfOrder) {
            hasCompared = check.order();
        } else {
            hasCompared = !check.effects.isEmpty() || check.hasAbortedRecord();
            if (areAllMatched) { // otherwise the test may name the effects in another way than this check does
                check.missing();
                check.missingOfDeleted();
            }
            check.effects.forEach(check::count);
        }
        List<Finding> findings = check.findings.explainedBy(journal);
        if (findings.isEmpty() && !hasCompared) {
            throw check.nothingCompared(isOfOrder);
        }
        return new EffectResult(findings, check.findings.harm());
    }

    /** Such a record must have no effect. */
    private boolean hasAbortedRecord() {
        return Stream.concat(
                        records.values().stream().flatMap(List::stream).map(InputRecord::fate),
                        deleted.byName().values().stream().flatMap(List::stream).map(Deleted::fate))
                .anyMatch(BatchFate.ABORTED::equals);
    }

    private NothingComparedException nothingCompared(boolean isOfOrder) {
        String topics = String.join(", ", question.topics());
        return new NothingComparedException(
                isOfOrder
                        ? "no two records of " + topics + " with the same key have had their effects in the list "
                                + question.list()
                                + " (expected: at least two records with one key, and a wait for their effects; records without a key keep no order)"
                        : "no record of " + topics + " needs an effect in the list " + question.list()
                                + " (expected: a committed record that namedBy does not leave out; to show that nothing has happened, assert count())");
    }

    /** {@return whether each effect has a record} */
    private boolean match() {
        boolean areAllMatched = true;
        for (List<Effect> same : effects.values()) {
            Effect effect = same.get(0);
            List<InputRecord> known = recordsOf(effect.value());
            if (isAmbiguous(effect.value())) {
                findings.unknown(
                        FindingKind.UNMATCHED_EFFECT,
                        () -> unmatched(
                                effect,
                                "different records have this name: they have several keys or several values"
                                        + " (expected: namedBy with a function that gives each record its own name)"));
            } else if (known.stream().noneMatch(record -> record.fate().isValid())
                    && !deleted.named(effect.value()).isEmpty()) {
                matchDeleted(effect);
            } else if (known.isEmpty() && deleted.mayBeReplaced(effect.value())) {
                matchReplaced(same);
            } else if (known.isEmpty()) {
                areAllMatched = false;
                findings.unknown(
                        FindingKind.UNMATCHED_EFFECT,
                        () -> unmatched(
                                effect,
                                "no record of " + String.join(", ", question.topics()) + " has this name"
                                        + whyNoRecord()));
            } else if (known.stream().allMatch(record -> record.fate() == BatchFate.ABORTED)) {
                findings.broken(FindingKind.ABORTED_EFFECT, () -> aborted(effect, known.get(0)));
            } else if (known.stream().noneMatch(record -> record.fate().isValid())) {
                findings.unknown(
                        FindingKind.UNMATCHED_EFFECT,
                        () -> unmatched(effect, "the transaction of its record is still open"));
            }
        }
        return areAllMatched;
    }

    private Story aborted(Effect effect, InputRecord record) {
        Reason reason = deliveries.whyAborted(record, effect);
        EffectStory told =
                hadAt(effect).plus(", although its transaction was aborted").because(reason.text());
        return reason.addTo(story(record, effect, effect, told))
                .decidedBy(evidence.abortOf(record.log(), record.offset()));
    }

    /** Only the test itself can say that records with different keys or values are one order. */
    private boolean isAmbiguous(String name) {
        if (question.naming().isPresent()
                || recordsOf(name).size() + deleted.named(name).size() < 2) {
            return false;
        }
        IntStream kept = recordsOf(name).stream()
                .filter(record -> record.fate().isValid())
                .mapToInt(InputRecord::contents);
        return IntStream.concat(kept, validDeleted(name).mapToInt(Deleted::contents))
                        .distinct()
                        .count()
                > 1;
    }

    private Stream<Deleted> validDeleted(String name) {
        return deleted.named(name).stream().filter(record -> record.fate().isValid());
    }

    /** Matches an effect that has no valid record in the logs, but has a deleted record. */
    private void matchDeleted(Effect effect) {
        List<Deleted> gone = deleted.named(effect.value());
        if (gone.stream().allMatch(record -> record.fate() == BatchFate.ABORTED)
                && recordsOf(effect.value()).stream().allMatch(record -> record.fate() == BatchFate.ABORTED)) {
            findings.broken(
                    FindingKind.ABORTED_EFFECT,
                    () -> story(
                            effect,
                            hadAt(effect)
                                    .plus(", but its transaction was aborted")
                                    .because(gone.get(0).story())));
        } else if (validDeleted(effect.value()).findAny().isEmpty()) {
            findings.unknown(
                    FindingKind.UNMATCHED_EFFECT,
                    () -> unmatched(
                            effect,
                            "the history does not show the end of its transaction: "
                                    + gone.get(0).story()));
        } else if (question.guarantee() == Guarantee.IN_ORDER_PER_KEY) {
            findings.unknown(
                    FindingKind.UNMATCHED_EFFECT,
                    () -> unmatched(
                            effect,
                            "the check cannot order a deleted record: "
                                    + gone.get(0).story()));
        }
    }

    /** Only the history has the record. It cannot say whether several effects belong to several records. */
    private void matchReplaced(List<Effect> same) {
        if (question.guarantee() == Guarantee.IN_ORDER_PER_KEY
                || (question.guarantee() == Guarantee.EXACTLY_ONCE && same.size() > 1)) {
            findings.unknown(
                    FindingKind.UNMATCHED_EFFECT, () -> unmatched(same.get(0), "compaction has removed its record"));
        }
    }

    private String whyNoRecord() {
        if (logs.stream().anyMatch(log -> log.mayBeGone(0) || log.hadUncleanElection())) {
            return "; retention, compaction or an unclean election may have removed the record";
        }
        return records.keySet().stream()
                .findFirst()
                .map(name -> " (expected: a name such as " + RecordText.quoted(name)
                        + "; namedBy changes how records are named)")
                .orElse("");
    }

    private List<InputRecord> valid(String name) {
        return recordsOf(name).stream()
                .filter(record -> record.fate().isValid())
                .toList();
    }

    private <T> EqualMessages<T> equal(List<T> stored, Function<T, Origin> originOf) {
        if (question.naming().isPresent() || stored.size() < 2) {
            return EqualMessages.asOne(stored);
        }
        List<T> oldestFirst = stored.stream()
                .sorted(Comparator.comparingLong(each -> originOf.apply(each).micros()))
                .toList();
        return EqualMessages.of(oldestFirst, originOf, question.faults());
    }

    /** Compares the number of the effects of one name with the number of their records. */
    private void count(String name, List<Effect> same) {
        List<InputRecord> valid = valid(name);
        List<Deleted> gone = validDeleted(name).toList();
        if (isAmbiguous(name) || (valid.isEmpty() && gone.isEmpty())) {
            return;
        }
        List<Supplier<Origin>> stored = new ArrayList<>();
        gone.forEach(record -> stored.add(() -> RecordOrigins.of(record)));
        valid.forEach(record -> stored.add(() -> origins.of(record)));
        EqualMessages<?> equal = equal(stored, Supplier::get);
        equal.shortage(same.size())
                .ifPresent(shortage -> findings.broken(
                        FindingKind.MISSING_EFFECT,
                        () -> Story.of("", nowMicros, had(same.get(0)).plus(shortage))));
        if (question.guarantee() == Guarantee.EXACTLY_ONCE && equal.isExceededBy(same.size())) {
            surplus(same, valid, gone);
        } else if (equal.isInDoubt(same.size(), question.guarantee())) {
            findings.unknown(FindingKind.UNMATCHED_EFFECT, () -> unmatched(same.get(0), equal.doubt()));
        }
    }

    private void surplus(List<Effect> same, List<InputRecord> valid, List<Deleted> gone) {
        Effect first = same.get(0);
        if (question.naming().isEmpty() && deleted.hasReplacedOther(first.value(), valid)) {
            findings.unknown(
                    FindingKind.UNMATCHED_EFFECT,
                    () -> unmatched(first, "compaction has removed a record with this name"));
        } else if (valid.isEmpty()) {
            findings.broken(
                    FindingKind.DOUBLED_EFFECT,
                    () -> Story.of(
                            gone.get(0).write().partition(),
                            first.call(),
                            same.get(1).call(),
                            repeated(same).because("the reason is unknown, because the record was deleted")));
        } else {
            findings.broken(FindingKind.DOUBLED_EFFECT, () -> doubled(same, valid));
        }
    }

    private Story doubled(List<Effect> same, List<InputRecord> valid) {
        Effect first = same.get(0);
        Effect second = same.get(1);
        Reason reason = recordsOf(first.value()).stream()
                .filter(record -> record.fate() == BatchFate.ABORTED)
                .flatMap(record -> deliveries.readOfAborted(record, second).stream())
                .findFirst()
                .map(read -> read.with("this record is equal, but its transaction was aborted"))
                .orElseGet(() -> deliveries.whyTwice(valid, first, second));
        return reason.addTo(story(valid.get(0), first, second, repeated(same).because(reason.text())));
    }

    private void missing() {
        records.forEach((name, same) -> {
            if (!effects.containsKey(name)) {
                same.stream()
                        .filter(InputRecord::isDue)
                        .findFirst()
                        .ifPresent(record -> findings.broken(FindingKind.MISSING_EFFECT, () -> missing(name, record)));
            }
        });
        for (LeaderLog log : logs) {
            evidence.sends(log).stream()
                    .filter(Send::isMissing)
                    .forEach(send -> send.acknowledged().ifPresent(attempt -> lost(send, attempt)));
        }
    }

    private void missingOfDeleted() {
        deleted.gaps()
                .forEach(gap -> findings.unknown(
                        FindingKind.INCOMPLETE_HISTORY,
                        () -> Story.of("", "", nowMicros, gap + ", so they may lack their effects")));
        deleted.byName().forEach((name, same) -> {
            if (!effects.containsKey(name)
                    && !settled.contains(name)
                    && recordsOf(name).stream().noneMatch(InputRecord::isDue)) {
                same.stream()
                        .filter(record -> record.fate() != BatchFate.ABORTED)
                        .findFirst()
                        .ifPresent(record -> missing(name, record));
            }
        });
    }

    private void missing(String name, Deleted record) {
        Produced write = record.write();
        Function<String, Story> story =
                doubt -> Story.of(write.partition(), write.call(), write.call(), never(name, record.story() + doubt));
        if (record.mayBeReplaced()) {
            findings.unknown(
                    FindingKind.UNMATCHED_EFFECT, () -> story.apply("; compaction may have replaced it earlier"));
        } else if (record.fate() == BatchFate.OPEN) {
            findings.unknown(
                    FindingKind.UNMATCHED_EFFECT, () -> story.apply("; its transaction may have been aborted"));
        } else {
            findings.broken(FindingKind.MISSING_EFFECT, () -> story.apply(""));
        }
    }

    private Story missing(String name, InputRecord record) {
        Reason reason = deliveries.whyNever(record, this::work);
        return reason.addTo(Story.of(
                record.log().partition().toString(), nowMicros, never(name, reason.text() + forwards.of(record))));
    }

    private List<Deliveries.Work> work(PartitionId partition) {
        return effects.values().stream()
                .map(same -> same.get(0))
                .filter(effect -> recordsOf(effect.value()).size() == 1)
                .map(effect -> new Deliveries.Work(
                        recordsOf(effect.value()).get(0), effect.call().beginMicros()))
                .filter(work -> work.record().log().partition().equals(partition))
                .limit(MAX_COMPARED_EFFECTS)
                .toList();
    }

    /** The producer takes these records for written, so they count although no consumer can get them. */
    private void lost(Send send, Produced attempt) {
        String loss = "producer " + attempt.call().client() + " sent it to " + attempt.partition()
                + ", but it is lost: " + send.reasonOfLoss(attempt);
        List<LogRecord> sent = attempt.batch().records();
        if (sent.isEmpty()) {
            findings.unknown(
                    FindingKind.UNMATCHED_EFFECT,
                    () -> Story.of(
                            attempt.partition(),
                            attempt.call(),
                            attempt.call(),
                            "the history has not kept the contents of " + Story.of(attempt.batch(), evidence.texts())
                                    + ", which may lack their effects: " + loss));
        }
        sent.stream()
                .flatMap(record -> names.of(attempt, record).stream())
                .filter(name -> !effects.containsKey(name) && !records.containsKey(name) && !names.isPair(name))
                .filter(name -> !settled.contains(name)
                        || evidence.isOfPresentTest(attempt.call().beginMicros()))
                .forEach(name -> findings.broken(
                        FindingKind.MISSING_EFFECT,
                        () -> Story.of(attempt.partition(), attempt.call(), attempt.call(), never(name, loss))
                                .decidedBy(send.loss(attempt))));
    }

    private record Done(InputRecord record, Effect effect, EqualMessages<InputRecord> equal, int effectCount) {}

    /**
     * A repeated effect does not count, because a consumer may get records again. Kafka keeps no order between partitions.
     *
     * @return whether two effects had an order to compare
     */
    private boolean order() {
        Map<List<Object>, Done> furthest = new HashMap<>();
        List<Done> all = firstEffectsOfKeys();
        for (Done done : all) {
            Done ahead = furthest.get(lane(done.record()));
            if (ahead == null || ahead.record().offset() < done.record().offset()) {
                furthest.put(lane(done.record()), done);
            } else if (done.equal().matches(done.effectCount())) {
                findings.broken(FindingKind.REORDERED_EFFECT, () -> reordered(done, ahead));
            } else {
                findings.unknown(
                        FindingKind.UNMATCHED_EFFECT,
                        () -> unmatched(done.effect(), done.equal().doubt()));
            }
        }
        return all.size() > furthest.size();
    }

    /** {@return the first effect of each record with a key, oldest first} */
    private List<Done> firstEffectsOfKeys() {
        List<Done> all = new ArrayList<>();
        effects.forEach((name, same) -> {
            List<InputRecord> valid =
                    valid(name).stream().filter(record -> record.key() != null).toList();
            if (isAmbiguous(name)) {
                return;
            }
            if (valid.stream().map(EffectCheck::lane).distinct().count() > 1) {
                findings.unknown(
                        FindingKind.UNMATCHED_EFFECT,
                        () -> unmatched(same.get(0), "records of several keys or partitions have this name"));
                return;
            }
            EqualMessages<InputRecord> equal = equal(valid, origins::of);
            List<InputRecord> own = equal.ofFirstEffects(same.size());
            for (int index = 0; index < Math.min(own.size(), same.size()); index++) {
                all.add(new Done(own.get(index), same.get(index), equal, same.size()));
            }
        });
        all.sort(Comparator.comparingLong(done -> done.effect().call().beginMicros()));
        return all;
    }

    private static List<Object> lane(InputRecord record) {
        return List.of(record.log().partition(), Objects.requireNonNull(record.key()));
    }

    private Story reordered(Done late, Done ahead) {
        EffectStory told = hadAt(late.effect())
                .plus(",")
                .after(ahead.effect().value())
                .plus(", but its record comes first (" + late.record() + ", before offset "
                        + ahead.record().offset() + ")")
                .because(deliveries.whyReordered(late.record(), ahead.record(), late.effect()));
        return story(late.record(), ahead.effect(), late.effect(), told);
    }

    private List<InputRecord> recordsOf(String name) {
        return records.getOrDefault(name, List.of());
    }

    private EffectStory never(String name, String reason) {
        return EffectStory.never(question.list(), name).because(reason);
    }
}
