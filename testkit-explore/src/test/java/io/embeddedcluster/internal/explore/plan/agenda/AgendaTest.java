package io.embeddedcluster.internal.explore.plan.agenda;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.explore.judge.Evidence;
import io.embeddedcluster.internal.explore.judge.FindKind;
import io.embeddedcluster.internal.explore.judge.Judgment;
import io.embeddedcluster.internal.explore.judge.SetAside;
import io.embeddedcluster.internal.explore.plan.Case;
import io.embeddedcluster.internal.explore.plan.Plan;
import io.embeddedcluster.internal.explore.plan.count.LaterMoments;
import io.embeddedcluster.internal.explore.run.RunReport;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.moment.LateInput;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AgendaTest {

    private static final LaterMoments.SecondFault LATE_INPUT =
            new LaterMoments.SecondFault(LateInput.before(3), true, true);

    private static Case single(String fault, int key) {
        return new Case(Case.Position.MIDDLE, List.of(new ArmedFault.Aim("SET of key " + key, 1, fault)));
    }

    private static Agenda agenda(List<Case> cases, List<Case> further) {
        return new Agenda(new Plan(cases, further), EarlierResults.NONE, 1, (pair, second) -> true, _ -> false);
    }

    private static Optional<RunReport> run(String note, LaterMoments.SecondFault... seconds) {
        return Optional.of(new RunReport(
                null,
                Evidence.passed(Evidence.Faults.WERE_UNDONE, false, List.of()),
                List.of(),
                FindKind.WRONG,
                FindKind.WRONG,
                "",
                null,
                null,
                List.of(note),
                Duration.ZERO,
                Duration.ZERO,
                Duration.ZERO,
                false,
                List.of(seconds)));
    }

    @Test
    void faultWhoseRunsShowNewsComesSooner() {
        Agenda agenda = agenda(
                IntStream.range(0, 60)
                        .mapToObj(key -> single(key % 2 == 0 ? "dull" : "telling", key))
                        .toList(),
                List.of());
        List<String> faults = new ArrayList<>();
        for (int count = 0; count < 30; count++) {
            Case next = agenda.take();
            faults.add(next.faults());
            agenda.learn(next, Judgment.PASSED, run(next.faults().equals("dull") ? "" : "news" + "!".repeat(count)));
        }

        assertThat(Collections.frequency(faults, "telling")).isGreaterThan(20);
    }

    @Test
    void faultThatHasShownManyBugsElsewhereComesSooner() {
        Agenda agenda = agenda(
                IntStream.range(0, 60)
                        .mapToObj(key -> single(key % 2 == 0 ? "late-answer" : "lose-answer", key))
                        .toList(),
                List.of());

        assertThat(Stream.generate(agenda::take).limit(20).skip(EarlierResults.FIXED_CASES))
                .extracting(Case::faults)
                .containsOnly("lose-answer");
    }

    @Test
    void earlyCaseOfThePlanComesEvenIfItsFaultAndItsMomentAreDull() {
        List<Case> plan = new ArrayList<>();
        IntStream.range(0, 4).forEach(key -> plan.add(single("dull", key + 1)));
        IntStream.range(0, 6).forEach(fault -> plan.add(single("other " + fault, 0)));
        Case eleventh = single("dull", 0);
        plan.add(eleventh);
        IntStream.range(10, 200).forEach(key -> plan.add(single("telling", key)));
        Agenda agenda = agenda(plan, List.of());
        List<Case> taken = new ArrayList<>();
        for (int count = 0; count < 33; count++) {
            Case next = agenda.take();
            taken.add(next);
            agenda.learn(next, Judgment.PASSED, run(next.faults().equals("telling") ? "news" + "!".repeat(count) : ""));
        }

        assertThat(taken).contains(eleventh);
    }

    @Test
    void eachMomentMeetsEachFaultBeforeAFurtherCall() {
        List<Case> plan = IntStream.range(0, 60)
                .mapToObj(index -> new Case(
                        Case.Position.OTHER,
                        List.of(new ArmedFault.Aim("SET of key " + index / 3, 1 + index % 3, "nack"))))
                .toList();
        Agenda agenda = agenda(plan, List.of());

        assertThat(Stream.generate(agenda::take).limit(20).map(Case::moment)).doesNotHaveDuplicates();
    }

    @Test
    void eachUrgentMomentMeetsAFaultFirst() {
        List<Case> plan = IntStream.range(0, 60)
                .mapToObj(index -> single("fault " + index % 20, index / 20))
                .toList();
        Agenda agenda = new Agenda(
                new Plan(plan, List.of()), EarlierResults.NONE, 1, (_, _) -> true, moment -> !moment.endsWith("0"));

        assertThat(Stream.generate(agenda::take).limit(3).map(Case::moment))
                .containsExactlyInAnyOrder("SET of key 1", "SET of key 2", "SET of key 0");
    }

    @Test
    void eachErrorPathComesOnceAndBeforeTheOtherCalls() {
        Agenda agenda = agenda(List.of(single("nack", 1), single("nack", 2)), List.of(single("nack", 3)));
        LaterMoments.SecondFault second =
                new LaterMoments.SecondFault(new ArmedFault.Aim("DEL", 1, "outage"), true, false);
        agenda.learn(agenda.take(), Judgment.PASSED, run("", second));
        agenda.learn(agenda.take(), Judgment.PASSED, run("", second));

        assertThat(agenda.take().name()).isEqualTo("nack at the middle SET of key 1, then outage at a later DEL");
        assertThat(agenda.take()).isEqualTo(single("nack", 3));
        assertThat(agenda.isEmpty()).isTrue();
    }

    @Test
    void eachPassedFaultComesOnceMoreWithLateInput() {
        Agenda agenda = agenda(List.of(single("nack", 1), single("nack", 2)), List.of(single("nack", 3)));

        agenda.learn(agenda.take(), Judgment.PASSED, run("", LATE_INPUT));
        agenda.learn(agenda.take(), Judgment.PASSED, run("", LATE_INPUT));

        assertThat(Stream.generate(agenda::take).limit(3))
                .containsExactly(
                        single("nack", 1).then(LATE_INPUT.aim()),
                        single("nack", 2).then(LATE_INPUT.aim()),
                        single("nack", 3));
    }

    @Test
    void testThatFailsWithLateInputAloneGetsNoFurtherLateInput() {
        Agenda agenda = agenda(List.of(single("nack", 1), single("nack", 2)), List.of());
        agenda.learn(agenda.take(), Judgment.PASSED, run("", LATE_INPUT));
        agenda.learn(agenda.take(), Judgment.PASSED, run("", LATE_INPUT));

        agenda.learn(agenda.take(), SetAside.ASSUMES_TIME, run(""));

        assertThat(agenda.isEmpty()).isTrue();
    }

    @Test
    void faultThatHasShownABugIsNoNewsAtItsMoment() {
        Agenda agenda = agenda(List.of(single("nack", 1)), List.of());
        agenda.learn(agenda.take(), Judgment.VIOLATION, Optional.empty());

        assertThat(agenda.canShowNews(single("outage", 2).then(new ArmedFault.Aim("SET of key 1", 3, "nack"))))
                .isFalse();
        assertThat(agenda.canShowNews(single("nack", 2))).isTrue();
    }

    @Test
    void searchWithAFindEndsWithItsPlan() {
        Agenda agenda = agenda(List.of(single("nack", 1)), List.of(single("nack", 2)));

        agenda.learn(agenda.take(), Judgment.VIOLATION, Optional.empty());

        assertThat(agenda.isEmpty()).isTrue();
        assertThat(agenda.furtherCount()).isOne();
    }

    @Test
    void faultWithoutTargetGetsItsNextCallBeforeOtherFaultsGoDeeper() {
        List<Case> plan = IntStream.range(0, 4)
                .mapToObj(index -> new Case(
                        Case.Position.OTHER,
                        List.of(new ArmedFault.Aim("SET of key " + index % 2, 1 + index / 2, "nack"))))
                .toList();
        Agenda agenda = agenda(plan, List.of());

        agenda.learn(agenda.take(), Judgment.PASSED, run(""));
        agenda.learn(agenda.take(), Judgment.NO_TARGET, run(""));

        assertThat(agenda.take()).isEqualTo(plan.get(3));
    }
}
