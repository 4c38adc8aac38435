package io.embeddedcluster.internal.explore.plan.agenda;

import io.embeddedcluster.internal.explore.judge.Judgment;
import io.embeddedcluster.internal.explore.judge.Result;
import io.embeddedcluster.internal.explore.judge.SetAside;
import io.embeddedcluster.internal.explore.plan.Case;
import io.embeddedcluster.internal.explore.run.RunReport;
import io.embeddedcluster.internal.moment.Hit;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Learns which cases with late input a test can judge, so that the search wastes no time on the others. Threading: the thread of the exploration. */
final class LateInputs {
    private final Set<String> faultsThatCutAllClients = new HashSet<>();
    private boolean failsWithLateInput;
    private boolean cannotReconnect;

    void learn(Case tried, Result result, Optional<RunReport> run) {
        run.stream()
                .flatMap(report -> report.hits().stream())
                .filter(Hit::reachesOtherClients)
                .forEach(hit -> faultsThatCutAllClients.add(hit.fault()));
        if (tried.lateInput().isPresent()) {
            failsWithLateInput |= result == SetAside.ASSUMES_TIME;
            cannotReconnect |= result == Judgment.REACHED_THE_TEST && cutsAllClients(tried);
        }
    }

    /** The last call of a moment belongs to the last message, so its fault would wait for the input that waits for the fault. */
    boolean cannotJudge(Case waiting) {
        return waiting.lateInput().isPresent()
                && (waiting.position() == Case.Position.LAST
                        || failsWithLateInput
                        || (cannotReconnect && cutsAllClients(waiting)));
    }

    private boolean cutsAllClients(Case any) {
        return faultsThatCutAllClients.contains(any.aims().getFirst().fault());
    }
}
