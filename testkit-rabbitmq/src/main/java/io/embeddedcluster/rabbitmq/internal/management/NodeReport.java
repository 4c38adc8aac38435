package io.embeddedcluster.rabbitmq.internal.management;

import com.google.gson.JsonObject;
import io.embeddedcluster.rabbitmq.internal.channel.ChannelView;
import io.embeddedcluster.rabbitmq.internal.cluster.Alarm;
import io.embeddedcluster.rabbitmq.internal.cluster.Ids;
import io.embeddedcluster.rabbitmq.internal.cluster.NodeParts;
import io.embeddedcluster.rabbitmq.internal.connection.ConnectionView;
import io.embeddedcluster.rabbitmq.internal.definitions.Json;
import io.embeddedcluster.rabbitmq.internal.queue.QueueState;
import io.embeddedcluster.rabbitmq.internal.replica.HostedQueue;
import io.embeddedcluster.rabbitmq.internal.topology.QueueArguments;
import java.util.List;

/** Writes the facts that only one node knows, mostly in the fields of the API. {@link Reports} reads them. */
record NodeReport(NodeParts node) {

    /** A field for {@link Reports}, which the API does not show. */
    static final String ID = "id";

    /** {@return the name of a connection in the API} */
    static String name(ConnectionView connection) {
        return connection.peerAddress() + " -> " + connection.localAddress();
    }

    JsonObject of(List<ConnectionView> connections, List<HostedQueue> queues) {
        JsonObject members = new JsonObject();
        queues.forEach(
                queue -> members.add(Long.toString(queue.state().definition().id()), member(queue)));
        return Json.object(
                "port", node.host().network().port(),
                "alarms", node.alarms().own().stream().map(Alarm::word).toList(),
                "queues", members,
                "connections", connections.stream().map(this::connection).toList(),
                "channels",
                        connections.stream()
                                .flatMap(connection ->
                                        connection.channels().stream().map(channel -> channel(connection, channel)))
                                .toList(),
                "consumers",
                        connections.stream()
                                .flatMap(connection -> connection.channels().stream()
                                        .flatMap(channel -> channel.consumers().stream()
                                                .map(consumer -> consumer(connection, channel, consumer))))
                                .toList());
    }

    private static JsonObject member(HostedQueue queue) {
        QueueState state = queue.state();
        return Json.object(
                "term",
                queue.term(),
                "leads",
                queue.leads(),
                "ready",
                state.readyCount(),
                "held",
                state.heldCount(),
                "dead",
                state.transfers().size(),
                "consumers",
                state.consumerCount(),
                "active",
                state.singleActiveConsumerId().orElse(0));
    }

    private JsonObject connection(ConnectionView connection) {
        JsonObject json = Json.add(
                peer(connection),
                ID,
                connection.login().connectionId(),
                "host",
                host(connection.localAddress()),
                "port",
                port(connection.localAddress()),
                "node",
                Ids.erlangName(node.self()),
                "user",
                connection.login().user(),
                "vhost",
                connection.login().virtualHost(),
                "type",
                "network",
                "protocol",
                "AMQP 0-9-1",
                "state",
                connection.isBlocked() ? "blocked" : node.alarms().isRaised() ? "blocking" : "running",
                "auth_mechanism",
                connection.client().mechanism(),
                "client_properties",
                connection.client().properties(),
                "connected_at",
                connection.openedMillis(),
                "channels",
                connection.channels().size(),
                "channel_max",
                connection.limits().channelMax(),
                "frame_max",
                connection.limits().frameMaxBytes(),
                "timeout",
                connection.limits().heartbeatSeconds());
        connection
                .client()
                .properties()
                .text("connection_name")
                .ifPresent(name -> Json.add(json, "user_provided_name", name));
        return json;
    }

    private static JsonObject peer(ConnectionView connection) {
        return Json.object(
                "name",
                name(connection),
                "peer_host",
                host(connection.peerAddress()),
                "peer_port",
                port(connection.peerAddress()));
    }

    private static String host(String address) {
        return address.substring(0, address.lastIndexOf(':'));
    }

    private static int port(String address) {
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }

    private JsonObject channelName(ConnectionView connection, ChannelView channel) {
        return Json.object(
                "name",
                name(connection) + " (" + channel.number() + ")",
                "number",
                channel.number(),
                "node",
                Ids.erlangName(node.self()),
                "user",
                connection.login().user());
    }

    private JsonObject channel(ConnectionView connection, ChannelView channel) {
        return Json.add(
                channelName(connection, channel),
                "vhost",
                connection.login().virtualHost(),
                "connection_details",
                peer(connection),
                "state",
                "running",
                "confirm",
                channel.hasConfirms(),
                "transactional",
                channel.isTransactional(),
                "consumer_count",
                channel.consumers().size(),
                "messages_unacknowledged",
                channel.unacknowledgedCount(),
                "prefetch_count",
                channel.prefetchCount());
    }

    private JsonObject consumer(ConnectionView connection, ChannelView channel, ChannelView.ConsumerView consumer) {
        return Json.object(
                ID,
                consumer.subscription().id(),
                "consumer_tag",
                consumer.tag(),
                "queue",
                Json.object(
                        "name",
                        consumer.queue().name().name(),
                        "vhost",
                        consumer.queue().name().virtualHost()),
                "channel_details",
                Json.add(
                        channelName(connection, channel),
                        "connection_name",
                        name(connection),
                        "peer_host",
                        host(connection.peerAddress()),
                        "peer_port",
                        port(connection.peerAddress())),
                "ack_required",
                consumer.subscription().needsAck(),
                "exclusive",
                consumer.subscription().isExclusive(),
                "prefetch_count",
                consumer.subscription().prefetchCount(),
                "consumer_timeout",
                node.topology()
                        .effectiveArguments(consumer.queue())
                        .whole(QueueArguments.CONSUMER_TIMEOUT)
                        .orElse(node.config().consumerTimeoutMillis()),
                "arguments",
                consumer.arguments());
    }
}
