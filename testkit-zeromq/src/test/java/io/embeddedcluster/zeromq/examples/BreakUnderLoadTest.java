package io.embeddedcluster.zeromq.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import io.embeddedcluster.zeromq.ZeroMqLink;
import io.embeddedcluster.zeromq.ZeroMqMessageFaults;
import io.embeddedcluster.zeromq.junit.EmbeddedZeroMq;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.zeromq.SocketType;
import org.zeromq.ZContext;
import org.zeromq.ZMQ;

/** A shop pushes orders to a shipper as fast as it can. The checks must say what the shipper has seen. */
@Timeout(120)
@EmbeddedZeroMq(name = "orders", history = true)
class BreakUnderLoadTest {
    private static final List<String> ORDERS =
            IntStream.rangeClosed(1, 5_000).mapToObj("order-%04d"::formatted).toList();

    private final ZContext context = new ZContext();
    private final ZMQ.Socket shop = context.createSocket(SocketType.PUSH);
    private final ZMQ.Socket shipper = context.createSocket(SocketType.PULL);
    private final List<String> received = new ArrayList<>();

    @BeforeEach
    void connect(ZeroMqLink link) {
        shipper.setRcvHWM(0);
        shipper.bind(link.boundEndpoint());
        shop.setSndHWM(0);
        shop.setHandshakeIvl(1_000);
        shop.connect(link.endpoint());
    }

    @AfterEach
    void close() {
        context.close();
    }

    @Test
    void checkNamesEachLostDoubledAndReorderedOrder(ZeroMqLink link) {
        ZeroMqMessageFaults some = link.faults().message().topic("order-").withProbability(0.01);
        Fault drop = some.drop();
        Fault duplicate = some.duplicate();
        Fault delay = some.delay(Duration.ofMillis(5));

        ORDERS.forEach(shop::send);
        link.await()
                .until(
                        "all orders have arrived or are lost",
                        () -> link.history().operations().size() == ORDERS.size()
                                && receive().size() == ORDERS.size() - drop.timesFired() + duplicate.timesFired());

        Set<String> seen = new TreeSet<>();
        List<String> doubled = new ArrayList<>();
        List<String> reordered = new ArrayList<>();
        String newest = "";
        for (String order : received) {
            if (!seen.add(order)) {
                doubled.add(order);
            } else if (order.compareTo(newest) < 0) {
                reordered.add(order);
            } else {
                newest = order;
            }
        }
        assertThat(List.of(drop, duplicate, delay)).allMatch(fault -> fault.timesFired() > 0);
        assertThat(named(link, "lost-message")).isEqualTo(missing());
        assertThat(named(link, "duplicate-message")).isEqualTo(doubled);
        assertThat(named(link, "reordered-message")).containsExactlyInAnyOrderElementsOf(reordered);
        assertThat(link.summary())
                .contains(
                        seen.size() + " passed, " + missing().size() + " lost",
                        ", " + doubled.size() + " doubled",
                        ", " + reordered.size() + " reordered")
                .doesNotContain("more may be lost");
    }

    @Test
    void historyKeepsTheFirstLossesAndTheCheckCountsAll(ZeroMqLink link) {
        Fault drop = link.faults().message().drop();

        ORDERS.forEach(shop::send);
        link.await().until("all orders are lost", () -> link.summary().contains(" 5000 lost"));

        assertThat(drop.timesFired()).isEqualTo(ORDERS.size());
        assertThat(named(link, "lost-message")).isEqualTo(ORDERS.subList(0, 1_000));
    }

    @Test
    void brokenConnectionLosesWhatWasOnIt(ZeroMqLink link, World world) {
        Effects<String> placed = world.effects("placed");
        Effects<String> shipped = world.effects("shipped");
        Fault cut = link.faults().message().onCall(2_500).cut();

        for (String order : ORDERS) {
            shop.send(order);
            placed.add(order);
        }
        link.await()
                .until(
                        "the shop has reconnected",
                        () -> shop.send("end") && receive().contains("end"));
        received.forEach(shipped::add);

        assertThatThrownBy(() -> shipped.check().atLeastOnce(placed))
                .hasMessageContaining("\"order-2500\" was never shipped");
        assertThat(cut.timesFired()).isOne();
        List<String> lost = named(link, "lost-message");
        lost.removeIf("end"::equals);
        assertThat(missing()).startsWith(lost.toArray(String[]::new));
        assertThat(link.summary()).contains(" lost (\"order-2500\"", "0 doubled, 0 reordered", "more may be lost");
    }

    private List<String> receive() {
        for (String order = shipper.recvStr(ZMQ.DONTWAIT); order != null; order = shipper.recvStr(ZMQ.DONTWAIT)) {
            received.add(order);
        }
        return received;
    }

    private List<String> missing() {
        Set<String> seen = Set.copyOf(received);
        return ORDERS.stream().filter(order -> !seen.contains(order)).toList();
    }

    private static List<String> named(ZeroMqLink link, String finding) {
        return link.history().findings().stream()
                .filter(each -> each.name().equals(finding))
                .map(each -> each.story().split("\"", -1)[1])
                .collect(Collectors.toCollection(ArrayList::new));
    }
}
