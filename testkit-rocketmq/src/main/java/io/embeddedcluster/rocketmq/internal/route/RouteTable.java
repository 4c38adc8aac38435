package io.embeddedcluster.rocketmq.internal.route;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.rocketmq.internal.broker.TopicConfig;
import io.embeddedcluster.rocketmq.internal.config.RocketMqConfig;
import io.embeddedcluster.rocketmq.internal.store.SystemTopics;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The brokers and topics that one name server knows. It has them in memory only, and never asks another name server.
 *
 * @spec https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/docs/en/architecture.md Architecture design: NameServer
 */
public final class RouteTable {

    private final Host host;
    private final Duration expiry;
    private final boolean createsGroups;

    /** For each group, its brokers by their ids. */
    private final SortedMap<String, SortedMap<Long, FromBroker>> groups = new TreeMap<>();

    /** For each topic, its queues in each group. */
    private final SortedMap<String, SortedMap<String, TopicConfig>> topics = new TreeMap<>();

    /** Makes an empty table. */
    public RouteTable(Host host, RocketMqConfig config) {
        this.host = host;
        this.createsGroups = config.booleanValue("autoCreateSubscriptionGroup");
        this.expiry = config.duration("brokerNotActiveTimeoutMillis");
    }

    /** {@return the handler for the link of a broker} The broker leaves the routes when this link ends or falls silent. */
    public StreamHandler accept(Stream stream) {
        return new FromBroker(stream);
    }

    /** {@return the masters of all groups that have one} */
    public Set<NodeName> masters() {
        return mastersAmong(groups.keySet());
    }

    /** {@return the masters in the route of a topic} */
    public Set<NodeName> mastersOf(String topic) {
        return mastersAmong(queuesOf(topic).keySet());
    }

    private Set<NodeName> mastersAmong(Set<String> some) {
        return some.stream()
                .map(group -> brokersOf(group).get(0L))
                .filter(Objects::nonNull)
                .map(master -> new NodeName(master.stream.peer()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    SortedSet<String> groups() {
        return new TreeSet<>(groups.keySet());
    }

    SortedSet<String> topics() {
        return new TreeSet<>(topics.keySet());
    }

    // Reference rocketmq#brokers-and-routes: the route of the retry topic of a new consumer group | exists only after a
    // consumer's first heartbeat, so the first retry can take 30 s more | exists at once for each broker that has all
    // your topics. For other brokers, it appears after this heartbeat
    /** A retry topic has its route before the first heartbeat of its consumer group. Otherwise the first retry would wait for the client's next poll. */
    SortedMap<String, TopicConfig> queuesOf(String topic) {
        SortedMap<String, TopicConfig> queues = new TreeMap<>(topics.getOrDefault(topic, Collections.emptySortedMap()));
        if (createsGroups && topic.startsWith(SystemTopics.RETRY_PREFIX)) {
            groups.keySet().stream()
                    .filter(this::hearsFromEachConsumer)
                    .forEach(group -> queues.putIfAbsent(group, TopicConfig.of(topic, 1)));
        }
        return queues;
    }

    /** A consumer sends heartbeats to all brokers in its routes, and these create its retry topic. So an early route must name no further broker. */
    private boolean hearsFromEachConsumer(String group) {
        List<Set<String>> homes = topics.entrySet().stream()
                .filter(topic -> !SystemTopics.isOfBroker(topic.getKey()) && !SystemTopics.isOfGroup(topic.getKey()))
                .map(topic -> topic.getValue().keySet())
                .toList();
        return homes.isEmpty() ? groups.size() == 1 : homes.stream().allMatch(home -> home.contains(group));
    }

    SortedMap<Long, String> addressesOf(String group) {
        SortedMap<Long, String> addresses = new TreeMap<>();
        brokersOf(group).forEach((id, broker) -> addresses.put(id, broker.address));
        return addresses;
    }

    void delete(String topic) {
        topics.remove(topic);
    }

    private SortedMap<Long, FromBroker> brokersOf(String group) {
        return groups.getOrDefault(group, Collections.emptySortedMap());
    }

    /** As in RocketMQ, a registration never takes a topic away. So a route can name a topic that a new master does not have. */
    private void register(FromBroker link, Registration broker) {
        SortedMap<Long, FromBroker> brokers = groups.computeIfAbsent(broker.group(), group -> new TreeMap<>());
        FromBroker before = brokers.get(broker.brokerId());
        brokers.values().removeIf(known -> known.address.equals(broker.address()));
        if (before != null && !before.address.equals(broker.address()) && before.epoch > broker.epoch()) {
            return;
        }
        link.address = broker.address();
        link.epoch = broker.epoch();
        brokers.put(broker.brokerId(), link);
        if (!link.equals(before)) {
            host.journal().record("route-added", "peer=" + link.stream.peer() + " brokerId=" + broker.brokerId());
        }
        if (brokers.firstKey() == broker.brokerId()) {
            broker.topics()
                    .forEach(topic -> topics.computeIfAbsent(topic.name(), name -> new TreeMap<>())
                            .put(broker.group(), topic));
        }
    }

    private void remove(FromBroker link, String reason) {
        for (SortedMap<Long, FromBroker> brokers : groups.values()) {
            if (brokers.values().remove(link)) {
                host.journal().record("route-removed", "peer=" + link.stream.peer() + " reason=" + reason);
            }
        }
        groups.values().removeIf(Map::isEmpty);
        topics.values().forEach(queues -> queues.keySet().retainAll(groups.keySet()));
        topics.values().removeIf(Map::isEmpty);
    }

    private final class FromBroker extends RegistrationLink {

        private final Stream stream;
        private String address = "";
        private long epoch;
        private Timers.Timer silence = () -> {};

        FromBroker(Stream stream) {
            this.stream = stream;
        }

        @Override
        Stream stream() {
            return stream;
        }

        @Override
        void onFrame(Frame frame) {
            register(this, Registration.of(frame));
            stream.send(Frame.success().answering(frame).encode());
            silence.cancel();
            silence = host.timers().scheduleLoosely(expiry, () -> end("silent"));
        }

        @Override
        public void onClosed(String reason) {
            silence.cancel();
            remove(this, reason);
        }
    }
}
