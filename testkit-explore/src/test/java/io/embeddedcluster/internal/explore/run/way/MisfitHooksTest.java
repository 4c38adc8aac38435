package io.embeddedcluster.internal.explore.run.way;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.catalog.ClientCalls;
import io.embeddedcluster.internal.catalog.ClientCalls.Call;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The channels of the JDK stand for a client here. */
class MisfitHooksTest {

    private static final String CHANNEL = "sun.nio.ch.SocketChannelImpl.";
    private static final String REMEDY = " (expected: a newer testkit, or another version of the library).";

    private static List<String> remarks(Call... calls) {
        return MisfitHooks.remarks(List.of(new ClientCalls(List.of(calls), Set.of(), Set.of())), true);
    }

    @Test
    void summaryNamesEachHookThatDoesNotFitWithItsLoss() {
        ClientCalls clients = new ClientCalls(
                List.of(Call.of(CHANNEL + "send", "SEND", "getTopic"), Call.of("sun.nio.ch.Moved.send", "SEND")),
                Set.of(CHANNEL + "deliver"),
                Set.of(CHANNEL + "poll", CHANNEL + "read"));

        assertThat(MisfitHooks.remarks(List.of(clients, clients), true))
                .containsExactlyInAnyOrder(
                        "The hook in sun.nio.ch.Moved.send and in " + CHANNEL + "send does not fit this version of the"
                                + " JDK, so the testkit must guess whether the test or the application makes these calls"
                                + REMEDY,
                        "The hook in " + CHANNEL + "deliver does not fit this version of the JDK, so the testkit may"
                                + " take the sends of a consumer for input of the test, which gets no faults" + REMEDY,
                        "The hook in " + CHANNEL + "poll does not fit this version of the JDK, so the testkit cannot"
                                + " prolong this wait of the test" + REMEDY);
    }

    @Test
    void inheritedStaticAndAbstractMethodsDoNotFit() {
        assertThat(remarks(Call.of(CHANNEL + "validOps", "SEND"))).hasSize(1);
        assertThat(remarks(Call.of("sun.nio.ch.Net.connect", "SEND"))).hasSize(1);
        assertThat(remarks(Call.of("sun.nio.ch.SelectorImpl.doSelect", "SEND"))).hasSize(1);
    }

    @Test
    void eachGetterMustFitTheObjectOrAnArgumentInOneSpelling() {
        assertThat(remarks(Call.of(CHANNEL + "write", "SEND", "isConnected", "capacity", "getCapacity")))
                .isEmpty();
        assertThat(remarks(Call.of(CHANNEL + "write", "SEND", "isConnected", "getTopic")))
                .singleElement()
                .asString()
                .startsWith("The hook in " + CHANNEL + "write with the getter getTopic does not fit ");
    }

    @Test
    void libraryThatIsNotOnTheClassPathIsNoMisfit() {
        assertThat(remarks(Call.of("org.redisson.command.CommandAsyncService.async", "", "getName")))
                .isEmpty();
    }
}
