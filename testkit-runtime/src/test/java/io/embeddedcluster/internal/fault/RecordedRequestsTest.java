package io.embeddedcluster.internal.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.embeddedcluster.fault.SeenRequest;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A log of requests returns all of them, or fails. */
class RecordedRequestsTest {

    @Test
    void fullLogRefusesToReturnAPart() {
        SeenRequest request = new SeenRequest("broker-1", "PRODUCE", "client", "shop", List.of());
        RecordedRequests recorded = new RecordedRequests();
        Collections.nCopies(RecordedRequests.CAPACITY, request).forEach(recorded::add);
        assertThat(recorded.all().size()).isEqualTo(RecordedRequests.CAPACITY);

        recorded.add(request);

        assertThatIllegalStateException().isThrownBy(recorded::all).withMessageContaining("more than 100000");
    }
}
