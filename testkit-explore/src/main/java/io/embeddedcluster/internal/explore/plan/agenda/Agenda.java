package io.embeddedcluster.internal.explore.plan.agenda;

import io.embeddedcluster.internal.explore.judge.Difference;
import io.embeddedcluster.internal.explore.judge.Judgment;
import io.embeddedcluster.internal.explore.judge.Result;
import io.embeddedcluster.internal.explore.plan.Case;
import io.embeddedcluster.internal.explore.plan.Plan;
import io.embeddedcluster.internal.explore.plan.count.LaterMoments;
import io.embeddedcluster.internal.explore.run.RunReport;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.moment.LateInput;
import io.embeddedcluster.internal.moment.Occurrence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The cases that a search has not begun. Each run can add cases with a second fault, and changes the order: a fault or a moment comes sooner if its runs
 * have shown something new, and later if they have only cost time. A fault with a high {@linkplain Yields yield} comes sooner too.
 *
 * <p>Threading: the thread of the exploration.
 */
public final class Agenda {

    /** One of so many cases is on an error path, while the plan has cases left. */
    private static final int TURN_OF_ERROR_PATHS = 4;

    /** One of so many cases has late input, while the plan has cases left. */
    private static final int TURN_OF_LATE_INPUT = 5;

    /** A dull fault at a dull moment can still be the only case that shows a bug. So a case is due after so many turns for each place in the plan. */
    private static final int TURNS_PER_PLACE = 3;

    private static final int MOST_LEARNED = 1_000;

    /** One run with news makes up for so many runs without. */
    private static final double WORTH_OF_NEWS = 4;

    /** A run costs once more for each such time on the clock of its JVM. */
    private static final Duration TIME_PER_COST = Duration.ofSeconds(15);

    private final EarlierResults earlier;
    private final BiPredicate<Case, LaterMoments.SecondFault> isWanted;
    private final Set<String> urgentMoments;
    private final List<Case> planned = new ArrayList<>();
    private final List<Case> onErrorPaths = new ArrayList<>();
    private final List<Case> withLateInput = new ArrayList<>();
    private final List<Case> further = new ArrayList<>();
    private final LateInputs lateInputs = new LateInputs();

    /** All cases outside of the plan, also those that have begun. */
    private final List<Case> beyondPlan = new ArrayList<>();

    private final Map<Case, Integer> latestTurns = new HashMap<>();
    private final Set<String> names = new HashSet<>();
    private final Set<String> begun = new HashSet<>();
    private final Set<String> failed = new HashSet<>();
    private final Set<String> learned = new HashSet<>();
    private final Set<String> seen = new HashSet<>();
    private final Map<String, Double> worths = new HashMap<>();
    private final Map<String, Double> costs = new HashMap<>();
    private int takenCount;
    private boolean hasFind;

    /**
     * Orders the plan.
     *
     * @param isWanted whether the search may add a case with a second fault
     * @param isUrgent whether a moment must meet a fault before any moment meets a second fault
     */
    public Agenda(
            Plan plan,
            EarlierResults earlier,
            long seed,
            BiPredicate<Case, LaterMoments.SecondFault> isWanted,
            Predicate<String> isUrgent) {
        urgentMoments = plan.cases().stream()
                .filter(each -> !each.isInSetUp())
                .map(Case::moment)
                .filter(isUrgent)
                .collect(Collectors.toCollection(HashSet::new));
        this.earlier = earlier;
        this.isWanted = isWanted;
        plan.all().forEach(each -> names.add(each.name()));
        earlier.order(plan.further(), seed)
                .forEach(each -> (earlier.wasSuspicious(each) ? planned : further).add(each));
        planned.addAll(earlier.order(plan.cases(), seed));
        plan.cases().forEach(each -> latestTurns.put(each, TURNS_PER_PLACE * (latestTurns.size() + 1)));
        beyondPlan.addAll(plan.further());
    }

    /** {@return whether no case waits} After a find, the user has work to do, and need not wait for the cases beyond the plan. */
    public boolean isEmpty() {
        return planned.isEmpty() && (hasFind || furtherCount() == 0);
    }

    /** {@return whether a moment waits for its first fault, which must come even if the time of this test is over} */
    public boolean hasUrgentCase() {
        return planned.stream().anyMatch(waiting -> urgentMoments.contains(waiting.moment()));
    }

    /** {@return the number of the cases beyond the plan that wait} */
    public int furtherCount() {
        return onErrorPaths.size() + withLateInput.size() + further.size();
    }

    /** {@return all cases outside of the plan, also the cases that have begun} */
    public List<Case> beyondPlan() {
        return beyondPlan;
    }

    /** Chooses the next case. */
    public Case take() {
        Case next = choose();
        begun.add(next.withoutCall());
        urgentMoments.remove(next.moment());
        return next;
    }

    /** {@return false if a fault of this case has shown a bug at its moment} It would show the bug again at other calls, and in each pair. */
    public boolean canShowNews(Case next) {
        return next.aims().stream()
                .map(aim -> new Case(Case.Position.OTHER, List.of(aim)).withoutCall())
                .noneMatch(failed::contains);
    }

    private Case choose() {
        takenCount++;
        if (!planned.isEmpty() && earlier.wasSuspicious(planned.get(0))) {
            return planned.remove(0);
        }
        for (int index = 0; index < planned.size(); index++) {
            if (urgentMoments.contains(planned.get(index).moment())) {
                return planned.remove(index);
            }
        }
        if (!planned.isEmpty() && takenCount <= EarlierResults.FIXED_CASES && !goesDeeper(planned.get(0))) {
            return planned.remove(0);
        }
        if (!onErrorPaths.isEmpty() && (planned.isEmpty() || takenCount % TURN_OF_ERROR_PATHS == 0)) {
            return takeBest(onErrorPaths);
        }
        if (!withLateInput.isEmpty() && (planned.isEmpty() || takenCount % TURN_OF_LATE_INPUT == 0)) {
            return takeBest(withLateInput);
        }
        return takeBest(planned.isEmpty() ? further : planned);
    }

    private Case takeBest(List<Case> waiting) {
        int best = IntStream.range(0, waiting.size())
                .boxed()
                .min(Comparator.comparingInt((Integer index) -> earlier.turnOf(waiting.get(index)))
                        .thenComparing(index -> goesDeeper(waiting.get(index)))
                        .thenComparing(index -> canWait(waiting.get(index)))
                        .thenComparingDouble(index -> (takenCount + index) / promise(waiting.get(index))))
                .orElseThrow();
        return waiting.remove(best);
    }

    /**
     * Each moment meets each fault once, before a further call or a pair. Similar faults count singly, because clients tell them apart. For example, a
     * client can send again after {@code close-after}, and report an error after {@code lose-answer}.
     */
    private boolean goesDeeper(Case waiting) {
        return waiting.aims().size() > 1 || begun.contains(waiting.withoutCall());
    }

    private boolean canWait(Case waiting) {
        return takenCount < latestTurns.getOrDefault(waiting, Integer.MAX_VALUE);
    }

    private double promise(Case waiting) {
        return Yields.of(waiting.withoutLateInput().getLast().fault())
                * keys(waiting)
                        .mapToDouble(key -> (WORTH_OF_NEWS + worths.getOrDefault(key, 0.0))
                                / (WORTH_OF_NEWS + costs.getOrDefault(key, 0.0)))
                        .sum();
    }

    private static Stream<String> keys(Case any) {
        ArmedFault.Aim last = any.withoutLateInput().getLast();
        return Stream.of(last.fault(), last.moment());
    }

    /** Takes note of the first run of a case. */
    public void learn(Case tried, Result result, Optional<RunReport> run) {
        if (result.isJudged()
                && result.category() != Result.Category.PASSED
                && tried.aims().size() == 1) {
            failed.add(tried.withoutCall());
        }
        hasFind |= result.isFind();
        lateInputs.learn(tried, result, run);
        Stream.of(withLateInput, further).forEach(waiting -> waiting.removeIf(lateInputs::cannotJudge));
        // The fault can still act at another call, and has not met its moment until then.
        if (result == Judgment.NO_TARGET) {
            begun.remove(tried.withoutCall());
        }
        run.ifPresent(runReport -> {
            Stream<String> errorPaths = runReport.secondFaults().stream()
                    .map(LaterMoments.SecondFault::aim)
                    .filter(aim -> !LateInput.is(aim))
                    .map(ArmedFault.Aim::moment);
            boolean hasNews =
                    seen.addAll(Stream.of(Stream.of(runReport.signature()), runReport.notes().stream(), errorPaths)
                            .flatMap(some -> some)
                            .filter(text -> !text.isEmpty())
                            .map(Occurrence::general)
                            .toList());
            keys(tried).forEach(key -> {
                worths.merge(key, hasNews ? WORTH_OF_NEWS : 0, Double::sum);
                costs.merge(key, 1.0 + runReport.time().dividedBy(TIME_PER_COST), Double::sum);
            });
            if (result == Judgment.PASSED
                    || result == Judgment.DIVERTED
                    || (result == Judgment.REPORTED_FAILURE
                            && runReport.evidence().has(Difference.Harm.MOVED))) {
                runReport.secondFaults().forEach(second -> add(tried.then(second.aim()), second));
            }
        });
    }

    /** Many first faults lead to the same new moment, and one of them is enough. */
    private void add(Case pair, LaterMoments.SecondFault second) {
        if (!isWanted.test(pair, second) || lateInputs.cannotJudge(pair)) {
            return;
        }
        boolean isNew = learned.size() < MOST_LEARNED
                && learned.add(
                        pair.moment().equals(second.aim().moment())
                                        || pair.lateInput().isPresent()
                                ? pair.withoutCall()
                                : second.aim().fault() + " " + second.aim().moment());
        if ((isNew || earlier.wasSuspicious(pair)) && names.add(pair.name())) {
            beyondPlan.add(pair);
            if (earlier.wasSuspicious(pair)) {
                planned.add(0, pair);
            } else if (second.isPromising()) {
                (pair.lateInput().isPresent() ? withLateInput : onErrorPaths).add(pair);
            } else {
                further.add(Math.min(further.size(), 2 * learned.size()), pair);
            }
        }
    }
}
