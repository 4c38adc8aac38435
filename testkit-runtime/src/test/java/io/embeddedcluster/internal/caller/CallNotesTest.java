package io.embeddedcluster.internal.caller;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.catalog.ClientCalls.Kind;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.source.Caller;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class CallNotesTest {

    private static final Set<String> TO_ORDERS = Set.of("SEND", "orders");

    private final CallNotes notes = new CallNotes();

    private Optional<Caller> take(String api, String queue) {
        return notes.take(new EdgeRequest(
                api,
                "client 127.0.0.1:4711",
                "shop",
                0,
                new TreeSet<>(Set.of(new RequestSubject("queue", queue))),
                false));
    }

    @Test
    void requestAndItsRetryHaveTheCallerOfTheirCall() {
        notes.open(TO_ORDERS, Kind.SINGLE, Caller.TEST);
        assertThat(take("SEND", "parcels")).isEmpty();
        assertThat(take("SEND", "orders")).contains(Caller.TEST);
        assertThat(take("SEND", "orders")).contains(Caller.TEST);

        notes.open(TO_ORDERS, Kind.SINGLE, Caller.APPLICATION);
        assertThat(take("SEND", "orders")).contains(Caller.APPLICATION);
    }

    @Test
    void requestsThatCanOvertakeEachOtherAreTheTests() {
        notes.open(TO_ORDERS, Kind.SINGLE, Caller.TEST);
        notes.open(TO_ORDERS, Kind.SINGLE, Caller.APPLICATION);

        assertThat(take("SEND", "orders")).contains(Caller.TEST);
        assertThat(take("SEND", "orders")).contains(Caller.TEST);
        assertThat(notes.hasOpenCallOfTest("SEND"::equals)).isFalse();
    }

    @Test
    void batchedCallStaysOpenUntilItsResult() {
        notes.open(TO_ORDERS, Kind.BATCHED, Caller.TEST);
        assertThat(take("SEND", "orders")).contains(Caller.TEST);
        assertThat(notes.hasOpenCallOfTest("SEND"::equals)).isTrue();

        notes.close(TO_ORDERS);
        assertThat(notes.hasOpenCallOfTest("SEND"::equals)).isFalse();
    }

    @Test
    void pooledConnectionBelongsToItsLastWriter() {
        notes.write("4711", Caller.TEST);
        assertThat(take("SELECT", "orders")).contains(Caller.TEST);
        assertThat(take(EdgeRequest.MESSAGE, "orders")).isEmpty();

        notes.write("4711", Caller.APPLICATION);
        assertThat(take("SELECT", "orders")).contains(Caller.APPLICATION);
    }

    @Test
    void openBatchOfAnotherClientDoesNotCount() {
        notes.open(Set.of("SEND", "orders", "other"), Kind.BATCHED, Caller.TEST);
        notes.open(Set.of("SEND", "orders", "shop"), Kind.BATCHED, Caller.APPLICATION);
        notes.close(TO_ORDERS);
        assertThat(take("SEND", "orders")).contains(Caller.APPLICATION);

        notes.close(TO_ORDERS);
        assertThat(notes.hasOpenCallOfTest("SEND"::equals)).isFalse();
    }
}
