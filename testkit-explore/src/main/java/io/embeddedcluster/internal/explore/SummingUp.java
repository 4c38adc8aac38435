package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.explore.confirm.Flakiness;
import io.embeddedcluster.internal.explore.confirm.SearchParts;
import io.embeddedcluster.internal.explore.plan.Baselines;
import io.embeddedcluster.internal.explore.plan.Case;
import io.embeddedcluster.internal.explore.plan.agenda.Agenda;
import io.embeddedcluster.internal.explore.plan.agenda.Selection;
import io.embeddedcluster.internal.explore.run.way.Calibration;
import io.embeddedcluster.internal.explore.setting.ExplorationSpec;
import io.embeddedcluster.internal.explore.summary.Explored;
import io.embeddedcluster.internal.explore.summary.JudgedCase;
import io.embeddedcluster.internal.explore.summary.Summary;
import io.embeddedcluster.internal.explore.summary.UnusedAcceptances;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Collects the rows and the remarks of an exploration whose search has ended. */
record SummingUp(
        Calibration.Calibrated calibrated,
        Selection selection,
        CaseList cases,
        SearchParts search,
        Optional<Flakiness> flakiness) {

    Explored of(Map<Case, JudgedCase> results) {
        ExplorationSpec spec = search.spec();
        List<Summary.Row> rows = cases.rows(results);
        List<String> untriedKinds = Stream.concat(
                        search.baselines().untriedKinds(search.way().timing()).stream(),
                        selection.untriedKind().stream())
                .toList();
        return new Explored(
                new Summary(
                        spec.test(),
                        spec.shard(),
                        search.runs().count(),
                        search.time().elapsed(),
                        rows,
                        "",
                        flakiness
                                .map(known -> known.line(Summary.withoutPackage(spec.test())))
                                .orElse(""),
                        remarks(rows),
                        untriedKinds,
                        false),
                search.pictures(),
                search.incidents().failuresOfWorkers(),
                Optional.of(search.baselines().second().time()).filter(any -> !calibrated.hasRunInOwnJvm()),
                search.runs().reasonToStop());
    }

    private List<String> remarks(List<Summary.Row> rows) {
        Baselines baselines = search.baselines();
        Agenda agenda = cases.agenda();
        return Stream.of(
                        calibrated.stores().warning().stream(),
                        search
                                .runs()
                                .reasonToStop()
                                .map(reason -> "The exploration has stopped, because " + reason + ".")
                                .stream(),
                        calibrated.remarks().stream(),
                        search.way().remarkOn(baselines.hold()).stream(),
                        Stream.of(
                                        "The test fails if the application comes to rest around each of its calls, so the testkit cannot see whether the answer of a call agrees with its work.")
                                .filter(any -> baselines.calls().isEmpty()
                                        && !baselines.calledMethods().isEmpty()),
                        selection.remarkOnUnrequestedFaults().stream(),
                        search.way().remarks(baselines).stream(),
                        search.controls().remark().filter(_ -> flakiness.isEmpty()).stream(),
                        search.incidents().remarks().stream(),
                        Stream.of("Beyond its plan, this exploration has left " + agenda.furtherCount()
                                        + " cases untried.")
                                .filter(any -> agenda.furtherCount() > 0),
                        selection.remarkOnIdleExceptions().stream(),
                        UnusedAcceptances.remarks(search.spec(), baselines, rows).stream(),
                        cases.earlier().damage().stream())
                .flatMap(some -> some)
                .toList();
    }
}
