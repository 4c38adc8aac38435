package io.embeddedcluster.rocketmq.internal.route;

import io.embeddedcluster.rocketmq.internal.broker.TopicConfig;
import io.embeddedcluster.rocketmq.internal.config.Layout;
import io.embeddedcluster.rocketmq.internal.connection.Handlers;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import io.embeddedcluster.rocketmq.internal.wire.RequestCode;
import io.embeddedcluster.rocketmq.internal.wire.RequestException;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Serves the requests of clients and tools to a name server. The records have the names of the protocol's JSON. */
public final class RouteRequests {

    private final RouteTable table;

    /** Makes the handlers for the table of a name server. */
    public RouteRequests(RouteTable table) {
        this.table = table;
    }

    /** Adds the handlers. */
    public void addTo(Handlers handlers) {
        handlers.answer(RequestCode.GET_ROUTEINFO_BY_TOPIC, request -> route(request.field("topic", "")));
        handlers.answer(RequestCode.GET_BROKER_CLUSTER_INFO, request -> cluster());
        handlers.answer(
                RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER,
                request -> Frame.success().withJson(Map.of("topicList", table.topics())));
        handlers.answer(RequestCode.DELETE_TOPIC_IN_NAMESRV, this::delete);
        // A tool deletes the order config of each topic that it deletes. Our name servers store no configs.
        handlers.answer(RequestCode.DELETE_KV_CONFIG, request -> Frame.success());
    }

    private Frame route(String topic) {
        SortedMap<String, TopicConfig> queues = table.queuesOf(topic);
        if (queues.isEmpty()) {
            throw new RequestException(
                    ResponseCode.TOPIC_NOT_EXIST,
                    "No topic route info in name server for the topic: " + topic
                            + "\nSee https://rocketmq.apache.org/docs/bestPractice/06FAQ for further details.");
        }
        return Frame.success()
                .withJson(new Route(
                        queues.keySet().stream().map(this::brokers).toList(),
                        Map.of(),
                        queues.entrySet().stream()
                                .map(entry -> Queues.of(entry.getKey(), entry.getValue()))
                                .toList()));
    }

    private Frame cluster() {
        SortedMap<String, Brokers> groups = new TreeMap<>();
        table.groups().forEach(group -> groups.put(group, brokers(group)));
        return Frame.success()
                .withJson(
                        new Cluster(groups, groups.isEmpty() ? Map.of() : Map.of(Layout.CLUSTER_NAME, table.groups())));
    }

    private Brokers brokers(String group) {
        return new Brokers(table.addressesOf(group), group, Layout.CLUSTER_NAME, false);
    }

    private Frame delete(Frame request) {
        if (Set.of("", Layout.CLUSTER_NAME).contains(request.field("clusterName", ""))) {
            table.delete(request.field("topic"));
        }
        return Frame.success();
    }

    record Route(List<Brokers> brokerDatas, Map<String, String> filterServerTable, List<Queues> queueDatas) {}

    record Cluster(Map<String, Brokers> brokerAddrTable, Map<String, Set<String>> clusterAddrTable) {}

    record Brokers(Map<Long, String> brokerAddrs, String brokerName, String cluster, boolean enableActingMaster) {}

    record Queues(String brokerName, int perm, int readQueueNums, int topicSysFlag, int writeQueueNums) {

        static Queues of(String group, TopicConfig topic) {
            return new Queues(group, topic.perm(), topic.readQueueCount(), 0, topic.writeQueueCount());
        }
    }
}
