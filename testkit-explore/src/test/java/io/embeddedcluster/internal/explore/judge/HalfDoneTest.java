package io.embeddedcluster.internal.explore.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.explore.record.State;
import io.embeddedcluster.internal.explore.record.State.Contents;
import io.embeddedcluster.internal.explore.record.TestCalls;
import io.embeddedcluster.internal.explore.record.Waits;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Without faults, each of two calls stores an order and an audit row, and sends an event. The test reads the orders and the events. */
class HalfDoneTest {

    private static final String FIRST = "table orders=hat; topic placed=hat; table audit=hat";
    private static final String BOTH = "table orders=coat,hat; topic placed=hat,coat; table audit=coat,hat";

    private final RecordBuilder run = new RecordBuilder();
    private Set<String> reads = Set.of("orders", "placed");
    private boolean hasLaterWork;
    private boolean hasCleanup;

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
                        .mapToObj(index ->
                                new TestCalls.Call("Shop.place", state(states[index - 1]), state(states[index])))
                        .toList(),
                reads,
                hasLaterWork,
                hasCleanup);
    }

    private Optional<String> find(String atRest) {
        return find(state(atRest), calls("", FIRST, BOTH), calls("", FIRST, BOTH));
    }

    private Optional<String> find(State atRest, TestCalls brief, TestCalls slow) {
        run.calls = List.of(brief, slow);
        run.state = atRest;
        Evidence evidence = run.conclusions().evidence();
        return Optional.of(evidence)
                .filter(any ->
                        Judge.of(evidence, false) == Judgment.VIOLATION && FindKind.of(evidence) == FindKind.HALF_DONE)
                .map(any -> evidence.differences().get(0).words());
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
    void testThatHasWaitedInVainKeepsItsOwnRule() {
        run.waits = RecordBuilder.waits(Waits.End.RAN_OUT);

        assertThat(find("table orders=hat")).isEmpty();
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
