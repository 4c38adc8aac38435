package io.embeddedcluster.rocketmq.internal.group;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.rocketmq.internal.broker.Broker;
import io.embeddedcluster.rocketmq.internal.connection.Client;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import io.embeddedcluster.rocketmq.internal.wire.Json;
import io.embeddedcluster.rocketmq.internal.wire.RequestCode;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The consumers and producers that are connected to a broker, by their groups. The broker only says who is there, and the consumers divide the queues themselves.
 *
 * @spec https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/docs/en/Design_LoadBlancing.md Load Balancing
 */
public final class Members {

    private final Host host;
    private final Duration expiry;
    private final SortedMap<String, ConsumerGroup> consumers = new TreeMap<>();
    private final SortedMap<String, Set<Client>> producers = new TreeMap<>();
    private final Map<Client, Timers.Timer> expiries = new LinkedHashMap<>();
    private int turn;

    Members(Broker broker) {
        this.host = broker.host();
        this.expiry = broker.config().duration("channelExpiredTimeout");
    }

    /** {@return the consumer groups that have members} */
    public List<String> groups() {
        return List.copyOf(consumers.keySet());
    }

    /** {@return the client id of each connection of the group's consumers} */
    public List<String> of(String group) {
        return find(group).clients.stream().map(Client::id).toList();
    }

    /** The consumers sort the ids, and the first ids get queues. */
    List<String> withGuests(String group) {
        return Stream.concat(
                        IntStream.rangeClosed(1, find(group).guestCount).mapToObj(number -> "0.0.0.0@guest-" + number),
                        of(group).stream())
                .toList();
    }

    /** Gives a group so many further consumers, which read nothing. With 0, they leave. */
    public void host(String name, int guestCount) {
        ConsumerGroup group = find(name);
        group.guestCount = guestCount;
        host.journal().record(guestCount == 0 ? "consumer-left" : "consumer-joined", "group=" + name + " peer=guests");
        group.askToRebalance();
    }

    /** {@return whether a producer of the group is connected} */
    public boolean hasProducer(String group) {
        return producers.containsKey(group);
    }

    /** {@return what the group wants from each topic, by the name of the topic} */
    public Map<String, Subscription> subscriptions(String group) {
        return Collections.unmodifiableMap(find(group).subscriptions);
    }

    /** {@return what each member of the group has asked for in its last heartbeat} */
    public Map<Client, List<Subscription>> subscriptionsOfMembers(String group) {
        return Collections.unmodifiableMap(find(group).ofMembers);
    }

    /** {@return whether each member of the group reads all messages} */
    public boolean isBroadcasting(String group) {
        return find(group).isBroadcasting;
    }

    /** {@return one of the producers of the group, each in its turn; null if none is connected} */
    public @Nullable Client nextProducer(String group) {
        List<Client> open = producers.getOrDefault(group, Set.of()).stream()
                .filter(Client::isOpen)
                .toList();
        return open.isEmpty() ? null : open.get(Math.floorMod(turn++, open.size()));
    }

    /** {@return the producers of a group} */
    public List<Client> producersOf(String group) {
        return List.copyOf(producers.getOrDefault(group, Set.of()));
    }

    /** {@return a connection of the producer with this client id} */
    public Optional<Client> producer(String clientId) {
        return producers.values().stream()
                .flatMap(Set::stream)
                .filter(client -> client.isOpen() && client.id().equals(clientId))
                .reduce((older, younger) -> younger);
    }

    /** {@return how the group consumes, with the names and values of its last heartbeat} */
    public Map<String, String> modesOf(String group) {
        return Collections.unmodifiableMap(find(group).modes);
    }

    private ConsumerGroup find(String group) {
        ConsumerGroup found = consumers.get(group);
        return found == null ? new ConsumerGroup(group) : found;
    }

    List<Client> clients() {
        return List.copyOf(expiries.keySet());
    }

    // Reference rocketmq#rocketmqs-java-client: After a fault, a consumer of `rocketmq-client` 5 in rare cases opens
    // two connections, and the broker mistakes it for two consumers. The consumer then reads only half of its queues
    // for two minutes. To shorten this time, give the client a short heartbeat interval, and set
    // `channelExpiredTimeout=5000` in `config`.
    void heardFrom(Client client) {
        Timers.Timer earlier =
                expiries.put(client, host.timers().scheduleLoosely(expiry, () -> client.close("no heartbeat")));
        if (earlier == null) {
            client.whenEnded(() -> forget(client));
        } else {
            earlier.cancel();
        }
    }

    private void forget(Client client) {
        Objects.requireNonNull(expiries.remove(client)).cancel();
        groups().forEach(group -> removeConsumer(group, client));
        List.copyOf(producers.keySet()).forEach(group -> removeProducer(group, client));
    }

    void addProducer(String group, Client client) {
        producers.computeIfAbsent(group, name -> new LinkedHashSet<>()).add(client);
    }

    void removeProducer(String group, Client client) {
        producers.computeIfPresent(
                group, (name, clients) -> clients.remove(client) && clients.isEmpty() ? null : clients);
    }

    void addConsumer(String name, Client client, Json consumer) {
        List<Subscription> wanted = consumer.objects("subscriptionDataSet").stream()
                .map(Subscription::of)
                .toList();
        Map<String, String> modes = new TreeMap<>();
        List.of("consumeFromWhere", "consumeType", "messageModel")
                .forEach(mode -> modes.put(mode, consumer.string(mode, "")));
        boolean isBroadcasting = consumer.string("messageModel", "").equals("BROADCASTING");
        ConsumerGroup group = consumers.computeIfAbsent(name, ConsumerGroup::new);
        group.isBroadcasting = isBroadcasting;
        group.modes.putAll(modes);
        group.ofMembers.put(client, wanted);
        boolean isNew = group.clients.add(client);
        if (isNew) {
            record("consumer-joined", name, client);
        }
        if (group.subscribe(wanted) || isNew) {
            group.askToRebalance();
        }
    }

    void removeConsumer(String name, Client client) {
        ConsumerGroup group = find(name);
        if (group.clients.remove(client)) {
            group.ofMembers.remove(client);
            record("consumer-left", name, client);
            group.askToRebalance();
            consumers.values().removeIf(any -> any.clients.isEmpty());
        }
    }

    private void record(String kind, String group, Client client) {
        host.journal().record(kind, "group=" + group + " peer=" + client.peer());
    }

    private static final class ConsumerGroup {

        private final String name;
        private final Set<Client> clients = new LinkedHashSet<>();
        private final SortedMap<String, Subscription> subscriptions = new TreeMap<>();
        private final Map<Client, List<Subscription>> ofMembers = new LinkedHashMap<>();
        private final Map<String, String> modes = new TreeMap<>();
        private boolean isBroadcasting;
        private int guestCount;

        ConsumerGroup(String name) {
            this.name = name;
        }

        /** A group has one subscription, so members that disagree overwrite one another, as in RocketMQ. Returns whether the topics have changed. */
        boolean subscribe(List<Subscription> wanted) {
            Set<String> before = Set.copyOf(subscriptions.keySet());
            wanted.forEach(next ->
                    subscriptions.merge(next.topic(), next, (old, any) -> next.version() > old.version() ? next : old));
            subscriptions
                    .keySet()
                    .retainAll(wanted.stream().map(Subscription::topic).toList());
            return !before.equals(subscriptions.keySet());
        }

        void askToRebalance() {
            if (!isBroadcasting) {
                clients.forEach(client -> client.send(
                        Frame.oneWay(RequestCode.NOTIFY_CONSUMER_IDS_CHANGED).with("consumerGroup", name)));
            }
        }
    }
}
