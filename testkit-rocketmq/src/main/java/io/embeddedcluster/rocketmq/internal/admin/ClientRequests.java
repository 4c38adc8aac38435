package io.embeddedcluster.rocketmq.internal.admin;

import io.embeddedcluster.rocketmq.internal.connection.Client;
import io.embeddedcluster.rocketmq.internal.connection.Exchange;
import io.embeddedcluster.rocketmq.internal.connection.Handlers;
import io.embeddedcluster.rocketmq.internal.group.Groups;
import io.embeddedcluster.rocketmq.internal.group.Members;
import io.embeddedcluster.rocketmq.internal.group.Subscription;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import io.embeddedcluster.rocketmq.internal.wire.RequestCode;
import io.embeddedcluster.rocketmq.internal.wire.RequestException;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Shows the clients of a broker. The records have the names of the protocol's JSON. */
public record ClientRequests(Groups groups) {
    // Reference rocketmq#mqadmin: clients | `consumerConnection`, `producerConnection`
    /** Adds the handlers. */
    public void addTo(Handlers handlers) {
        handlers.answer(RequestCode.QUERY_TOPIC_CONSUME_BY_WHO, request -> readers(request.field("topic")));
        handlers.answer(RequestCode.GET_CONSUMER_CONNECTION_LIST, request -> consumers(request.field("consumerGroup")));
        handlers.answer(RequestCode.GET_PRODUCER_CONNECTION_LIST, request -> producers(request.field("producerGroup")));
        handlers.on(RequestCode.GET_CONSUMER_RUNNING_INFO, this::askConsumer);
    }

    private Frame readers(String topic) {
        Set<String> readers = new TreeSet<>(groups.offsets().groupsOf(topic));
        groups.members().groups().stream()
                .filter(group -> groups.members().subscriptions(group).containsKey(topic))
                .forEach(readers::add);
        return Frame.success().withJson(Map.of("groupList", readers));
    }

    private Frame consumers(String group) {
        Members members = groups.members();
        if (members.of(group).isEmpty()) {
            throw new RequestException(
                    ResponseCode.CONSUMER_NOT_ONLINE, "the consumer group[" + group + "] not online");
        }
        Map<String, Filter> filters = new TreeMap<>();
        members.subscriptions(group).forEach((topic, subscription) -> filters.put(topic, Filter.of(subscription)));
        Map<String, Object> body = new TreeMap<>(members.modesOf(group));
        body.put(
                "connectionSet",
                connections(members.subscriptionsOfMembers(group).keySet()));
        body.put("subscriptionTable", filters);
        return Frame.success().withJson(body);
    }

    private Frame producers(String group) {
        if (!groups.members().hasProducer(group)) {
            throw new RequestException(ResponseCode.SYSTEM_ERROR, "the producer group[" + group + "] not exist");
        }
        return Frame.success()
                .withJson(Map.of("connectionSet", connections(groups.members().producersOf(group))));
    }

    private static List<Connection> connections(Collection<Client> clients) {
        return clients.stream()
                .map(client -> new Connection(
                        client.address(),
                        client.id(),
                        client.software().language(),
                        client.software().version()))
                .toList();
    }

    private void askConsumer(Exchange exchange) {
        Frame request = exchange.request();
        String group = request.field("consumerGroup");
        String id = request.field("clientId");
        String name = "<" + group + "> <" + id + ">";
        Client consumer = groups.members().subscriptionsOfMembers(group).keySet().stream()
                .filter(client -> client.id().equals(id))
                .findFirst()
                .orElseThrow(
                        () -> new RequestException(ResponseCode.SYSTEM_ERROR, "The Consumer " + name + " not online"));
        Frame timeout = Frame.response(ResponseCode.CONSUME_MSG_TIMEOUT).withRemark("consumer " + name + " Timeout");
        consumer.call(
                RequestCode.GET_CONSUMER_RUNNING_INFO,
                request.fields(),
                request.body(),
                response -> exchange.answer(response.orElse(timeout)));
    }

    record Connection(String clientAddr, String clientId, String language, int version) {}

    record Filter(
            boolean classFilterMode,
            List<Integer> codeSet,
            String expressionType,
            String subString,
            long subVersion,
            Set<String> tagsSet,
            String topic) {
        static Filter of(Subscription wanted) {
            return new Filter(
                    false,
                    wanted.tags().stream().map(String::hashCode).toList(),
                    wanted.type(),
                    wanted.expression(),
                    wanted.version(),
                    wanted.tags(),
                    wanted.topic());
        }
    }
}
