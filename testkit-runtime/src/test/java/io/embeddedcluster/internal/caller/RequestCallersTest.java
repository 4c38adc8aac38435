package io.embeddedcluster.internal.caller;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.catalog.ClientCalls;
import io.embeddedcluster.internal.catalog.FaultType.Side;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.moment.Moments;
import io.embeddedcluster.internal.moment.Occurrence;
import io.embeddedcluster.internal.source.Caller;
import io.embeddedcluster.internal.source.TestCode;
import io.embeddedcluster.internal.world.BrokerLink;
import io.embeddedcluster.world.RunningCluster;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** No request passes the link, which only stands for a server. This class has no main sources beside it, so it may be its own application. */
class RequestCallersTest {
    private final RunningCluster link = BrokerLink.ofBytes("callers").open("127.0.0.1:1", 1);
    private final CallWatch watch = new CallWatch(TestCode.of(RequestCallersTest.class), Optional.empty());
    private final RequestCallers callers =
            RequestCallers.begin(new Moments(List::of), Optional.of(watch), Set.of("parcels"));

    @AfterEach
    void closeLink() {
        link.close();
    }

    private Caller callerOf(RequestRole role, Side side, String client, String topic) {
        EdgeRequest request = new EdgeRequest(
                role.name(), client, client, 0, new TreeSet<>(Set.of(new RequestSubject("topic", topic))), false);
        return callers.of(new Occurrence(ClusterParts.of(link), "callers-1", request, role, side, Optional.empty()));
    }

    private Caller senderOf(String client) {
        return callerOf(RequestRole.SENDS, Side.BEFORE, client, "orders");
    }

    private Caller receiverOf(String topic) {
        return callerOf(RequestRole.DELIVERS, Side.BEFORE, "consumer", topic);
    }

    @Test
    void noteOfTheAgentDecidesForBothSidesOfARequest() {
        watch.notes().open(Set.of("SENDS", "orders"), ClientCalls.Kind.SINGLE, Caller.APPLICATION);

        assertThat(senderOf("shop")).isEqualTo(Caller.APPLICATION);
        assertThat(callerOf(RequestRole.SENDS, Side.AFTER, "shop", "orders")).isEqualTo(Caller.APPLICATION);
        assertThat(callers.haveAllSendsOfTestArrived()).isTrue();
    }

    @Test
    void sendOfTheTestStaysOpenUntilItsRequestHasCome() {
        watch.notes().open(Set.of("SENDS", "orders"), ClientCalls.Kind.SINGLE, Caller.TEST);
        watch.notes().open(Set.of("SENDS", "orders"), ClientCalls.Kind.SINGLE, Caller.TEST);

        assertThat(senderOf("test").mayBeTest()).isTrue();
        assertThat(callers.hasOpenSendOfTest()).isTrue();
        assertThat(senderOf("test").mayBeTest()).isTrue();
        assertThat(callers.hasOpenSendOfTest()).isFalse();
    }

    @Test
    void withoutANoteAClientThatSendsBeforeTheFirstReceiptMayBeTheTests() {
        assertThat(senderOf("early")).isEqualTo(Caller.MAYBE_TEST);
        assertThat(receiverOf("orders")).isEqualTo(Caller.UNKNOWN);

        assertThat(senderOf("early")).isEqualTo(Caller.MAYBE_TEST);
        assertThat(senderOf("late")).isEqualTo(Caller.UNKNOWN);
        assertThat(callers.haveAllSendsOfTestArrived()).isFalse();
    }

    @Test
    void queueThatOnlyListenersOfTheTestReadIsTheTests() {
        assertThat(receiverOf("parcels")).isEqualTo(Caller.TEST);
    }
}
