package io.embeddedcluster.rocketmq.internal.engine;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.observer.ClusterEvent;
import io.embeddedcluster.internal.observer.ClusterObserver;
import io.embeddedcluster.rocketmq.internal.check.Lane;
import io.embeddedcluster.rocketmq.internal.config.Layout;
import io.embeddedcluster.rocketmq.internal.connection.EdgeRequests;
import io.embeddedcluster.rocketmq.internal.event.ClientEvent;
import io.embeddedcluster.rocketmq.internal.store.QueueName;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import io.embeddedcluster.rocketmq.internal.wire.Json;
import io.embeddedcluster.rocketmq.internal.wire.RequestCode;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** The last pulls and routes of the clients. They show whether their timers have let them catch up with a fault. Threading: any thread. */
public final class ClientTraces implements ClusterObserver {

    /** The last pull of a queue. The member is empty if the broker waits for the client's next heartbeat. */
    public record Puller(String peer, String member) {}

    /** The addresses of the masters in the last route that a client has got. */
    public record Route(String topic, Set<String> masters) {}

    private final Layout layout;
    private final Map<Lane, Puller> pullers = new ConcurrentHashMap<>();
    private final Map<String, Map.Entry<String, Frame>> routes = new ConcurrentHashMap<>();
    private final Map<String, Long> rebalanceCounts = new ConcurrentHashMap<>();
    private final Map<String, Long> receiptCounts = new ConcurrentHashMap<>();

    ClientTraces(Layout layout) {
        this.layout = layout;
    }

    @Override
    public void observe(NodeName node, ClusterEvent event) {
        if (event instanceof ClientEvent.Asked asked) {
            noteRequest(node, asked.request(), asked.fields());
        } else if (event instanceof ClientEvent.Answered answered) {
            noteAnswer(answered.request(), answered.response());
        }
    }

    private void noteRequest(NodeName node, EdgeRequest request, Map<String, String> fields) {
        String queueId = fields.getOrDefault("queueId", "");
        if (request.api().equals("PULL") && queueId.matches("\\d{1,9}")) {
            QueueName queue = new QueueName(fields.getOrDefault("topic", ""), Integer.parseInt(queueId));
            pullers.put(
                    new Lane(request.clientId(), layout.groupOf(node), queue),
                    new Puller(request.peer(), request.member()));
        } else if (request.api().equals(RequestCode.UNREGISTER_CLIENT.kind())) {
            pullers.entrySet()
                    .removeIf(pull -> pull.getKey().consumerGroup().equals(request.clientId())
                            && pull.getValue().member().equals(fields.get("clientID")));
        } else if (request.api().equals("UNLOCK")) {
            pullers.values().removeIf(new Puller(request.peer(), request.member())::equals);
        }
    }

    private void noteAnswer(EdgeRequest request, Frame response) {
        if (request.api().equals("SEND")) {
            receiptCounts.merge(request.peer(), 1L, Long::sum);
        } else if (response.code() == ResponseCode.SUBSCRIPTION_NOT_LATEST.number()) {
            pullers.replaceAll((lane, puller) -> puller.peer().equals(request.peer())
                            && request.named(EdgeRequests.TOPIC)
                                    .contains(lane.queue().topic())
                    ? new Puller(puller.peer(), "")
                    : puller);
        } else if (request.api().equals(RequestCode.GET_CONSUMER_LIST_BY_GROUP.kind())) {
            rebalanceCounts.merge(request.member(), 1L, Long::sum);
        } else if (request.api().equals("ROUTE") && response.code() == ResponseCode.SUCCESS.number()) {
            request.named(EdgeRequests.TOPIC).forEach(topic -> routes.put(request.peer(), Map.entry(topic, response)));
        }
    }

    /** {@return the last pull of each queue, unless its consumer has said goodbye or has unlocked queues} */
    public Map<Lane, Puller> pullers() {
        return Map.copyOf(pullers);
    }

    /** Forgets the pulls of a consumer group whose members have given their queues away. */
    public void forgetPulls(String consumerGroup) {
        pullers.keySet().removeIf(lane -> lane.consumerGroup().equals(consumerGroup));
    }

    /** {@return the last route that a client of a name server has got} A client polls all its routes together. */
    public Optional<Route> routeOf(String peer) {
        return Optional.ofNullable(routes.get(peer))
                .map(route -> new Route(
                        route.getKey(),
                        Json.read(route.getValue().body()).objects("brokerDatas").stream()
                                .map(group -> group.object("brokerAddrs").string("0", ""))
                                .collect(Collectors.toSet())));
    }

    /** {@return whether any consumer has asked for its share of the queues} */
    public boolean hasRebalanced() {
        return !rebalanceCounts.isEmpty();
    }

    /** {@return how often a consumer has learned the members of its group} */
    public long rebalanceCount(String member) {
        return rebalanceCounts.getOrDefault(member, 0L);
    }

    /** {@return how many sends of a connection have got an answer} */
    public long receiptCount(String peer) {
        return receiptCounts.getOrDefault(peer, 0L);
    }
}
