package io.embeddedcluster.rabbitmq.internal.management;

import static io.embeddedcluster.rabbitmq.internal.management.Caller.Right.MANAGEMENT;
import static io.embeddedcluster.rabbitmq.internal.management.Caller.Right.MEMBER;
import static io.embeddedcluster.rabbitmq.internal.management.Caller.Right.NONE;

import com.google.gson.JsonObject;
import io.embeddedcluster.rabbitmq.internal.cluster.Ids;
import io.embeddedcluster.rabbitmq.internal.definitions.Json;
import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import java.util.ArrayList;
import java.util.List;

/**
 * The health checks. A node answers only while it serves clients, so some checks cannot fail.
 *
 * @spec https://www.rabbitmq.com/docs/monitoring#health-checks Health checks
 */
final class HealthEndpoints {

    private static final String CHECKS = "health/checks/";
    private static final String LEADERS = CHECKS + "quorum-queues-without-elected-leaders/";

    private HealthEndpoints() {}

    // Reference rabbitmq#the-management-api: The health checks are `alarms`, `local-alarms`, `virtual-hosts`,
    // `is-in-service`, `ready-to-serve-clients`, `port-listener`, `metadata-store/initialized`,
    // `node-is-quorum-critical`, and `quorum-queues-without-elected-leaders`. The last check takes no pattern of queue
    // names.
    static void register(Routes routes) {
        routes.add("GET", MEMBER, HealthEndpoints::aliveness, "aliveness-test/:vhost");
        routes.add("GET", NONE, HealthEndpoints::pass, CHECKS + "is-in-service", CHECKS + "ready-to-serve-clients");
        routes.add(
                "GET",
                MANAGEMENT,
                HealthEndpoints::pass,
                CHECKS + "virtual-hosts",
                CHECKS + "metadata-store/initialized",
                CHECKS + "metadata-store/initialized/with-data");
        routes.add(
                "GET",
                MANAGEMENT,
                call -> call.withReports(reports -> alarms(
                        call,
                        "in the cluster",
                        reports.runningNodes().stream()
                                .flatMap(node -> reports.alarms(node).stream().map(resource -> alarm(node, resource)))
                                .toList())),
                CHECKS + "alarms");
        routes.add(
                "GET",
                MANAGEMENT,
                call -> alarms(
                        call,
                        "on the node",
                        call.node.alarms().own().stream()
                                .map(alarm -> alarm(call.node.self(), alarm.word()))
                                .toList()),
                CHECKS + "local-alarms");
        routes.add("GET", MANAGEMENT, HealthEndpoints::port, CHECKS + "port-listener/:port");
        routes.add(
                "GET",
                MANAGEMENT,
                call -> call.withReports(reports -> quorumCritical(call, reports)),
                CHECKS + "node-is-quorum-critical");
        routes.add(
                "GET",
                MANAGEMENT,
                call -> call.withReports(reports -> leaders(call, reports)),
                LEADERS + "all-vhosts",
                LEADERS + "vhost/:vhost");
    }

    private static void pass(Call call) {
        call.show(Json.object("status", "ok"));
    }

    private static void fail(Call call, String reason, Object... details) {
        call.end(ApiResponse.of(
                ApiResponse.UNAVAILABLE, Json.add(Json.object("status", "failed", "reason", reason), details)));
    }

    private static void passIfNone(Call call, String reason, String name, List<JsonObject> findings) {
        if (findings.isEmpty()) {
            pass(call);
        } else {
            fail(call, reason, name, findings);
        }
    }

    /** Since 4.0, RabbitMQ only opens a channel. */
    private static void aliveness(Call call) {
        MessageEndpoints.requireLogin(call);
        pass(call);
    }

    private static JsonObject alarm(int node, String resource) {
        return Json.object("node", Ids.erlangName(node), "resource", resource);
    }

    private static void alarms(Call call, String where, List<JsonObject> alarms) {
        passIfNone(call, "There are alarms in effect " + where, "alarms", alarms);
    }

    private static void port(Call call) {
        if (!call.segment("port").matches("\\d{1,9}")) {
            throw ApiException.badRequest("Invalid port");
        }
        int port = Integer.parseInt(call.segment("port"));
        List<Integer> ports = List.of(
                call.node.host().network().port(), call.request.listeners().httpPort());
        if (ports.contains(port)) {
            call.show(Json.object("status", "ok", "port", port));
        } else {
            fail(call, "No active listener", "missing", port, "ports", ports);
        }
    }

    /** The store of the topology needs a majority too. */
    private static void quorumCritical(Call call, Reports reports) {
        int nodeCount = call.node.peers().all().size();
        if (nodeCount == 1) {
            call.show(Json.object("status", "ok", "reason", "single node cluster"));
            return;
        }
        List<JsonObject> critical = new ArrayList<>(call.topology().queues().stream()
                .filter(queue -> queue.isQuorum()
                        && queue.members().contains(call.node.self())
                        && hasNoSpare(
                                reports.runningMembers(queue).size(),
                                queue.members().size()))
                .map(HealthEndpoints::queue)
                .toList());
        if (hasNoSpare(reports.runningNodes().size(), nodeCount)) {
            critical.add(Json.object(
                    "name",
                    "rabbitmq_metadata",
                    "readable_name",
                    "rabbitmq_metadata",
                    "virtual_host",
                    "(not applicable)",
                    "type",
                    "process"));
        }
        passIfNone(
                call,
                "There are quorum queues that would lose their quorum if the target node is shut down",
                "queues",
                critical);
    }

    private static boolean hasNoSpare(int runningCount, int memberCount) {
        return runningCount <= memberCount / 2 + 1;
    }

    private static void leaders(Call call, Reports reports) {
        List<QueueDefinition> queues = call.variable("vhost").isPresent()
                ? call.host().queues()
                : call.topology().queues();
        passIfNone(
                call,
                "Detected quorum queues without an elected leader",
                "queues",
                queues.stream()
                        .filter(queue ->
                                queue.isQuorum() && reports.leader(queue).isEmpty())
                        .map(HealthEndpoints::queue)
                        .toList());
    }

    private static JsonObject queue(QueueDefinition queue) {
        return Json.object(
                "name",
                queue.name().name(),
                "readable_name",
                queue.name().toString(),
                "virtual_host",
                queue.name().virtualHost(),
                "type",
                queue.kind().module());
    }
}
