package io.embeddedcluster.internal.explore.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.explore.record.State;
import io.embeddedcluster.internal.explore.record.State.Contents;
import io.embeddedcluster.internal.explore.record.Waits;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The application has moved a message to a retry topic, and the test waits in vain for the newest status. */
class DetourTest {

    private static final String EARLIER = "d1, opened";
    private static final String LATER = "d1, closed";

    private final RecordBuilder run = new RecordBuilder();

    private static State state(String row, String... retried) {
        return new State(
                Map.of(
                        Place.topic("doors"), topic(EARLIER, LATER),
                        Place.topic("doors-retry"), topic(retried),
                        RecordBuilder.table("status"), Contents.of(List.of(row))),
                true);
    }

    private static Contents topic(String... messages) {
        return new Contents(messages.length, List.of(messages), 0, 0);
    }

    private Judgment judgment() {
        return Judge.of(run.conclusions().evidence(), false);
    }

    @BeforeEach
    void waitInVain() {
        run.usualState = state("d1, CLOSED");
        run.waits = RecordBuilder.waits(Waits.End.RAN_OUT);
    }

    @Test
    void messageThatComesBackAndOverwritesALaterMessageIsAFind() {
        run.state = state("d1, OPENED", EARLIER);

        assertThat(judgment().isFind()).isTrue();
        assertThat(FindKind.of(run.conclusions().withoutUnaskedWork())).isEqualTo(FindKind.REORDERED);
        assertThat(run.conclusions().detour()).hasValue(Place.topic("doors-retry"));
    }

    @Test
    void laterMessageThatLiesAsideExplainsTheOlderValue() {
        run.state = state("d1, OPENED", LATER);
        assertThat(judgment()).isEqualTo(Judgment.DIVERTED);

        run.state = state("d1, OPENED", EARLIER, LATER);
        assertThat(judgment()).isEqualTo(Judgment.DIVERTED);
    }

    @Test
    void queueThatOnlyDelaysTheEarlierMessageDoesNotExplainAnotherMovedMessage() {
        Map<Place, Contents> places =
                new HashMap<>(state("d1, OPENED", "d2, opened").places());
        places.put(Place.queue("delay"), new Contents(1, List.of(EARLIER), 0, 1));
        run.state = new State(places, true);

        assertThat(judgment()).isEqualTo(Judgment.DIVERTED);
    }

    @Test
    void statusOfAFailureIsNoWrongOrder() {
        run.state = state("d1, FAILED", EARLIER);

        assertThat(judgment()).isEqualTo(Judgment.DIVERTED);
    }

    @Test
    void missingWorkCanStillLieAside() {
        run.state = state("d1, OPENED", EARLIER);
        run.insertSeconds = List.of(1);

        assertThat(judgment()).isEqualTo(Judgment.DIVERTED);
    }
}
