package io.embeddedcluster.internal.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.Toxic;
import io.embeddedcluster.internal.host.fixture.ManualLoop;
import io.embeddedcluster.internal.host.simulated.Split;
import io.embeddedcluster.internal.host.toxic.InstalledToxic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The effect of rules on the packets of a link. */
class LinkTest {

    private static final NodeName ONE = NodeName.of("broker", 1);
    private static final NodeName TWO = NodeName.of("broker", 2);

    private final List<Throwable> defects = new ArrayList<>();
    private final List<String> arrived = new ArrayList<>();
    private final Fabric fabric = new Fabric(defects::add);
    private final ManualLoop loop = new ManualLoop();
    private Link link;

    @BeforeEach
    void addNodes() {
        fabric.add(ONE, loop);
        fabric.add(TWO, loop);
        link = fabric.link(ONE, TWO);
    }

    @Test
    void connectionsDoNotWaitForOneAnother() {
        CountingRule stopsB = new CountingRule(packet -> packet.is("b"));
        fabric.install(stopsB, List.of(link));

        carry("b", "c");
        link.carry(new NamedParcel("other", false) {
            @Override
            public Object connection() {
                return "another connection";
            }
        });

        assertThat(arrived).containsExactly("other");
        fabric.remove(stopsB, List.of(link));
        assertThat(arrived).containsExactly("other", "b", "c");
    }

    @Test
    void packetsDoNotOvertakeAHeldPacketOfTheirConnection() {
        CountingRule stopsB = new CountingRule(packet -> packet.is("b"));
        fabric.install(stopsB, List.of(link));

        carry("a", "b", "c");
        assertThat(arrived).containsExactly("a");

        fabric.remove(stopsB, List.of(link));
        assertThat(arrived).containsExactly("a", "b", "c");
        assertThat(stopsB.firedCount()).isOne();
    }

    @Test
    void aPacketWaitsUntilNoRuleHoldsIt() {
        CountingRule first = new CountingRule(packet -> true);
        Split second = Split.between(fabric, Set.of(ONE), Set.of(TWO));
        fabric.install(first, List.of(link));

        carry("a");
        fabric.remove(first, List.of(link));
        assertThat(arrived).isEmpty();
        second.heal();
        assertThat(arrived).containsExactly("a");
        assertThat(first.firedCount()).isOne();
        assertThat(second.firedCount()).isOne();
    }

    @Test
    void delayedPacketsArriveAfterTheirDelay() {
        InstalledToxic latency = latency(80, 0);

        carry("a");
        loop.passMillis(30);
        carry("b");
        loop.passMillis(49);
        assertThat(arrived).isEmpty();
        loop.passMillis(1);
        assertThat(arrived).containsExactly("a");
        loop.passMillis(29);
        assertThat(arrived).containsExactly("a");
        loop.passMillis(1);
        assertThat(arrived).containsExactly("a", "b");
        assertThat(latency.firedCount()).isEqualTo(2);
    }

    @Test
    void jitterChangesTimesButNotTheOrderOfAStream() {
        latency(80, 20);
        String[] names = IntStream.range(0, 200).mapToObj(String::valueOf).toArray(String[]::new);

        carry(names);
        loop.passMillis(60);
        assertThat(arrived).hasSizeLessThan(20);
        loop.passMillis(20);
        assertThat(arrived).hasSizeLessThan(200);
        loop.passMillis(20);
        assertThat(arrived).containsExactly(names);
    }

    @Test
    void messagesOvertakeOneAnother() {
        latency(80, 20);
        List<String> names = IntStream.range(0, 200).mapToObj(String::valueOf).toList();

        names.forEach(name -> link.carry(new NamedParcel(name, true)));
        loop.passMillis(100);

        assertThat(arrived).containsExactlyInAnyOrderElementsOf(names).isNotEqualTo(names);
    }

    @Test
    void latenciesAddUp() {
        latency(80, 0);
        latency(20, 0);

        carry("a");
        loop.passMillis(99);
        assertThat(arrived).isEmpty();
        loop.passMillis(1);
        assertThat(arrived).containsExactly("a");
    }

    @Test
    void delayedPacketsArriveAtOnceWhenTheLatencyIsRemoved() {
        InstalledToxic latency = latency(80, 0);

        carry("a");
        latency.remove();
        carry("b");
        assertThat(arrived).containsExactly("a", "b");
        loop.passMillis(100);
        assertThat(arrived).containsExactly("a", "b");
    }

    @Test
    void aSplitHoldsDelayedPackets() {
        latency(80, 0);
        carry("a");
        Split split = Split.between(fabric, Set.of(ONE), Set.of(TWO));

        link.carry(new NamedParcel("lost", true));
        loop.passMillis(100);
        assertThat(arrived).isEmpty();
        split.heal();
        assertThat(arrived).containsExactly("a");
    }

    private InstalledToxic latency(int millis, int jitterMillis) {
        return InstalledToxic.install(
                fabric,
                List.of(link),
                new Toxic.Latency(Duration.ofMillis(millis), Duration.ofMillis(jitterMillis)),
                1,
                any -> new SplittableRandom(7));
    }

    @Test
    void aRuleThatThrowsIsReportedAndStopsNothing() {
        fabric.install(
                new LinkRule() {
                    @Override
                    public List<DelayedPacket> onPacket(Packet packet) {
                        throw new IllegalStateException("no idea");
                    }

                    @Override
                    public String toString() {
                        return "broken";
                    }
                },
                List.of(link));

        carry("a");

        assertThat(arrived).containsExactly("a");
        assertThat(defects)
                .hasSize(1)
                .first()
                .satisfies(defect -> assertThat(defect)
                        .hasMessage("rule broken failed on the link broker-1->broker-2")
                        .hasCauseInstanceOf(IllegalStateException.class));
    }

    private void carry(String... names) {
        for (String name : names) {
            link.carry(new NamedParcel(name, false));
        }
    }

    private class NamedParcel implements Packet {

        private final String name;
        private final boolean isMessage;

        NamedParcel(String name, boolean isMessage) {
            this.name = name;
            this.isMessage = isMessage;
        }

        @Override
        public boolean isMessage() {
            return isMessage;
        }

        @Override
        public Object connection() {
            return link;
        }

        boolean is(String other) {
            return name.equals(other);
        }

        @Override
        public void deliver() {
            arrived.add(name);
        }
    }

    private static final class CountingRule extends LinkRule {

        private final Predicate<NamedParcel> isStopped;

        CountingRule(Predicate<NamedParcel> isStopped) {
            this.isStopped = isStopped;
        }

        @Override
        public boolean stops(Packet packet) {
            return isStopped.test((NamedParcel) packet);
        }
    }
}
