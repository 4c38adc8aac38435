package io.embeddedcluster.rabbitmq.internal.management;

import static io.embeddedcluster.rabbitmq.internal.management.Caller.Right.ADMINISTRATOR;
import static io.embeddedcluster.rabbitmq.internal.management.Caller.Right.MANAGEMENT;

import com.google.gson.JsonObject;
import io.embeddedcluster.rabbitmq.internal.cluster.Ids;
import io.embeddedcluster.rabbitmq.internal.definitions.Accounts;
import io.embeddedcluster.rabbitmq.internal.definitions.Export;
import io.embeddedcluster.rabbitmq.internal.definitions.Fields;
import io.embeddedcluster.rabbitmq.internal.definitions.Json;
import io.embeddedcluster.rabbitmq.internal.topology.Change;
import io.embeddedcluster.rabbitmq.internal.topology.Permission;
import io.embeddedcluster.rabbitmq.internal.topology.User;
import io.embeddedcluster.rabbitmq.internal.topology.VirtualHost;
import java.util.List;
import java.util.Optional;

/** Virtual hosts, users, and their permissions. */
final class AccountEndpoints {

    private AccountEndpoints() {}

    static void register(Routes routes) {
        routes.add(
                "GET",
                MANAGEMENT,
                call -> call.withReports(reports -> call.list(call.caller().visibleHosts(call.topology()).stream()
                        .map(host -> virtualHost(call, reports, host))
                        .toList())),
                "vhosts");
        routes.add(
                "GET",
                ADMINISTRATOR,
                call -> call.withReports(reports -> call.show(virtualHost(call, reports, call.host()))),
                "vhosts/:vhost");
        routes.add("PUT", ADMINISTRATOR, AccountEndpoints::putVirtualHost, "vhosts/:vhost");
        routes.add("DELETE", ADMINISTRATOR, AccountEndpoints::deleteVirtualHost, "vhosts/:vhost");
        routes.add(
                "GET",
                ADMINISTRATOR,
                call -> call.list(
                        call.topology().users().stream().map(Export::user).toList()),
                "users");
        routes.add("GET", ADMINISTRATOR, AccountEndpoints::withoutPermissions, "users/without-permissions");
        routes.add("POST", ADMINISTRATOR, AccountEndpoints::deleteUsers, "users/bulk-delete");
        routes.add("GET", ADMINISTRATOR, call -> call.show(Export.user(user(call))), "users/:user");
        routes.add("PUT", ADMINISTRATOR, AccountEndpoints::putUser, "users/:user");
        routes.add(
                "DELETE",
                ADMINISTRATOR,
                call -> call.change(List.of(new Change.RemoveUser(user(call).name())), ApiResponse.DELETED),
                "users/:user");
        registerPermissions(routes, "permissions", false);
        registerPermissions(routes, "topic-permissions", true);
        routes.add(
                "GET",
                ADMINISTRATOR,
                call -> call.show(Export.permission(existing(call, false).get(0))),
                "permissions/:vhost/:user");
        routes.add(
                "GET",
                ADMINISTRATOR,
                call -> call.show(
                        existing(call, true).stream().map(Export::permission).toList()),
                "topic-permissions/:vhost/:user",
                "topic-permissions/:vhost/:user/:only");
        routes.add(
                "DELETE", ADMINISTRATOR, call -> deletePermissions(call, true), "topic-permissions/:vhost/:user/:only");
    }

    private static void registerPermissions(Routes routes, String kind, boolean areForTopics) {
        routes.add(
                "GET",
                ADMINISTRATOR,
                call -> call.list(permissions(call, areForTopics).stream()
                        .map(Export::permission)
                        .toList()),
                kind,
                "vhosts/:vhost/" + kind,
                "users/:user/" + kind);
        routes.add("PUT", ADMINISTRATOR, call -> putPermission(call, areForTopics), kind + "/:vhost/:user");
        routes.add("DELETE", ADMINISTRATOR, call -> deletePermissions(call, areForTopics), kind + "/:vhost/:user");
    }

    private static JsonObject virtualHost(Call call, Reports reports, VirtualHost host) {
        JsonObject states = new JsonObject();
        reports.runningNodes().forEach(node -> states.addProperty(Ids.erlangName(node), "running"));
        JsonObject entry = Export.virtualHost(host, call.node.config());
        return Json.add(
                reports.addTotals(entry, host.queues()),
                Accounts.QUEUE_TYPE,
                entry.getAsJsonObject("metadata").get(Accounts.QUEUE_TYPE),
                Accounts.PROTECTED,
                host.metadata().isTrue(Accounts.PROTECTED),
                "tracing",
                false,
                "cluster_state",
                states);
    }

    private static void putVirtualHost(Call call) {
        Fields body = call.body();
        call.change(
                Accounts.putVirtualHost(
                        call.topology(),
                        body.shortText("vhost"),
                        Accounts.metadata(body),
                        call.caller().name()),
                ApiResponse.stored(call.namedHost().isPresent()));
    }

    private static void deleteVirtualHost(Call call) {
        VirtualHost host = call.host();
        if (host.metadata().isTrue(Accounts.PROTECTED)) {
            throw new ApiException(
                    ApiResponse.PRECONDITION_FAILED,
                    "precondition_failed",
                    "Refusing to delete virtual host '" + host.name() + "' because it is protected from deletion");
        }
        call.change(List.of(new Change.RemoveVirtualHost(host.name())), ApiResponse.DELETED);
    }

    private static User user(Call call) {
        return call.topology().user(call.segment("user")).orElseThrow(ApiException::noObject);
    }

    private static void withoutPermissions(Call call) {
        List<String> permitted =
                permissions(call, false).stream().map(Permission::user).toList();
        call.list(call.topology().users().stream()
                .filter(user -> !permitted.contains(user.name()))
                .map(Export::user)
                .toList());
    }

    private static void putUser(Call call) {
        User user = Accounts.user(call.body().with("name", call.segment("user")));
        call.change(
                List.of(new Change.PutUser(user)),
                ApiResponse.stored(call.topology().user(user.name()).isPresent()));
    }

    private static void deleteUsers(Call call) {
        call.body().require("users");
        call.change(
                call.body().words("users").stream().map(Change.RemoveUser::new).toList(), ApiResponse.DELETED);
    }

    /** {@return the permissions of the user and the virtual host that the path names} */
    private static List<Permission> permissions(Call call, boolean areForTopics) {
        Optional<String> user = call.variable("user").map(name -> user(call).name());
        return call.hosts().stream()
                .flatMap(host -> host.permissions().stream())
                .filter(each -> each.topicExchange().isPresent() == areForTopics
                        && user.map(each.user()::equals).orElse(true))
                .toList();
    }

    private static List<Permission> existing(Call call, boolean areForTopics) {
        return Optional.of(permissions(call, areForTopics))
                .filter(all -> !all.isEmpty())
                .orElseThrow(ApiException::noObject);
    }

    private static void putPermission(Call call, boolean isForTopics) {
        if (call.namedHost().isEmpty()
                || call.topology().user(call.segment("user")).isEmpty()) {
            throw ApiException.badRequest("vhost_or_user_not_found");
        }
        call.change(
                List.of(new Change.PutPermission(Accounts.permission(call.body(), isForTopics))),
                ApiResponse.stored(!permissions(call, isForTopics).isEmpty()));
    }

    private static void deletePermissions(Call call, boolean areForTopics) {
        Optional<String> only = call.variable("only");
        call.change(
                existing(call, areForTopics).stream()
                        .filter(each -> only.isEmpty() || only.equals(each.topicExchange()))
                        .map(Change.RemovePermission::new)
                        .toList(),
                ApiResponse.DELETED);
    }
}
