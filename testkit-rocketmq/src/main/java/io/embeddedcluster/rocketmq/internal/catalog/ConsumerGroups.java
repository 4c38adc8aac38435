package io.embeddedcluster.rocketmq.internal.catalog;

import io.embeddedcluster.internal.catalog.Begun;
import io.embeddedcluster.internal.catalog.MessageCounts;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.rocketmq.internal.broker.Broker;
import io.embeddedcluster.rocketmq.internal.broker.TopicConfig;
import io.embeddedcluster.rocketmq.internal.check.Lane;
import io.embeddedcluster.rocketmq.internal.engine.ClientTraces;
import io.embeddedcluster.rocketmq.internal.engine.RocketMqEngine;
import io.embeddedcluster.rocketmq.internal.group.Members;
import io.embeddedcluster.rocketmq.internal.node.BrokerNode;
import io.embeddedcluster.rocketmq.internal.store.QueueName;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The consumer groups of all masters, as explorations and schedules see and disturb them. */
record ConsumerGroups(RocketMqEngine engine) {

    /** The knowledge of one master at one time. */
    private record View(
            String brokerGroup,
            Set<String> peers,
            List<Lane> subscribed,
            List<Lane> unfinished,

            boolean lacksProducer) {

        static View of(BrokerNode node) {
            Members members = node.groups().members();
            List<Lane> lanes = members.groups().stream()
                    .flatMap(group -> members.subscriptions(group).keySet().stream()
                            .flatMap(topic -> lanes(node.broker(), group, topic)))
                    .toList();
            List<Lane> unfinished = lanes.stream()
                    .filter(lane -> Math.max(0, node.groups().offsets().find(lane.consumerGroup(), lane.queue()))
                            < node.broker().store().maxOffset(lane.queue()))
                    .toList();
            return new View(
                    node.broker().group(),
                    node.peers(),
                    lanes,
                    unfinished,
                    !node.messaging().undecidedGroups().stream().allMatch(members::hasProducer));
        }

        private static Stream<Lane> lanes(Broker broker, String group, String topic) {
            TopicConfig config = broker.topics().find(topic);
            return IntStream.range(0, config == null ? 0 : config.readQueueCount())
                    .mapToObj(id -> new Lane(group, broker.group(), new QueueName(topic, id)));
        }
    }

    /** {@return the client ids of each group whose members share its queues} */
    SortedMap<String, SortedSet<String>> members() {
        SortedMap<String, SortedSet<String>> all = new TreeMap<>();
        engine.askMasters(node -> sharing(node.groups().members()))
                .orElse(List.of())
                .forEach(groups -> groups.forEach((group, ids) ->
                        all.computeIfAbsent(group, first -> new TreeSet<>()).addAll(ids)));
        return all;
    }

    private static Map<String, List<String>> sharing(Members members) {
        return members.groups().stream()
                .filter(group -> !members.isBroadcasting(group))
                .collect(Collectors.toMap(group -> group, members::of));
    }

    /** {@return as {@link io.embeddedcluster.internal.catalog.SystemAdapter#messageCounts}} */
    Map<Place, MessageCounts> messageCounts() {
        return engine.askMasters(Backlog::ofTopics).orElse(List.of()).stream()
                .flatMap(List::stream)
                .collect(Collectors.groupingBy(
                        backlog -> Place.topic(backlog.topic()),
                        TreeMap::new,
                        Collectors.collectingAndThen(Collectors.toList(), Backlog::sum)));
    }

    /** {@return whether a queue waits for a consumer to come back or to rebalance, or a transaction waits for a producer's heartbeat} */
    boolean lag() {
        return engine.askMasters(View::of).map(this::lag).orElse(true);
    }

    private boolean lag(List<View> views) {
        Map<Lane, ClientTraces.Puller> pullers = engine.clients().pullers();
        return views.stream()
                        .anyMatch(view -> view.lacksProducer()
                                || !pullers.keySet().containsAll(view.unfinished())
                                || hasLostPuller(view, pullers))
                || members().entrySet().stream()
                        .anyMatch(group -> isRebalancing(group.getKey(), group.getValue(), views, pullers));
    }

    private static boolean hasLostPuller(View view, Map<Lane, ClientTraces.Puller> pullers) {
        return pullers.entrySet().stream()
                .filter(pull -> pull.getKey().brokerGroup().equals(view.brokerGroup()))
                .map(Map.Entry::getValue)
                .anyMatch(puller ->
                        !view.peers().contains(puller.peer()) || puller.member().isEmpty());
    }

    /** Each member gets a queue of the largest topic, if the topic has enough queues. */
    private static boolean isRebalancing(
            String group, Set<String> members, List<View> views, Map<Lane, ClientTraces.Puller> pullers) {
        long busyCount = pullers.entrySet().stream()
                .filter(pull -> pull.getKey().consumerGroup().equals(group))
                .map(pull -> pull.getValue().member())
                .distinct()
                .count();
        return busyCount < Math.min(members.size(), mostQueues(group, views));
    }

    private static int mostQueues(String group, List<View> views) {
        return views.stream()
                .flatMap(view -> view.subscribed().stream())
                .filter(lane -> lane.consumerGroup().equals(group))
                .collect(Collectors.groupingBy(lane -> lane.queue().topic(), Collectors.counting()))
                .values()
                .stream()
                .mapToInt(Long::intValue)
                .max()
                .orElse(0);
    }

    /** Ends the connections and the locks of a consumer, as the brokers do after a long silence. */
    void expel(String clientId) {
        engine.askBrokers(node -> {
            node.groups().expire(clientId);
            return true;
        });
    }

    /** Adds so many consumers to a group that they get all queues. The fault may end when the members have noticed them. */
    Begun addGuests(String group) {
        ClientTraces clients = engine.clients();
        Map<String, Long> before = members().getOrDefault(group, new TreeSet<>()).stream()
                .collect(Collectors.toMap(id -> id, clients::rebalanceCount));
        host(group, mostQueues(group, engine.askMasters(View::of).orElse(List.of())));
        return new Begun(
                "group " + group,
                () -> before.entrySet().stream()
                        .allMatch(member -> clients.rebalanceCount(member.getKey()) > member.getValue()),
                () -> {
                    clients.forgetPulls(group);
                    host(group, 0);
                });
    }

    private void host(String group, int guestCount) {
        engine.askBrokers(node -> {
            node.groups().members().host(group, guestCount);
            return true;
        });
    }
}
