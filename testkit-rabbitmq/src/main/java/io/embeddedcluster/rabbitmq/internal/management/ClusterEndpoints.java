package io.embeddedcluster.rabbitmq.internal.management;

import static io.embeddedcluster.rabbitmq.internal.management.Caller.Right.ADMINISTRATOR;
import static io.embeddedcluster.rabbitmq.internal.management.Caller.Right.MANAGEMENT;
import static io.embeddedcluster.rabbitmq.internal.management.Caller.Right.MONITORING;
import static io.embeddedcluster.rabbitmq.internal.management.Caller.Right.NONE;

import com.google.gson.JsonObject;
import io.embeddedcluster.rabbitmq.internal.cluster.Alarm;
import io.embeddedcluster.rabbitmq.internal.cluster.Ids;
import io.embeddedcluster.rabbitmq.internal.cluster.RabbitConfig;
import io.embeddedcluster.rabbitmq.internal.definitions.Definitions;
import io.embeddedcluster.rabbitmq.internal.definitions.Export;
import io.embeddedcluster.rabbitmq.internal.definitions.Fields;
import io.embeddedcluster.rabbitmq.internal.definitions.Json;
import io.embeddedcluster.rabbitmq.internal.topology.Change;
import io.embeddedcluster.rabbitmq.internal.topology.Exchange;
import io.embeddedcluster.rabbitmq.internal.topology.ExchangeType;
import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import io.embeddedcluster.rabbitmq.internal.topology.VirtualHost;
import io.embeddedcluster.rabbitmq.internal.wire.FieldValue;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The overview, the nodes, the name of the cluster, and its definitions. */
final class ClusterEndpoints {

    private ClusterEndpoints() {}

    // Reference rabbitmq#the-management-api: Below `/api/`, the API has `overview`, `nodes`, `whoami`, `version`,
    // `aliveness-test`, `cluster-name`, `vhosts`, `users`, `permissions`, `topic-permissions`, `policies`,
    // `operator-policies`, `global-parameters`, `queues`, `exchanges`, `bindings`, `connections`, `channels`,
    // `consumers`, `definitions`, and the list of `parameters`.
    static void register(Routes routes) {
        routes.add("GET", MANAGEMENT, call -> call.withReports(reports -> overview(call, reports)), "overview");
        routes.add("GET", NONE, call -> call.show(call.node.config().release().version()), "version");
        routes.add(
                "GET",
                MANAGEMENT,
                call -> call.show(Json.object(
                        "name",
                        call.caller().name(),
                        "tags",
                        call.caller().user().tags(),
                        "is_internal_user",
                        true)),
                "whoami");
        routes.add("GET", MANAGEMENT, call -> call.show(Json.object("name", call.node.clusterName())), "cluster-name");
        routes.add("PUT", ADMINISTRATOR, ClusterEndpoints::rename, "cluster-name");
        routes.add("GET", MONITORING, call -> call.withReports(reports -> call.list(nodes(call, reports))), "nodes");
        routes.add(
                "GET",
                MONITORING,
                call -> call.withReports(reports -> call.showNamed(nodes(call, reports))),
                "nodes/:name");
        routes.add("GET", ADMINISTRATOR, call -> call.show(Export.cluster(call.node)), "definitions");
        routes.add(
                "GET",
                ADMINISTRATOR,
                call -> call.show(Export.single(call.host(), call.node.config())),
                "definitions/:vhost");
        routes.add("POST", ADMINISTRATOR, ClusterEndpoints::importDefinitions, "definitions", "definitions/:vhost");
    }

    private static void overview(Call call, Reports reports) {
        List<VirtualHost> hosts = call.caller().visibleHosts(call.topology());
        List<QueueDefinition> queues =
                hosts.stream().flatMap(host -> host.queues().stream()).toList();
        JsonObject totals = Json.object(
                "queues",
                queues.size(),
                "exchanges",
                hosts.stream().mapToInt(host -> host.exchanges().size()).sum(),
                "connections",
                ClientEndpoints.visible(call, reports.connections()).size(),
                "channels",
                ClientEndpoints.visible(call, reports.channels()).size());
        JsonObject overview = Json.object(
                "management_version",
                call.node.config().release().version(),
                "rabbitmq_version",
                call.node.config().release().version(),
                "product_version",
                call.node.config().release().version(),
                "product_name",
                "RabbitMQ",
                "cluster_name",
                call.node.clusterName(),
                "default_queue_type",
                call.node.config().defaultQueueType(),
                "rates_mode",
                "none",
                "exchange_types",
                Stream.concat(
                                Arrays.stream(ExchangeType.values()).map(ExchangeType::word),
                                Stream.of(Exchange.DELAYED_TYPE)
                                        .filter(type -> call.node.config().hasDelayedPlugin()))
                        .map(type -> Json.object("name", type, "enabled", true))
                        .toList(),
                "queue_totals",
                reports.addTotals(new JsonObject(), queues),
                "object_totals",
                totals);
        if (call.caller().monitors()) {
            Json.add(
                    totals,
                    "consumers",
                    queues.stream()
                            .mapToInt(queue -> reports.consumers(queue).size())
                            .sum());
            Json.add(overview, "node", Ids.erlangName(call.node.self()), "listeners", listeners(call, reports));
        }
        call.show(overview);
    }

    /** The HTTP port of another node may not be open yet. */
    private static List<JsonObject> listeners(Call call, Reports reports) {
        ApiRequest.Listeners own = call.request.listeners();
        return Stream.concat(
                        reports.runningNodes().stream()
                                .map(node -> listener(node, own.amqpProtocol(), reports.port(node))),
                        Stream.of(listener(call.node.self(), "http", own.httpPort())))
                .toList();
    }

    private static JsonObject listener(int node, String protocol, int port) {
        return Json.object("node", Ids.erlangName(node), "protocol", protocol, "ip_address", "127.0.0.1", "port", port);
    }

    private static void rename(Call call) {
        call.change(
                List.of(new Change.SetGlobalParameter(
                        RabbitConfig.CLUSTER_NAME, FieldValue.of(call.body().text("name")))),
                ApiResponse.stored(true));
    }

    private static List<JsonObject> nodes(Call call, Reports reports) {
        return call.node.peers().all().stream()
                .map(node -> {
                    boolean isRunning = reports.runningNodes().contains(node);
                    JsonObject entry = Json.object("name", Ids.erlangName(node), "type", "disc", "running", isRunning);
                    return isRunning
                            ? Json.add(
                                    entry,
                                    "mem_alarm",
                                    reports.alarms(node).contains(Alarm.MEMORY.word()),
                                    "disk_free_alarm",
                                    reports.alarms(node).contains(Alarm.DISK.word()),
                                    "partitions",
                                    List.of())
                            : entry;
                })
                .toList();
    }

    private static void importDefinitions(Call call) {
        new Definitions(
                        call.node.config(),
                        Fields.parse(call.request.body()),
                        call.variable("vhost").map(name -> call.host().name()))
                .importAt(
                        call.broker,
                        call.caller().name(),
                        refusal -> call.endWhenKnown(refusal.map(error ->
                                        ApiException.badRequest(error.reason()).response())
                                .orElse(ApiResponse.stored(true))));
    }
}
