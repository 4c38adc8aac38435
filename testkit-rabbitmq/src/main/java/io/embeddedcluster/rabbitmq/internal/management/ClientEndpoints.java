package io.embeddedcluster.rabbitmq.internal.management;

import static io.embeddedcluster.rabbitmq.internal.management.Caller.Right.MANAGEMENT;
import static io.embeddedcluster.rabbitmq.internal.management.Caller.Right.MEMBER;

import com.google.gson.JsonObject;
import io.embeddedcluster.rabbitmq.internal.definitions.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Shows the connections, channels and consumers of all nodes, and closes connections. */
final class ClientEndpoints {

    private static final String OF_USER = "connections/username/:user";

    private ClientEndpoints() {}

    static void register(Routes routes) {
        routes.add(
                "GET",
                MEMBER,
                call -> call.withReports(reports -> call.list(visible(call, connections(call, reports)))),
                "connections",
                "vhosts/:vhost/connections");
        routes.add("GET", MANAGEMENT, call -> call.withReports(reports -> call.list(ofUser(call, reports))), OF_USER);
        routes.add(
                "GET",
                MANAGEMENT,
                call -> call.withReports(reports -> call.show(named(call, connections(call, reports)))),
                "connections/:name");
        routes.add(
                "DELETE",
                MANAGEMENT,
                call -> call.withReports(reports -> close(call, List.of(named(call, reports.connections())))),
                "connections/:name");
        routes.add(
                "DELETE", MANAGEMENT, call -> call.withReports(reports -> close(call, ofUser(call, reports))), OF_USER);
        routes.add(
                "GET",
                MANAGEMENT,
                call -> call.withReports(reports -> channelsOfConnection(call, reports)),
                "connections/:name/channels");
        routes.add(
                "GET",
                MEMBER,
                call -> call.withReports(reports -> call.list(visible(call, reports.channels()))),
                "channels",
                "vhosts/:vhost/channels");
        routes.add("GET", MANAGEMENT, call -> call.withReports(reports -> channel(call, reports)), "channels/:name");
        routes.add(
                "GET",
                MANAGEMENT,
                call -> call.withReports(reports -> call.list(consumers(call, reports))),
                "consumers",
                "consumers/:vhost");
    }

    private static Stream<JsonObject> connections(Call call, Reports reports) {
        return reports.connections()
                .map(connection ->
                        Json.add(connection, "ssl", call.request.listeners().hasTls()));
    }

    /** RabbitMQ shows only four fields here. */
    private static List<JsonObject> ofUser(Call call, Reports reports) {
        requireOwn(
                call, Json.object("user", call.segment("user")), call.caller().monitors());
        return reports.connections()
                .filter(each -> call.selects("user", each.get("user")))
                .map(each -> Json.object(
                        "name",
                        each.get("name"),
                        "vhost",
                        each.get("vhost"),
                        "user",
                        each.get("user"),
                        "node",
                        each.get("node")))
                .toList();
    }

    /** RabbitMQ shows this list only to a user who monitors. */
    private static List<JsonObject> consumers(Call call, Reports reports) {
        return allConsumers(call, reports)
                .filter(each -> call.caller().monitors()
                        && call.selects("vhost", each.getAsJsonObject("queue").get("vhost")))
                .toList();
    }

    private static Stream<JsonObject> allConsumers(Call call, Reports reports) {
        return call.topology().queues().stream().flatMap(queue -> reports.consumers(queue).stream());
    }

    /** {@return the connections or channels that match the path, as far as the caller may see them} */
    static List<JsonObject> visible(Call call, Stream<JsonObject> all) {
        Optional<String> virtualHost =
                call.variable("vhost").map(name -> call.host().name());
        return all.filter(each -> (call.caller().monitors() || isOwn(call, each))
                        && virtualHost
                                .map(each.get("vhost").getAsString()::equals)
                                .orElse(true))
                .toList();
    }

    private static boolean isOwn(Call call, JsonObject client) {
        return client.get("user").getAsString().equals(call.caller().name());
    }

    private static JsonObject named(Call call, Stream<JsonObject> all) {
        JsonObject named = all.filter(each -> call.selects("name", each.get("name")))
                .findFirst()
                .orElseThrow(ApiException::noObject);
        requireOwn(call, named, call.caller().monitors());
        return named;
    }

    private static void requireOwn(Call call, JsonObject client, boolean mayUseOthers) {
        if (!mayUseOthers && !isOwn(call, client)) {
            throw ApiException.notAuthorised("User not authorised to access object");
        }
    }

    private static void close(Call call, List<JsonObject> connections) {
        List<String> arguments = new ArrayList<>(
                List.of(call.request.headers().getOrDefault("x-reason", "Closed via management plugin")));
        for (JsonObject connection : connections) {
            requireOwn(call, connection, call.caller().administers());
            arguments.add(connection.get("name").getAsString());
        }
        call.survey.ask(Survey.Question.CLOSE, arguments, answers -> call.end(ApiResponse.DELETED));
    }

    private static void channelsOfConnection(Call call, Reports reports) {
        JsonObject connection = named(call, reports.connections());
        call.list(reports.channels()
                .filter(channel -> channel.getAsJsonObject("connection_details")
                        .get("name")
                        .equals(connection.get("name")))
                .toList());
    }

    private static void channel(Call call, Reports reports) {
        JsonObject channel = named(call, reports.channels());
        call.show(Json.add(
                channel,
                "consumer_details",
                allConsumers(call, reports)
                        .filter(consumer -> consumer.getAsJsonObject("channel_details")
                                .get("name")
                                .equals(channel.get("name")))
                        .toList()));
    }
}
