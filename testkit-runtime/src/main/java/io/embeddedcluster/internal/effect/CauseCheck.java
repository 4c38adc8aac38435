package io.embeddedcluster.internal.effect;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.internal.config.SimilarNames;
import io.embeddedcluster.internal.history.RecordText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Compares the effects of one list with their causes. It judges only what has happened since the world began. Threading: one thread. */
public final class CauseCheck {

    /** The name of the finding if a cause has had no effect. */
    public static final String MISSING = "missing-effect";

    /** The name of the anomaly of an effect that has happened too often. */
    public static final String DOUBLED = "doubled-effect";

    private static final String UNMATCHED = "unmatched-effect";
    private static final String REORDERED = "reordered-effect";

    /** The names of the findings that no lost or doubled message explains. */
    public static final Set<String> WRONG_WITH_ANY_INPUT = Set.of(UNMATCHED, REORDERED, "aborted-effect");

    private final EffectQuery query;

    /** Whether the test has named the causes, so that causes with one name are one piece of work. */
    private final boolean areNamed;

    private final Map<String, List<Cause>> causes = new LinkedHashMap<>();
    private final Map<String, List<ReportedEffect>> effects = new LinkedHashMap<>();

    /** The names that had an effect before the world began. */
    private final Set<String> earlierEffects = new HashSet<>();

    private final List<Finding> findings = new ArrayList<>();
    private Optional<EffectStory> harm = Optional.empty();

    private CauseCheck(EffectQuery query, boolean areNamed, List<Cause> all, List<ReportedEffect> reported) {
        this.query = query;
        this.areNamed = areNamed;
        all.forEach(cause -> causes.computeIfAbsent(cause.name(), first -> new ArrayList<>(1))
                .add(cause));
        for (ReportedEffect effect : reported) {
            if (effect.list().equals(query.list()) && effect.micros() < query.sinceMicros()) {
                earlierEffects.add(effect.value());
            } else if (effect.list().equals(query.list())) {
                effects.computeIfAbsent(effect.value(), first -> new ArrayList<>(1))
                        .add(effect);
            }
        }
    }

    /**
     * Compares two lists of effects. An effect needs no cause, because a call can take effect although its caller got an error.
     */
    public static EffectResult ofList(EffectQuery query, String causeList, ReportedEffects all) {
        if (causeList.equals(query.list())) {
            throw new IllegalArgumentException(
                    "the effects " + causeList + " are compared with themselves (expected: another list)");
        }
        Pairs pairs = new Pairs(all.of(query.list()), effect -> effect.micros() >= query.sinceMicros());
        pairs.sampleNext(1);
        all.of(causeList).forEach(cause -> pairs.addCause(cause.value(), cause.micros() >= query.sinceMicros()));
        List<ReportedEffect> reported = all.select(effect ->
                (effect.list().equals(query.list()) || effect.list().equals(causeList)) && !pairs.has(effect.value()));
        List<Cause> causes = reported.stream()
                .filter(effect -> effect.list().equals(causeList))
                .map(effect -> new Cause(
                        effect.value(),
                        causeList,
                        causeList,
                        new EqualMessages.Origin(new Object(), causeList, effect.micros(), true, false),
                        () -> "",
                        () -> ""))
                .toList();
        CauseCheck check = new CauseCheck(query, false, causes, reported);
        if (causes.isEmpty() && (!check.effects.isEmpty() || hasSimilarList(causeList, all))) {
            check.withoutCauses("the list " + RecordText.quoted(causeList)
                    + " is empty (expected: the name of a list with at least one effect)");
        }
        return check.judge();
    }

    /** Each name makes a list, so only the other lists can show that a name is misspelled. */
    private static boolean hasSimilarList(String list, ReportedEffects all) {
        Set<String> lists = new HashSet<>();
        all.forEach(effect -> lists.add(effect.list()));
        return SimilarNames.isClose(list, List.copyOf(lists));
    }

    /**
     * Compares effects with messages. If an effect has no message, the result is unknown.
     *
     * @param areNamed whether the test has given the messages their names
     * @param causes oldest first
     * @param mayLackCauses whether the queues may have had messages that the history has not seen
     * @param reported oldest first
     */
    public static EffectResult ofMessages(
            EffectQuery query,
            boolean areNamed,
            List<Cause> causes,
            boolean mayLackCauses,
            List<ReportedEffect> reported) {
        CauseCheck check = new CauseCheck(query, areNamed, causes, reported);
        check.effects.forEach(check::match);
        if (mayLackCauses && causes.isEmpty() && check.effects.isEmpty()) {
            check.withoutCauses(
                    "the history has not seen the messages (expected: history = true, or effects(…) before the first message)");
        }
        return check.findings.isEmpty() ? check.judge() : check.result();
    }

    private void withoutCauses(String reason) {
        add(
                UNMATCHED,
                Finding.Status.UNKNOWN,
                "the effects " + query.list() + " have no causes, because " + reason,
                query.sinceMicros(),
                query.nowMicros());
    }

    private void match(String name, List<ReportedEffect> same) {
        if (!causes.containsKey(name)) {
            String example = causes.keySet().stream()
                    .findFirst()
                    .map(other ->
                            "a name such as " + RecordText.quoted(other) + "; namedBy changes how messages are named")
                    .orElse("effects(…) before the first message");
            unmatched(same.get(0), "no message in the history has this name (expected: " + example + ")");
        } else if (present(name).stream().map(Cause::contents).distinct().count() > 1) {
            unmatched(
                    same.get(0),
                    "different messages have this name (expected: namedBy with a function that gives each message its own name)");
        }
    }

    private void unmatched(ReportedEffect effect, String reason) {
        add(
                UNMATCHED,
                Finding.Status.UNKNOWN,
                had(effect.value()).plus(", but " + reason).text(),
                effect.micros(),
                effect.micros());
    }

    private EffectResult judge() {
        if (query.guarantee() == Guarantee.IN_ORDER_PER_KEY) {
            order();
        } else {
            causes.keySet().forEach(this::missing);
            effects.forEach(this::count);
            requireCause();
        }
        findings.sort(Comparator.comparing(Finding::status));
        return result();
    }

    private EffectResult result() {
        return new EffectResult(findings, harm);
    }

    /** A cause without a confirmation needs no effect. */
    private void requireCause() {
        if (findings.isEmpty()
                && causes.keySet().stream()
                        .flatMap(name -> present(name).stream())
                        .noneMatch(cause -> cause.origin().isConfirmed() || effects.containsKey(cause.name()))) {
            throw new NothingComparedException(
                    "the effects " + query.list()
                            + " have had no cause since the test began (expected: a confirmed message that namedBy does not"
                            + " leave out, or an entry in the list of causes; to show that nothing has happened, assert count())");
        }
    }

    private void missing(String name) {
        present(name).stream()
                .filter(cause -> cause.origin().isConfirmed() && !effects.containsKey(name))
                .findFirst()
                .filter(cause -> findings.size() < CheckResult.MAX_ANOMALIES) // a reason can read all events
                .ifPresent(this::reportMissing);
    }

    private void reportMissing(Cause cause) {
        String name = RecordText.quoted(cause.name());
        Optional<ReportedEffect> candidate = incomparableEffect(cause.name());
        if (candidate.isPresent()) {
            unmatched(
                    candidate.get(),
                    "its text does not show whether it belongs to " + name
                            + " (the check compares texts, so an effect needs a toString() that names its work)");
        } else {
            broken(
                    MISSING,
                    EffectStory.never(query.list(), cause.name())
                            .because(cause.whyNever().get()),
                    cause.micros(),
                    query.nowMicros());
        }
    }

    /** {@return an effect without a cause that may belong to a name, because one of the two texts does not show its contents} */
    private Optional<ReportedEffect> incomparableEffect(String name) {
        boolean namesObject = ReportedEffect.namesObject(name);
        return effects.values().stream()
                .map(same -> same.get(0))
                .filter(effect -> !causes.containsKey(effect.value())
                        && (namesObject || ReportedEffect.namesObject(effect.value())))
                .findFirst();
    }

    private EqualMessages<Cause> equal(String name) {
        return areNamed
                ? EqualMessages.asOne(present(name))
                : EqualMessages.of(present(name), Cause::origin, query.faults());
    }

    /** The first effect can belong to a cause of the same name that an earlier test has left. */
    private void count(String name, List<ReportedEffect> same) {
        List<Cause> present = present(name);
        boolean isOneLeft = !present.isEmpty()
                && present.size() < causes.getOrDefault(name, List.of()).size()
                && !earlierEffects.contains(name);
        EqualMessages<Cause> equal = equal(name);
        equal.shortage(same.size())
                .ifPresent(shortage ->
                        broken(MISSING, had(name).plus(shortage), present.get(0).micros(), query.nowMicros()));
        if (query.guarantee() == Guarantee.EXACTLY_ONCE && equal.isExceededBy(same.size() - (isOneLeft ? 1 : 0))) {
            broken(
                    DOUBLED,
                    had(name)
                            .plus(" " + EqualMessages.times(same.size()))
                            .because(
                                    present.isEmpty()
                                            ? ""
                                            : present.get(0).whyTwice().get()),
                    same.get(0).micros(),
                    same.get(1).micros());
        } else if (equal.isInDoubt(same.size(), query.guarantee())) {
            unmatched(same.get(0), equal.doubt());
        }
    }

    private record Work(Cause cause, ReportedEffect effect, EqualMessages<Cause> equal, int effectCount) {}

    private void order() {
        List<Work> done = new ArrayList<>();
        effects.forEach((name, same) -> {
            EqualMessages<Cause> equal = equal(name);
            List<Cause> own = equal.ofFirstEffects(same.size());
            for (int index = 0; index < Math.min(own.size(), same.size()); index++) {
                done.add(new Work(own.get(index), same.get(index), equal, same.size()));
            }
        });
        done.sort(Comparator.comparingLong(work -> work.effect().micros()));
        Map<String, Cause> furthest = new HashMap<>();
        for (Work work : done) {
            Cause cause = work.cause();
            Cause ahead = furthest.merge(
                    cause.source(), cause, (before, next) -> before.micros() > next.micros() ? before : next);
            if (ahead.micros() > cause.micros() && !work.equal().matches(work.effectCount())) {
                unmatched(work.effect(), work.equal().doubt());
            } else if (ahead.micros() > cause.micros()) {
                broken(
                        REORDERED,
                        had(cause.name()).after(ahead.name()).plus(", but it came first into " + cause.source()),
                        cause.micros(),
                        work.effect().micros());
            }
        }
        if (findings.isEmpty() && furthest.size() == done.size()) {
            throw new NothingComparedException("no two messages of one queue or key have had their effects in the list "
                    + query.list() + " (expected: at least two such messages, and a wait for their effects)");
        }
    }

    /** {@return the causes of a name since the world began} */
    private List<Cause> present(String name) {
        return causes.getOrDefault(name, List.of()).stream()
                .filter(cause -> cause.micros() >= query.sinceMicros())
                .toList();
    }

    private EffectStory had(String name) {
        return EffectStory.had(query.list(), name);
    }

    private void broken(String name, EffectStory story, long beginMicros, long endMicros) {
        harm = harm.or(() -> Optional.of(story));
        add(name, Finding.Status.BROKEN, story.text(), beginMicros, endMicros);
    }

    private void add(String name, Finding.Status status, String story, long beginMicros, long endMicros) {
        if (findings.size() < CheckResult.MAX_ANOMALIES) {
            findings.add(new Finding(name, status, story, query.list(), "", beginMicros, endMicros, List.of()));
        }
    }
}
