package io.embeddedcluster.rabbitmq.internal.management;

import static io.embeddedcluster.rabbitmq.internal.management.Caller.Right.MEMBER;

import com.google.gson.JsonObject;
import io.embeddedcluster.rabbitmq.internal.cluster.Ids;
import io.embeddedcluster.rabbitmq.internal.definitions.Declarations;
import io.embeddedcluster.rabbitmq.internal.definitions.Export;
import io.embeddedcluster.rabbitmq.internal.definitions.Fields;
import io.embeddedcluster.rabbitmq.internal.definitions.Json;
import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import io.embeddedcluster.rabbitmq.internal.topology.VirtualHost;
import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import java.util.List;
import java.util.Optional;

/** Shows, declares, purges and deletes queues. */
final class QueueEndpoints {

    private QueueEndpoints() {}

    static void register(Routes routes) {
        routes.add(
                "GET",
                MEMBER,
                call -> call.withReports(reports -> call.list(call.hosts().stream()
                        .flatMap(host -> host.queues().stream().map(queue -> entry(reports, host, queue)))
                        .toList())),
                "queues",
                "queues/detailed",
                "queues/:vhost");
        routes.add(
                "GET",
                MEMBER,
                call -> call.withReports(reports -> call.show(Json.add(
                        entry(reports, call.host(), queue(call)), "consumer_details", reports.consumers(queue(call))))),
                "queues/:vhost/:name");
        routes.add("PUT", MEMBER, QueueEndpoints::declare, "queues/:vhost/:name");
        routes.add(
                "DELETE",
                MEMBER,
                call -> call.declare(
                        new ClientMethod.DeleteQueue(
                                queue(call).name().name(), call.asksFor("if-unused"), call.asksFor("if-empty"), false),
                        ApiResponse.DELETED),
                "queues/:vhost/:name");
        routes.add(
                "DELETE",
                MEMBER,
                call -> call.declare(
                        new ClientMethod.PurgeQueue(queue(call).name().name(), false), ApiResponse.DELETED),
                "queues/:vhost/:name/contents");
    }

    private static QueueDefinition queue(Call call) {
        return call.host().queue(call.segment("name")).orElseThrow(ApiException::noObject);
    }

    // Reference rabbitmq#differences-of-the-management-api: If a queue has no leader, our API omits its counts of
    // messages and consumers. For a quorum queue, it also omits `leader` and `node`. RabbitMQ shows the last known
    // values.
    /** A queue without a leader has no numbers. */
    private static JsonObject entry(Reports reports, VirtualHost host, QueueDefinition queue) {
        JsonObject entry = Json.add(
                Export.queue(queue),
                "type",
                queue.kind().word(),
                "exclusive",
                queue.ownerId() != 0,
                "state",
                state(reports, queue),
                "effective_policy_definition",
                host.effectivePolicy(queue));
        host.policyOf(queue, false).ifPresent(policy -> Json.add(entry, "policy", policy.name()));
        host.policyOf(queue, true).ifPresent(policy -> Json.add(entry, "operator_policy", policy.name()));
        reports.owner(queue).ifPresent(owner -> entry.add("owner_pid_details", owner));
        Optional<Reports.Leader> leader = reports.leader(queue);
        leader.ifPresent(
                known -> Json.add(reports.addTotals(entry, List.of(queue)), "consumers", known.consumerCount()));
        if (!queue.isQuorum()) {
            // Reference rabbitmq#differences-of-the-management-api: Even if you set `rabbitVersion` to 3.13 or 4.3, our
            // API has the fields of RabbitMQ 4.2, plus `slave_nodes`.
            if (!queue.mirrors().isEmpty()) {
                Json.add(entry, "slave_nodes", names(queue.mirrors()));
            }
            return Json.add(entry, "node", Ids.erlangName(queue.home()));
        }
        leader.ifPresent(known -> Json.add(entry, "messages_dlx", known.deadLetterCount()));
        leader.map(known -> Ids.erlangName(known.node()))
                .ifPresent(name -> Json.add(entry, "node", name, "leader", name));
        return Json.add(entry, "members", names(queue.members()), "online", names(reports.runningMembers(queue)));
    }

    private static String state(Reports reports, QueueDefinition queue) {
        int runningCount = reports.runningMembers(queue).size();
        return reports.leader(queue).isPresent()
                ? "running"
                : runningCount > 0 && 2 * runningCount <= queue.members().size() ? "minority" : "down";
    }

    private static List<String> names(List<Integer> nodes) {
        return nodes.stream().sorted().map(Ids::erlangName).toList();
    }

    // Reference rabbitmq#differences-of-the-management-api: `PUT` declares a queue at the node that gets the request,
    // and fails if the field `node` of the request names another node.
    private static void declare(Call call) {
        boolean exists = call.host().queue(call.segment("name")).isPresent();
        String self = Ids.erlangName(call.node.self());
        Fields body = call.body();
        if (!body.text("node", self).equals(self)) {
            throw body.wrong("node", self + "; the testkit declares a queue at the node that gets the request");
        }
        call.declare(Declarations.queue(body, false), ApiResponse.stored(exists));
    }
}
