package io.embeddedcluster.internal.explore.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.explore.record.State;
import io.embeddedcluster.internal.explore.record.State.Contents;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UsualStateTest {

    private static State table(String rows) {
        return new State(Map.of(RecordBuilder.table("t"), Contents.of(List.of(rows.split(" ")))), true);
    }

    private static State queue(String name, long count, long waitingCount) {
        return new State(Map.of(Place.queue(name), new Contents(count, List.of(), waitingCount, 0)), true);
    }

    private static String compare(State first, State second, State own) {
        return new UsualState(List.of(first, second))
                .differences(own).stream().map(Difference::note).collect(Collectors.joining("; "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            coat hat | hat coat | hat coat      | ''
            coat hat | hat coat | coat hat coat | table t has "coat" twice, and once without faults (doubled)
            coat hat | hat coat | hat           | table t lacks "coat" (lost)
            900      | 900      | 890           | table t has "890", and "900" without faults (wrong)
            coat:17  | coat:28  | coat:39       | ''
            coat:17  | coat:28  | coat:3 coat:4 | table t has 2 values like "coat:4", and 1 without faults (doubled)
            c:1 c:2  | c:3 c:4  | c:5 c:6 c:5   | table t has "c:5" twice, and once without faults (doubled)
            c:1 c:2  | c:3 c:4  | c:5           | table t has 1 value like "c:5", and 2 without faults (lost)
            a:1 b:2  | a:2 b:1  | a:3 b:1       | ''
            a:1 b:2  | a:2 b:1  | a:1           | table t has 1 value, and 2 without faults (lost)
            up       | up up    | up up up      | ''
            """)
    void onlyWhatTheRunsWithoutFaultsAgreeOnCounts(String first, String second, String own, String words) {
        assertThat(compare(table(first), table(second), table(own))).isEqualTo(words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a b c d | a b   | []
            a b c d | a b b | [DOUBLED]
            a b c d | a     | [LOST]
            a b c d | a a   | [DOUBLED, LOST]
            a b c d | a x   | [WRONG]
            4       | 2     | []
            """)
    void testThatEndsHalfwayNeedsOnlyHalfOfTheValues(String usual, String own, String harms) {
        List<Difference> differences =
                new UsualState(List.of(table(usual))).differences(table(own), Set.of(), count -> count / 2);

        assertThat(differences.stream().map(Difference::harm).toList()).hasToString(harms);
    }

    @Test
    void expiredMessageIsNotPutAside() {
        State none = new State(Map.of(), true);
        LongFunction<State> retries = expiredCount ->
                new State(Map.of(Place.queue("retry"), new Contents(2, List.of(), 0, expiredCount)), true);

        assertThat(compare(none, none, retries.apply(2))).isEmpty();
        assertThat(compare(none, none, retries.apply(1))).endsWith("(moved)");
    }

    @Test
    void messagesCanBeStuckOrMoved() {
        State usual = queue("orders", 2, 0);

        assertThat(compare(usual, usual, queue("orders", 2, 1)))
                .isEqualTo("queue orders has 1 message that no consumer has confirmed (stuck)");
        assertThat(compare(usual, usual, queue("dead", 1, 1)))
                .startsWith("queue dead has 1 message, and 0 without faults (moved)");
    }

    @Test
    void randomNameIsNoNewPlace() {
        assertThat(compare(queue("x1", 2, 0), queue("y2", 2, 0), queue("z3", 2, 0)))
                .isEmpty();
    }

    @Test
    void unreadableStoreHasLostNothing() {
        assertThat(compare(table("coat"), table("coat"), new State(Map.of(), false)))
                .isEmpty();
    }

    @Test
    void wrongCellIsShownBesideTheNearestUsualRow() {
        Function<List<String>, State> table =
                rows -> new State(Map.of(RecordBuilder.table("t"), Contents.of(rows)), true);

        assertThat(compare(
                        table.apply(List.of("free, 0, a1-b1", "plan, 10, a2-b2")),
                        table.apply(List.of("free, 0, a3-b3", "plan, 10, a4-b4")),
                        table.apply(List.of("plan, 99, a5-b5"))))
                .isEqualTo("table t has \"plan, 99, a5-b5\", and \"plan, 10, a2-b2\" without faults (wrong)");
    }

    @Test
    void lostValueIsNamedByTheIdThatItsSourceHasInThisRun() {
        BiFunction<String, String, State> shop = (orders, rows) -> new State(
                Map.of(
                        Place.topic("clicks"), Contents.of(List.of("home")),
                        Place.topic("orders"), Contents.of(List.of(orders.split(" "))),
                        RecordBuilder.table("t"), Contents.of(List.of(rows.split(" ")))),
                true);

        assertThat(compare(
                        shop.apply("c-a1 c-a2", "a1:sent a2:sent"),
                        shop.apply("c-b1 c-b2", "b1:sent b2:sent"),
                        shop.apply("c-c1 c-c2", "c2:sent")))
                .isEqualTo("table t has nothing for \"c-c1\" of topic orders (lost)");
    }

    /** Such a UUID begins with its time. */
    @Test
    void laterUuidOfVersion7IsNoDifference() {
        assertThat(compare(
                        table("01923a4b-1000-7abc-8123-0123456789ab"),
                        table("01923a4b-2000-7def-9456-123456789abc"),
                        table("01923a4c-3000-7123-a789-23456789abcd")))
                .isEmpty();
    }

    @Test
    void bytesOfALongAreShownAsItsNumber() {
        Function<String, State> count = last ->
                new State(Map.of(Place.topic("t"), Contents.of(List.of("home, " + "\0".repeat(7) + last))), true);

        assertThat(compare(count.apply("\2"), count.apply("\2"), count.apply("\3")))
                .isEqualTo("topic t has \"home, 3\", and \"home, 2\" without faults (wrong)");
    }
}
