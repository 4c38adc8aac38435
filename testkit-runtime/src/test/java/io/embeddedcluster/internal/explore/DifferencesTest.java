package io.embeddedcluster.internal.explore;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.catalog.MessageCounts;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.moment.StepLog.Form;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A cause prints no number that would be false. */
class DifferencesTest {

    private static List<String> numbers(Work usual, Work failed, Map<String, String> findings) {
        return differences(usual, failed, findings).otherNumbers(List.of());
    }

    private static Differences differences(Work usual, Work failed, Map<String, String> findings) {
        Baseline run = new Baseline(
                null, null, null, null, Map.of(), usual, 0, usual, null, null, null, null, "", List.of(), "", "", 0);
        return new Differences(new Baselines(run, run), failed, new Traces(findings, Map.of(), List.of(), 0));
    }

    private static Work stored(int count) {
        return new Work(Map.of(), Map.of("topic orders", new MessageCounts(count, 0)));
    }

    private static Work.Steps steps(String moment, RequestRole role, int count) {
        return new Work.Steps(moment, Form.REQUEST, count, role, true, true);
    }

    @Test
    void countOfAStatementSaysThatItLacksTheFailedStatements() {
        Work usual = new Work(Map.of("INSERT", steps("INSERT", RequestRole.WRITES, 10)), Map.of());
        Work failed = new Work(
                Map.of(
                        "INSERT", steps("INSERT", RequestRole.WRITES, 5),
                        "INSERT with an error", steps("INSERT with an error", RequestRole.WRITES, 99)),
                Map.of());

        assertThat(numbers(usual, failed, Map.of()))
                .containsExactly("INSERT was handled only 5 times instead of 10, apart from requests with an error");
    }

    @Test
    void countSaysThatItLacksTheEmptyAnswersOfTheRunsWithoutFaults() {
        Work usual = new Work(
                Map.of(
                        "EVAL",
                        steps("EVAL", RequestRole.WRITES, 10),
                        "EVAL with an empty answer",
                        new Work.Steps("EVAL", Form.EMPTY_ANSWER, 99, RequestRole.WRITES, false, true)),
                Map.of());
        Work failed = new Work(Map.of("EVAL", steps("EVAL", RequestRole.WRITES, 5)), Map.of());

        assertThat(numbers(usual, failed, Map.of()))
                .containsExactly(
                        "EVAL was handled only 5 times instead of 10, apart from requests with an empty answer");
    }

    @Test
    void commitThatLacksAWriteIsToldApartFromTheUsualCommit() {
        String whole = "COMMIT after INSERT into paid and UPDATE account";
        String part = "COMMIT after UPDATE account";
        Work usual = new Work(Map.of(whole, steps(whole, RequestRole.WRITES, 10)), Map.of());
        Work failed = new Work(Map.of(part, steps(part, RequestRole.WRITES, 1)), Map.of());

        assertThat(differences(usual, failed, Map.of()).newSteps())
                .containsExactly(part + " was handled once instead of never, apart from " + whole);
    }

    @Test
    void newKindNamesTheUsualEmptyAnswersOnce() {
        Work usual = new Work(
                Map.of(
                        "EVAL with an empty answer",
                        new Work.Steps("EVAL", Form.EMPTY_ANSWER, 99, RequestRole.WRITES, false, true)),
                Map.of());
        Work failed = new Work(Map.of("EVAL", steps("EVAL", RequestRole.WRITES, 1)), Map.of());

        assertThat(differences(usual, failed, Map.of()).newSteps())
                .containsExactly("EVAL was handled once instead of never, apart from requests with an empty answer");
    }

    @Test
    void topicThatNoFetchHasReadIsNamedWithItsMessages() {
        String fetch = "FETCH of topic orders";
        Work usual = new Work(
                Map.of(fetch, steps(fetch, RequestRole.RECEIVES, 1)), stored(10).messages());

        assertThat(numbers(usual, stored(10), Map.of()))
                .containsExactly(
                        fetch + " never got data, so no such request has read the 10 messages of topic orders");
    }

    @Test
    void topicThatHasLostMessagesHasStillGotThem() {
        assertThat(numbers(stored(10), stored(4), Map.of()))
                .containsExactly("topic orders got only 4 messages instead of 10");
        assertThat(numbers(stored(10), stored(4), Map.of("lost-write orders-#", "")))
                .isEmpty();
    }
}
