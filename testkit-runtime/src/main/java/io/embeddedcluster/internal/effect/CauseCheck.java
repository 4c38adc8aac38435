package io.embeddedcluster.internal.effect;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.internal.history.RecordText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Compares the effects of one list with their causes. It judges only what has happened since the world began. Threading: one thread. */
public final class CauseCheck {

    /** The name of the finding if a cause has had no effect. */
    public static final String MISSING = "missing-effect";

    /** The name of the anomaly of an effect that has happened too often. */
    public static final String DOUBLED = "doubled-effect";

    private final EffectQuery query;
    private final Map<String, List<Cause>> causes = new LinkedHashMap<>();
    private final Map<String, List<ReportedEffect>> effects = new LinkedHashMap<>();

    /** The names that had an effect before the world began. */
    private final Set<String> earlierEffects = new HashSet<>();

    private final List<Finding> findings = new ArrayList<>();

    private CauseCheck(EffectQuery query, List<Cause> all, List<ReportedEffect> reported) {
        this.query = query;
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
     *
     * @param reported the effects of all lists, oldest first
     */
    public static List<Finding> ofList(EffectQuery query, String causeList, List<ReportedEffect> reported) {
        if (causeList.equals(query.list())) {
            throw new IllegalArgumentException(
                    "the effects " + causeList + " are compared with themselves (expected: another list)");
        }
        List<Cause> causes = reported.stream()
                .filter(effect -> effect.list().equals(causeList))
                .map(effect -> new Cause(
                        effect.value(),
                        causeList,
                        causeList,
                        effect.micros(),
                        true,
                        () -> "it was only " + causeList,
                        () -> "it was " + causeList + ", which calls for one effect"))
                .toList();
        return new CauseCheck(query, causes, reported).judge();
    }

    /**
     * Compares effects with messages. If an effect has no message, the result is unknown.
     *
     * @param causes oldest first
     * @param reported the effects of all lists, oldest first
     */
    public static List<Finding> ofMessages(EffectQuery query, List<Cause> causes, List<ReportedEffect> reported) {
        CauseCheck check = new CauseCheck(query, causes, reported);
        check.effects.forEach(check::match);
        return check.findings.isEmpty() ? check.judge() : check.findings;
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
                "unmatched-effect",
                Finding.Status.UNKNOWN,
                had(effect.value()) + ", but " + reason,
                effect.micros(),
                effect.micros());
    }

    private List<Finding> judge() {
        if (query.guarantee() == Guarantee.IN_ORDER_PER_KEY) {
            order();
        } else {
            causes.keySet().forEach(this::missing);
        }
        if (query.guarantee() == Guarantee.EXACTLY_ONCE) {
            effects.forEach(this::doubled);
        }
        return findings;
    }

    private void missing(String name) {
        present(name).stream()
                .filter(cause -> cause.isDue() && !effects.containsKey(name))
                .findFirst()
                .ifPresent(cause -> add(
                        MISSING,
                        Finding.Status.BROKEN,
                        RecordText.quoted(name) + " was never " + query.list() + ": "
                                + cause.whyNever().get(),
                        cause.micros(),
                        query.nowMicros()));
    }

    /** The first effect can belong to a cause of the same name that an earlier test has left. */
    private void doubled(String name, List<ReportedEffect> same) {
        List<Cause> present = present(name);
        boolean isOneLeft = !present.isEmpty()
                && present.size() < causes.getOrDefault(name, List.of()).size()
                && !earlierEffects.contains(name);
        if (same.size() > (isOneLeft ? 2 : 1)) {
            String times = same.size() == 2 ? " twice" : " " + same.size() + " times";
            String reason =
                    present.isEmpty() ? "" : ": " + present.get(0).whyTwice().get();
            add(
                    DOUBLED,
                    Finding.Status.BROKEN,
                    had(name) + times + reason,
                    same.get(0).micros(),
                    same.get(1).micros());
        }
    }

    private void order() {
        Map<String, Cause> furthest = new HashMap<>();
        effects.forEach((name, same) -> present(name).stream().findFirst().ifPresent(cause -> {
            Cause ahead = furthest.merge(
                    cause.source(), cause, (before, next) -> before.micros() > next.micros() ? before : next);
            if (ahead.micros() > cause.micros()) {
                add(
                        "reordered-effect",
                        Finding.Status.BROKEN,
                        had(name) + " after " + RecordText.quoted(ahead.name()) + ", but it came first into "
                                + cause.source(),
                        cause.micros(),
                        same.get(0).micros());
            }
        }));
    }

    /** {@return the causes of a name since the world began} */
    private List<Cause> present(String name) {
        return causes.getOrDefault(name, List.of()).stream()
                .filter(cause -> cause.micros() >= query.sinceMicros())
                .toList();
    }

    private String had(String name) {
        return RecordText.quoted(name) + " was " + query.list();
    }

    private void add(String name, Finding.Status status, String story, long beginMicros, long endMicros) {
        if (findings.size() < CheckResult.MAX_ANOMALIES) {
            findings.add(new Finding(name, status, story, query.list(), "", beginMicros, endMicros, List.of()));
        }
    }
}
