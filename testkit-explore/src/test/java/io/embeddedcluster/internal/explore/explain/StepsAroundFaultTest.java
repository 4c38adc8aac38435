package io.embeddedcluster.internal.explore.explain;

import static io.embeddedcluster.internal.explore.explain.Steps.around;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.explore.record.Step;
import java.util.List;
import org.junit.jupiter.api.Test;

class StepsAroundFaultTest {

    @Test
    void earlyCommitIsNamedBehindAnyNumberOfWrites() {
        assertThat(around(6, "FETCH", "ACK", "A", "B", "C", "D", "D").story())
                .hasValue(
                        "Steps of shop before the fault: ACK, then B, then C, then D. After it: no write, delivery or effect was seen");
    }

    @Test
    void stepsOfSeveralInstancesNameTheirInstance() {
        assertThat(around(0, "a:SET", "b:SEND").story())
                .hasValue("Steps of shop before the fault: SET by a. After it: SEND by b");
    }

    @Test
    void requestCountsFromItsArrivalUnlessAFaultHasHeldIt() {
        Step message = new Step(Steps.name("MESSAGE"), "MESSAGE", RequestRole.DELIVERS, "", false, "", "", 3, 3);
        Step ack = new Step(Steps.name("ACK"), "ACK", RequestRole.CONFIRMS, "", false, "", "", 1, 4);

        assertThat(Step.inOrder(List.of(message, ack), List.of(5L))).containsExactly(ack, message);
        assertThat(Step.inOrder(List.of(message, ack), List.of(2L))).containsExactly(message, ack);
    }

    @Test
    void inputThatNeverComesAgainIsNamed() {
        assertThat(around(0, "FETCH", "ACK").story().orElseThrow())
                .endsWith("After it: ACK; no further message went to shop");
        assertThat(around(0, "FETCH", "A", "B", "C", "FETCH").story().orElseThrow())
                .endsWith("After it: A, then B, then C");
    }

    @Test
    void stepInAnotherSystemIsNamedOnlyWhileTheTransactionIsOpen() {
        assertThat(around(3, "INSERT", "FETCH", "SEND", "UPDATE", "COMMIT").stepInOpenTransaction())
                .hasValue("Before the fault, SEND came while shop had not committed INSERT");
        assertThat(around(3, "INSERT", "SEND", "COMMIT", "INSERT").stepInOpenTransaction())
                .isEmpty();
        assertThat(around(2, "INSERT", "COMMIT", "SEND").stepInOpenTransaction())
                .isEmpty();
    }

    @Test
    void markIsNamedOnlyIfItCameBeforeTheFault() {
        assertThat(around(1, "SET", "SEND").markBeforeWork(Steps.name("SET")::equals))
                .hasValue(
                        "Before the fault, shop had already made SET; after it, a write of this kind changed nothing");
        assertThat(around(0, "SEND", "SET").markBeforeWork(Steps.name("SET")::equals))
                .isEmpty();
    }
}
