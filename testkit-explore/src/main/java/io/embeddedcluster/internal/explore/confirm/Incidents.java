package io.embeddedcluster.internal.explore.confirm;

import io.embeddedcluster.internal.explore.judge.Judgment;
import io.embeddedcluster.internal.explore.judge.Unjudged;
import io.embeddedcluster.internal.explore.plan.Case;
import io.embeddedcluster.internal.explore.run.Outcome;
import io.embeddedcluster.internal.explore.summary.Explored;
import io.embeddedcluster.internal.explore.summary.JudgedCase;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects the remarks and the failures of a search that belong to no result. */
public final class Incidents {
    /** The summary names so many incidents. The table and the file have all of them. */
    private static final int MOST_REMARKS = 10;

    private final List<String> remarks = new ArrayList<>();
    private final Map<String, AssertionError> failuresOfWorkers = new LinkedHashMap<>();

    Incidents() {}

    /** Adds a sentence to the summary. */
    public void remark(String sentence) {
        if (remarks.size() < MOST_REMARKS && !remarks.contains(sentence)) {
            remarks.add(sentence);
        }
    }

    /** {@return the end of a case after a run that has left no record} */
    public JudgedCase withoutRecord(Case planned, Outcome outcome) {
        // Reference exploration#the-eight-rules: A fault can make the start of your application fail with an error. The
        // testkit counts such a run as passed, because the application has reported the error, and production would
        // start it again. If your test [starts the application through the
        // testkit](../faults.md#kill-your-application), the exploration calls your start code again.
        if (outcome.hasStartFailed()) {
            return JudgedCase.of(Judgment.REPORTED_FAILURE, "");
        }
        outcome.report().ifPresent(defect -> failuresOfWorkers.putIfAbsent(planned.words(), defect));
        if (outcome.kind() == Outcome.Kind.LOST) {
            remark("The case " + planned.words() + " has no result, because " + outcome.text() + ".");
        } else if (outcome.kind() == Outcome.Kind.FAILED_OUTSIDE) {
            remark("The case " + planned.words() + " has no result, because a run has failed outside of the test method"
                    + outcome.inBrackets() + ".");
        }
        return new JudgedCase(
                outcome.hasBegun() ? Unjudged.UNKNOWN : Unjudged.NOT_TRIED,
                outcome.text(),
                List.of(),
                "",
                outcome.page());
    }

    void addFindOfWorker(Case planned, AssertionError report) {
        failuresOfWorkers.put(planned.words(), report);
    }

    /** {@return the sentences for the summary} */
    public List<String> remarks() {
        return remarks;
    }

    /** As {@link Explored#failuresOfWorkers}. */
    public Map<String, AssertionError> failuresOfWorkers() {
        return failuresOfWorkers;
    }
}
