package io.embeddedcluster.internal.report;

import io.embeddedcluster.history.Operation;
import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.effect.MessageStory;
import io.embeddedcluster.internal.journal.FaultStep;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A run whose work ends after 100 ms. With its fault, an order is never shipped, and the test waits for 30 s. */
final class LostOrder extends StagedCluster {

    static final FaultStep.Begin AIM = new FaultStep.Begin(
            "wait for the moment of lose-answer at ACK of queue orders, call 1", FaultStep.Effect.PLAN);
    static final FaultStep.Hit HIT = new FaultStep.Hit(
            AIM.fault(),
            "lose-answer at ACK",
            "lose-answer at ACK of queue orders, call 1",
            "just after ACK of queue orders (call 1), the answer was lost");

    static final List<String> FUNCTIONS = List.of("open", "declare", "bind", "consume", "qos", "ack");

    private final boolean hasFault;

    LostOrder(boolean hasFault) {
        this.hasFault = hasFault;
        FUNCTIONS.forEach(function -> add(function, "orders", "", 10 + operations.size() * 10L));
        add("effect", "shipped", "value=order-10", 65);
        for (String connection : List.of("client 127.0.0.1:40702", "client 127.0.0.1:40716")) {
            operations.add(new Operation(connection, "sql-1", "open", "", "", Outcome.OK, 66_000, 66_000));
        }
        if (hasFault) {
            at(5, AIM);
            at(70, HIT);
            for (long millis = 100; millis < 30_000; millis += 100) {
                add("heartbeat", "", "", millis);
            }
            at(30_000, new FaultStep.End(AIM.fault(), 1));
        } else {
            add("effect", "shipped", "value=order-1", 80);
            endAt(100);
        }
    }

    private void add(String function, String subject, String detail, long millis) {
        operations.add(
                new Operation("shipper", "", function, subject, detail, Outcome.OK, millis * 1_000, millis * 1_000));
    }

    @Override
    public Optional<Map<String, List<String>>> storedValues() {
        return Optional.of(Map.of(
                "table parcels",
                hasFault ? List.of("order-10") : List.of("order-1", "order-10"),
                "key random",
                List.of(hasFault ? "17" : "42")));
    }

    @Override
    public List<MessageStory> stories() {
        return List.of(
                new MessageStory(
                        "1",
                        List.of("{\"id\":\"order-1\"}"),
                        "orders",
                        "orders",
                        true,
                        List.of(new MessageStory.Step(MessageStory.Stage.OTHER, "stored in orders", "", 8_000))),
                new MessageStory(
                        "2",
                        List.of("{\"id\":\"order-10\"}"),
                        "other",
                        "other",
                        true,
                        List.of(new MessageStory.Step(MessageStory.Stage.OTHER, "stored in other", "", 9_000))));
    }
}
