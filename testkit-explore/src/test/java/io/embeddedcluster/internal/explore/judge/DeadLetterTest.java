package io.embeddedcluster.internal.explore.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.StepName;
import io.embeddedcluster.internal.effect.MessageStory.Stage;
import io.embeddedcluster.internal.explore.record.MessageTrail;
import io.embeddedcluster.internal.explore.record.State;
import io.embeddedcluster.internal.explore.record.State.Contents;
import io.embeddedcluster.internal.explore.record.StepLog;
import io.embeddedcluster.internal.explore.record.Traces;
import io.embeddedcluster.internal.explore.record.Waits;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A listener charges and ships two orders. It has put the second order aside, and the test waits in vain. */
class DeadLetterTest {

    private static final Place ASIDE = Place.topic("orders-dlt");
    private static final Place PAYMENTS = RecordBuilder.table("payments");
    private static final List<String> BOTH = List.of("order-1", "order-2");
    private static final List<String> FIRST = List.of("order-1");

    private final RecordBuilder run = new RecordBuilder();
    private int secondOfFirstPayment = 2;
    private List<MessageTrail.Stop> stopsAside = List.of();

    DeadLetterTest() {
        run.reads = Set.of("payments", "parcels");
        run.waits = RecordBuilder.waits(Waits.End.RAN_OUT);
        run.usualState = state(BOTH, BOTH, List.of());
        run.loseRow();
    }

    private static State state(List<String> payments, List<String> parcels, List<String> aside) {
        return new State(
                new TreeMap<>(Map.of(
                        RecordBuilder.ORDERS,
                        Contents.of(BOTH),
                        PAYMENTS,
                        Contents.of(payments),
                        RecordBuilder.PARCELS,
                        Contents.of(parcels),
                        ASIDE,
                        Contents.of(aside))),
                true);
    }

    private static StepLog.Kind steps(StepName name, RequestRole role, int second) {
        return new StepLog.Kind(
                name, StepLog.Form.REQUEST, "", role, true, false, 1, List.of(RecordBuilder.second(second)), 0);
    }

    private String verdict(List<String> payments, List<String> parcels) {
        run.state = state(payments, parcels, List.of("order-2"));
        run.traces =
                new Traces(Map.of(), List.of(), 0, List.of(new MessageTrail(ASIDE.name(), "", "order-2", stopsAside)));
        run.furtherSteps = List.of(
                steps(RecordBuilder.step("FETCH", "topic", "orders"), RequestRole.RECEIVES, 1),
                steps(RecordBuilder.step("INSERT", "table", "payments"), RequestRole.WRITES, secondOfFirstPayment));
        FailedTest failed = run.conclusions();
        return Judge.of(failed.evidence(), false) + " "
                + failed.withoutUnaskedWork().differences().getFirst().words();
    }

    @Test
    void deadLetterWithoutAnyWorkIsAReportedFailure() {
        assertThat(verdict(FIRST, FIRST))
                .isEqualTo("REPORTED_FAILURE topic orders-dlt has 1 message, and 0 without faults");
    }

    @Test
    void deadLetterWithHalfOfItsWorkIsAFind() {
        assertThat(verdict(BOTH, FIRST))
                .isEqualTo(
                        "VIOLATION message \"order-2\" lies in topic orders-dlt. Table payments has it, but table parcels lacks it");
    }

    @Test
    void rowOfTheSenderIsNoWorkOfTheDelivery() {
        secondOfFirstPayment = 0;

        assertThat(verdict(BOTH, FIRST)).startsWith("REPORTED_FAILURE");
    }

    @Test
    void rowThatTheTestDoesNotReadIsNoFind() {
        run.reads = Set.of("parcels");

        assertThat(verdict(BOTH, FIRST)).startsWith("REPORTED_FAILURE");
    }

    @Test
    void refundIsAWayToHandleTheError() {
        assertThat(verdict(List.of("order-1", "order-2 refunded"), FIRST)).startsWith("REPORTED_FAILURE");
    }

    @Test
    void deadLetterExplainsNoLossOfAnotherMessage() {
        assertThat(verdict(List.of(), List.of())).startsWith("DIVERTED");
    }

    @Test
    void messageThatTheApplicationHasTakenAgainCanBeLost() {
        stopsAside = List.of(new MessageTrail.Stop(Stage.DELIVERED, 0));

        assertThat(verdict(FIRST, FIRST)).startsWith("DIVERTED");
    }
}
