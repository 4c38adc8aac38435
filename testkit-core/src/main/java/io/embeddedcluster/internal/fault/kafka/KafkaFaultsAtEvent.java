package io.embeddedcluster.internal.fault.kafka;

import io.embeddedcluster.fault.FaultTarget;
import io.embeddedcluster.fault.kafka.FaultsAtEvent;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.fault.ActiveFaults;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The faults that a test can inject when an event has happened. Threading: any thread but an event loop. */
final class KafkaFaultsAtEvent extends KafkaFaults implements FaultsAtEvent {

    private static final Pattern ELECTED = Pattern.compile("(?:^| )(?:leader|node)=(\\d+)");

    private final KafkaNodes nodes;
    private final JournalEntry event;

    KafkaFaultsAtEvent(KafkaNodes nodes, KafkaEngine engine, ActiveFaults active, JournalEntry event) {
        super(nodes, engine, active);
        this.nodes = nodes;
        this.event = event;
    }

    @Override
    public JournalEntry event() {
        return event;
    }

    @Override
    public FaultTarget newLeader() {
        Matcher elected = ELECTED.matcher(event.detail());
        if (!event.kind().endsWith("-elected") || !elected.find()) {
            throw new IllegalStateException("nobody was elected: " + event);
        }
        int id = Integer.parseInt(elected.group(1));
        return nodes.brokers().stream()
                .filter(broker -> broker.id() == id)
                .findFirst()
                .orElseThrow(
                        () -> new IllegalStateException("broker " + id + " is not a node of this cluster: " + event));
    }
}
