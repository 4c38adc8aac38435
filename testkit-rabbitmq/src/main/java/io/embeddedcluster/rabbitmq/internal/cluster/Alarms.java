package io.embeddedcluster.rabbitmq.internal.cluster;

import io.embeddedcluster.internal.host.Host;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The alarms of all nodes. While one node has an alarm, all nodes block their publishers.
 *
 * @spec https://www.rabbitmq.com/docs/alarms Memory and disk alarms
 */
public final class Alarms {

    private final Host host;
    private final Peers peers;
    private final int self;
    private final Map<Integer, Set<Alarm>> byNode = new TreeMap<>();
    private Runnable whenChanged = () -> {};

    /** Begins without alarms. */
    public Alarms(Host host, Peers peers, int self) {
        this.host = host;
        this.peers = peers;
        this.self = self;
        peers.on(Peers.Subject.ALARMS, (sender, in) -> put(sender, in.list(each -> each.constant(Alarm.class))));
        peers.listen((node, isUp) -> {
            if (isUp) {
                tell(node);
            } else {
                put(node, List.of());
            }
        });
    }

    /** Sets the step that runs when an alarm of any node has begun or ended. */
    public void listen(Runnable listener) {
        whenChanged = listener;
    }

    /** Replaces the alarms of this node. */
    public void set(Set<Alarm> alarms) {
        if (!alarms.equals(own())) {
            host.journal()
                    .record(
                            alarms.isEmpty() ? "alarm-cleared" : "alarm-raised",
                            "resources="
                                    + new TreeSet<>(alarms)
                                            .stream().map(Alarm::word).collect(Collectors.joining(",")));
            put(self, alarms);
            peers.all().stream().filter(node -> node != self).forEach(this::tell);
        }
    }

    /** {@return the alarms of this node} */
    public Set<Alarm> own() {
        return byNode.getOrDefault(self, Set.of());
    }

    private void tell(int node) {
        peers.send(node, Peers.Subject.ALARMS, out -> out.list(own(), (alarm, each) -> each.constant(alarm)));
    }

    private void put(int node, Collection<Alarm> alarms) {
        if (alarms.isEmpty()) {
            byNode.remove(node);
        } else {
            byNode.put(node, Collections.unmodifiableSet(EnumSet.copyOf(alarms)));
        }
        whenChanged.run();
    }

    /** {@return whether any node has an alarm} */
    public boolean isRaised() {
        return !byNode.isEmpty();
    }

    /** {@return the text of {@code connection.blocked}} */
    public String reason() {
        return byNode.values().stream()
                .flatMap(Set::stream)
                .distinct()
                .map(Alarm::word)
                .sorted()
                .collect(Collectors.joining(" & ", "low on ", ""));
    }
}
