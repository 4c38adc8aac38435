package io.embeddedcluster.internal.explore.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.explore.record.Answer;
import io.embeddedcluster.internal.explore.record.AnsweredCall;
import io.embeddedcluster.internal.explore.record.CallId;
import io.embeddedcluster.internal.explore.record.State;
import io.embeddedcluster.internal.explore.record.State.Contents;
import io.embeddedcluster.internal.explore.record.TestCalls;
import io.embeddedcluster.internal.explore.record.Waits;
import io.embeddedcluster.internal.moment.Hit;
import io.embeddedcluster.internal.source.Caller;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Without faults, each of two calls stores an order and an audit row, and sends an event. The test reads the orders and the events. */
class CallRulesTest {

    private static final String FIRST = "table orders=hat; topic placed=hat; table audit=hat";
    private static final String BOTH = "table orders=coat,hat; topic placed=hat,coat; table audit=coat,hat";

    private static final Answer YES = new Answer(Answer.Kind.RESULT, Set.of("yes"));
    private static final Map<String, Answer> ANSWERS = Map.of(
            "yes",
            YES,
            "error",
            Answer.ERROR,
            "no",
            new Answer(Answer.Kind.NO, Set.of("false")),
            "other",
            new Answer(Answer.Kind.RESULT, Set.of("pending")),
            "unknown",
            Answer.UNKNOWN);

    private final RecordBuilder run = new RecordBuilder();
    private Set<String> reads = Set.of("orders", "placed");
    private boolean hasLaterWork;
    private boolean hasCleanup;
    private boolean isJob;

    /** @param text as in {@code table orders=coat,hat; topic placed=hat} */
    private static State state(String text) {
        Map<Place, Contents> places = new TreeMap<>();
        for (String place : text.isEmpty() ? List.<String>of() : List.of(text.split("; "))) {
            String[] parts = place.split("=", 2);
            String[] name = parts[0].split(" ", 2);
            places.put(
                    new Place(Place.Kind.valueOf(name[0].toUpperCase(Locale.ROOT)), name[1]),
                    Contents.of(List.of(parts[1].split(","))));
        }
        return new State(places, true);
    }

    private TestCalls calls(String... states) {
        return new TestCalls(
                IntStream.range(1, states.length)
                        .mapToObj(index -> new TestCalls.Call(
                                new CallId("line 7", index),
                                "Shop.place",
                                isJob,
                                YES,
                                state(states[index - 1]),
                                state(states[index])))
                        .toList(),
                true,
                reads,
                hasLaterWork,
                hasCleanup);
    }

    /** Each answer is a key of {@link #ANSWERS}. The fault comes in the call whose answer ends with a star, or else in the last call. */
    private void answer(String text) {
        List<String> words = List.of((text.contains("*") ? text : text + "*").split(" "));
        int hitIndex = IntStream.range(0, words.size())
                .filter(index -> words.get(index).endsWith("*"))
                .findFirst()
                .orElseThrow();
        run.answers = IntStream.range(0, words.size())
                .mapToObj(index -> new AnsweredCall(
                        new CallId("line 7", index + 1),
                        Objects.requireNonNull(ANSWERS.get(words.get(index).replace("*", ""))),
                        RecordBuilder.second(9 + 3 * (index - hitIndex)),
                        RecordBuilder.second(11 + 3 * (index - hitIndex))))
                .toList();
    }

    /** The last call that has begun its work reports an error. */
    private Optional<String> find(String atRest) {
        answer(atRest.contains("coat") ? "yes error" : "error");
        return find(state(atRest), calls("", FIRST, BOTH), calls("", FIRST, BOTH));
    }

    /** {@return the judgment, and the words of each difference that the user sees} */
    private String verdict(String answers, String atRest) {
        answer(answers);
        run.calls = List.of(calls("", FIRST, BOTH), calls("", FIRST, BOTH));
        run.usualState = state(BOTH);
        run.state = state(atRest.replace("FIRST", FIRST).replace("BOTH", BOTH));
        return verdict();
    }

    private String verdict() {
        FailedTest failed = run.conclusions();
        return Judge.of(failed.evidence(), false) + " "
                + failed.withoutUnaskedWork().differences().stream()
                        .map(Difference::words)
                        .toList();
    }

    private Optional<String> find(State atRest, TestCalls brief, TestCalls slow) {
        run.calls = List.of(brief, slow);
        run.state = atRest;
        if (run.answers == null) {
            answer("error");
        }
        Evidence evidence = run.conclusions().evidence();
        return Optional.of(evidence)
                .filter(any ->
                        Judge.of(evidence, false) == Judgment.VIOLATION && FindKind.of(evidence) == FindKind.HALF_DONE)
                .map(any -> evidence.differences().get(0).words());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            yes yes     | FIRST            | VIOLATION [Shop.place has returned as usual, but table orders lacks "coat"]
            yes         | table orders=hat | VIOLATION [Shop.place has returned as usual, but topic placed lacks "hat"]
            yes error   | FIRST            | REPORTED_FAILURE []
            yes error   | BOTH             | REPORTED_FAILURE []
            error       | ''               | REPORTED_FAILURE []
            error* yes  | table orders=coat; topic placed=coat; table audit=coat | REPORTED_FAILURE []
            error       | table orders=hat FAILED | REPORTED_FAILURE [table orders has "hat FAILED" once, and never without faults]
            yes no      | FIRST            | REPORTED_FAILURE []
            yes other   | FIRST            | REPORTED_FAILURE []
            no          | FIRST            | VIOLATION [Shop.place has returned false, but has done its work: table orders has "hat"]
            other       | FIRST            | NO_WITNESS []
            yes         | FIRST            | NO_WITNESS []
            """)
    void answerAndWorkDecideTogether(String answers, String atRest, String verdict) {
        assertThat(verdict(answers, atRest)).isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            unknown         | ''
            yes             | table outbox=hat
            yes             | table orders=hat; topic placed=hat
            yes error       | ''
            yes* no         | FIRST
            error* error yes | BOTH
            """)
    void unclearCallIsNeitherBlamedNorCleared(String answers, String atRest) {
        assertThat(verdict(answers, atRest)).startsWith("NO_WITNESS");
    }

    @Test
    void errorExplainsAWaitInVainUnlessTheWorkIsDone() {
        run.waits = RecordBuilder.waits(Waits.End.RAN_OUT);

        assertThat(verdict("yes error", "FIRST")).startsWith("REPORTED_FAILURE");
        assertThat(verdict("yes error", "BOTH")).startsWith("DEADLINE");
        assertThat(verdict("yes* error", "FIRST")).startsWith("DEADLINE");
    }

    @Test
    void nextCallOfAJobCanDoTheRest() {
        isJob = true;

        assertThat(verdict("error", "table orders=hat")).startsWith("REPORTED_FAILURE [Shop.place has failed");
        assertThat(verdict("yes", "")).startsWith("NO_WITNESS");
    }

    @Test
    void lossIsFoundAlthoughALaterCallTakesTheValueAway() {
        answer("yes* no");
        TestCalls pushAndPop = calls("", "key jobs=hat", "");
        run.calls = List.of(pushAndPop, pushAndPop);
        run.usualState = state("");
        run.state = state("");

        assertThat(verdict()).isEqualTo("VIOLATION [Shop.place has returned as usual, but key jobs lacks \"hat\"]");
    }

    @Test
    void otherValueAfterAFailedReadIsAFallbackUnlessItOverwritesThePlaceOfTheRead() {
        run.waits = RecordBuilder.waits(Waits.End.RAN_OUT);
        run.rows = List.of("coat", "hat at the flat rate");

        failRead("rates");
        assertThat(verdict()).startsWith("FELL_BACK [the test fails, because the application has gone on without GET");
        failRead("parcels");
        assertThat(verdict()).startsWith("DEADLINE");
    }

    private void failRead(String key) {
        run.hit = RecordBuilder.hit(
                RecordBuilder.call(
                        RecordBuilder.step("GET", "key", key),
                        RequestRole.READS,
                        FaultType.Side.BEFORE,
                        Caller.APPLICATION),
                Hit.Reply.ERROR);
    }

    @Test
    void findNamesThePartThatExistsAndThePartThatIsMissing() {
        assertThat(find("table orders=coat,hat; topic placed=hat; table audit=coat,hat"))
                .contains("Shop.place has failed. Table orders has \"coat\", but topic placed lacks \"coat\"");
        assertThat(find("topic placed=hat"))
                .contains("Shop.place has failed. Topic placed has \"hat\", but table orders lacks \"hat\"");
    }

    @Test
    void generatedIdIsShownAndNotMasked() {
        assertThat(find(
                        state("table orders=hat c3"),
                        calls("", "table orders=hat a1; topic placed=hat"),
                        calls("", "table orders=hat b2; topic placed=hat")))
                .contains(
                        "Shop.place has failed. Table orders has a value like \"hat c3\", but topic placed lacks \"hat\"");
    }

    @Test
    void firstOfTwoUpdatesIsHalfDone() {
        TestCalls transfer = calls("table orders=ann 100,bob 100", "table orders=ann 90,bob 110");

        assertThat(find(state("table orders=ann 90,bob 100"), transfer, transfer))
                .contains("Shop.place has failed. Table orders has \"ann 90\", but lacks \"bob 110\"");
    }

    @Test
    void deletionCanBeThePartThatExistsOrThePartThatIsMissing() {
        TestCalls cancel = calls("table orders=hat", "topic placed=cancelled");

        assertThat(find(state(""), cancel, cancel).orElseThrow())
                .endsWith("Table orders no longer has \"hat\", but topic placed lacks \"cancelled\"");
        assertThat(find(state("table orders=hat; topic placed=cancelled"), cancel, cancel)
                        .orElseThrow())
                .endsWith("Topic placed has \"cancelled\", but table orders still has \"hat\"");
    }

    @Test
    void wholeCallAndUndoneCallAreNoFinds() {
        assertThat(List.of("", FIRST, BOTH)).allMatch(atRest -> find(atRest).isEmpty());
    }

    @Test
    void placeThatTheTestDoesNotReadIsNoFind() {
        assertThat(find("table audit=hat")).isEmpty();

        reads = Set.of("orders", "placed", "audit");
        assertThat(find("table audit=hat")).isPresent();
    }

    @Test
    void valueThatNoRunWithoutFaultsHasExcludesAFind() {
        assertThat(find("table orders=hat FAILED")).isEmpty();
        assertThat(find("table orders=hat; table outbox=hat")).isEmpty();
    }

    @Test
    void laterCallAfterAnUndoneCallIsNoFind() {
        assertThat(find("table orders=coat; topic placed=coat; table audit=coat,hat"))
                .isEmpty();
    }

    @Test
    void idsThatDifferInEachRunHideNoFindAndNoStatus() {
        TestCalls brief = calls("", "table orders=a1 NEW; topic placed=a1");
        TestCalls slow = calls("", "table orders=b2 NEW; topic placed=b2");

        assertThat(find(state("table orders=c3 NEW"), brief, slow)).isPresent();
        assertThat(find(state("table orders=c3 FAILED"), brief, slow)).isEmpty();
    }

    @Test
    void placeThatDependsOnTheLengthOfTheRestIsNoFind() {
        assertThat(find(
                        state("table orders=hat"),
                        calls("", "table orders=hat; topic placed=hat"),
                        calls("", "table orders=hat")))
                .isEmpty();
    }

    @Test
    void messageThatWaitsForItsConsumerExcludesAFind() {
        Map<Place, Contents> places = new TreeMap<>(state("topic placed=hat").places());
        places.put(Place.topic("placed"), new Contents(1, List.of("hat"), 1, 0));

        assertThat(find(new State(places, true), calls("", FIRST), calls("", FIRST)))
                .isEmpty();
    }

    @Test
    void applicationThatTheTestMayHaveClosedMustHaveNoLaterWork() {
        run.keepsApplication = false;
        assertThat(find("table orders=hat")).isPresent();

        hasLaterWork = true;
        assertThat(find("table orders=hat")).isEmpty();
    }

    @Test
    void cleanupOfTheTestExcludesAFind() {
        hasCleanup = true;

        assertThat(find("topic placed=hat")).isEmpty();
    }

    @Test
    void storeThatCannotBeReadExcludesAFind() {
        assertThat(find(new State(state("topic placed=hat").places(), false), calls("", FIRST), calls("", FIRST)))
                .isEmpty();
    }

    @Test
    void waitInVainKeepsItsOwnRuleUnlessTheCallHasFailed() {
        run.waits = RecordBuilder.waits(Waits.End.RAN_OUT);

        assertThat(verdict("yes", "table orders=hat")).startsWith("DEADLINE");
        assertThat(find("table orders=hat")).isPresent();
    }

    @Test
    void twoCallsWithTheSameMissingPartShowOneBug() {
        Optional<String> unusedFirst = find("table orders=hat");
        String first = run.conclusions().signature();
        Optional<String> unusedSecond = find("table orders=coat,hat; topic placed=hat");
        assertThat(run.conclusions().signature()).isEqualTo(first);

        Optional<String> unusedOther = find("topic placed=hat");
        assertThat(run.conclusions().signature()).isNotEqualTo(first);
    }
}
