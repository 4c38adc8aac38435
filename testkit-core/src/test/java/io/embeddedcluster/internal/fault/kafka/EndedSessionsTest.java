package io.embeddedcluster.internal.fault.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.history.Operation;
import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.engine.kafka.SessionState;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndedSessionsTest {

    private static final List<SessionState> OPEN = List.of(new SessionState(0xb, Duration.ofSeconds(1), List.of()));

    private static Operation by(String session, String function, String detail) {
        return new Operation(session, "quorum-1", function, "/shop", detail, Outcome.OK, 0, 0);
    }

    @ParameterizedTest
    @CsvSource({
        "create, mode=EPHEMERAL data=null, the ephemeral znode /shop",
        "get-data, watch=true, that watched /shop"
    })
    void lossCountsUntilAnOpenSessionHasRenewedIt(String function, String detail, String words) {
        Operation lost = by("0xa", function, detail);

        assertThat(EndedSessions.facts(List.of(lost), OPEN))
                .singleElement()
                .asString()
                .contains(words);
        assertThat(EndedSessions.facts(List.of(lost, by("0xb", function, detail)), OPEN))
                .isEmpty();
    }
}
