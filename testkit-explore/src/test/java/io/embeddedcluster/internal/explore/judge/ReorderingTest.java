package io.embeddedcluster.internal.explore.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.effect.MessageStory.Stage;
import io.embeddedcluster.internal.explore.judge.Reordering.Cause;
import io.embeddedcluster.internal.explore.record.MessageTrail;
import io.embeddedcluster.internal.explore.record.State;
import io.embeddedcluster.internal.explore.record.State.Contents;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ReorderingTest {

    private static final List<String> IN_ORDER = List.of("d1, opened", "d2, opened", "d1, closed");
    private static final List<String> ROWS = List.of("d1, CLOSED", "d2, OPENED");
    private static final List<String> OLDER_ROWS = List.of("d1, OPENED", "d2, OPENED");

    private static State state(List<String> messages, List<String> rows) {
        return new State(
                Map.of(
                        Place.topic("doors"),
                        new Contents(messages.size(), messages, 0, 0),
                        RecordBuilder.table("status"),
                        Contents.of(rows)),
                true);
    }

    private static MessageTrail trail(String lane, String value, long... deliveryMicros) {
        return new MessageTrail(
                "doors",
                lane,
                value,
                LongStream.of(deliveryMicros)
                        .mapToObj(micros -> new MessageTrail.Stop(Stage.DELIVERED, micros))
                        .toList());
    }

    private static Optional<Reordering> of(List<String> messages, List<String> rows, MessageTrail... trails) {
        return Reordering.of(List.of(state(IN_ORDER, ROWS)), state(messages, rows), List.of(trails));
    }

    @Test
    void rowWithTheEarlierMessageNamesBothMessagesAndTheirKey() {
        Reordering pair = of(IN_ORDER, OLDER_ROWS).orElseThrow();

        assertThat(pair.words())
                .isEqualTo("table status got \"closed\" before \"opened\" for key d1, and after it without faults");
        assertThat(pair.cause()).isEqualTo(Cause.WORK);
    }

    @Test
    void causeIsTheFirstStepWithTheWrongOrder() {
        assertThat(of(List.of("d2, opened", "d1, closed", "d1, opened"), OLDER_ROWS))
                .map(Reordering::cause)
                .hasValue(Cause.SEND);
        assertThat(of(IN_ORDER, OLDER_ROWS, trail("doors", "d1, opened", 1, 3), trail("doors", "d1, closed", 2)))
                .map(Reordering::cause)
                .hasValue(Cause.DELIVERY);
    }

    @Test
    void rewindKeepsTheOrder() {
        assertThat(of(IN_ORDER, ROWS, trail("doors", "d1, opened", 1, 3), trail("doors", "d1, closed", 2, 4)))
                .isEmpty();
    }

    @Test
    void messagesOfTwoKeysHaveAnOrderOnlyInOneLane() {
        List<String> swapped = List.of("d2, opened", "d1, opened", "d1, closed");

        assertThat(of(swapped, ROWS, trail("doors-0", "d1, opened"), trail("doors-1", "d2, opened")))
                .isEmpty();
        assertThat(of(swapped, ROWS, trail("doors-0", "d1, opened"), trail("doors-0", "d2, opened")))
                .isPresent();
    }

    @Test
    void lowCountIsNoWrongOrder() {
        List<String> orders = List.of("order 1", "order 2");

        assertThat(Reordering.of(List.of(state(orders, List.of("2"))), state(orders, List.of("1")), List.of()))
                .isEmpty();
    }

    @Test
    void userWhoHasAcceptedAWrongResultAcceptsAWrongOrder() {
        assertThat(FindKind.REORDERED.isAcceptedBy("wrong")).isTrue();
        assertThat(FindKind.WRONG.isAcceptedBy("reordered")).isFalse();
    }
}
