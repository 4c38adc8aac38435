package io.embeddedcluster.internal.explore.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.edge.EdgeRequest;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class ArrivalsTest {

    private final Arrivals arrivals = new Arrivals();

    private static EdgeRequest publish() {
        return new EdgeRequest("PUBLISH", "client 127.0.0.1:40112", "", 0, new TreeSet<>(), false);
    }

    @Test
    void equalOpenRequestsKeepTheirOwnTimes() {
        EdgeRequest first = publish();
        EdgeRequest second = publish();
        arrivals.begin(first, 1);
        arrivals.begin(second, 2);

        assertThat(arrivals.end(first)).hasValue(1L);
        assertThat(arrivals.end(second)).hasValue(2L);
    }

    @Test
    void requestThatWasRefusedDoesNotLendItsTimeToTheNextRequest() {
        arrivals.begin(publish(), 1);
        arrivals.begin(publish(), 2);

        assertThat(arrivals.end(publish())).hasValue(2L);
        assertThat(arrivals.end(publish())).isEmpty();
    }
}
