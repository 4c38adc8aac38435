package io.embeddedcluster.dropin.internal.command;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.junit.cluster.NodeRecovery;
import io.embeddedcluster.rabbitmq.RabbitCluster;
import io.embeddedcluster.rabbitmq.internal.engine.NodesEngine;
import io.embeddedcluster.rabbitmq.internal.management.ApiResponse;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One call of {@code rabbitmqctl} or {@code rabbitmq-diagnostics}. It uses the management API of the node, without a login. */
public final class RabbitCtl {
    private static final int NOT_RUNNING = 64;
    private static final int UNAVAILABLE = 69;
    private static final int FAILED = 70;

    /** The default columns of each listing. */
    private static final Map<String, String> COLUMNS = Map.of(
            "vhosts",
            "name",
            "users",
            "user tags",
            "permissions",
            "user configure write read",
            "queues",
            "name messages",
            "exchanges",
            "name type",
            "policies",
            "vhost name pattern apply-to definition priority",
            "connections",
            "user peer_host peer_port state",
            "bindings",
            "source_name source_kind destination_name destination_kind routing_key arguments");

    /** The columns that have another name in the management API. */
    private static final Map<String, String> FIELDS = Map.of(
            "user",
            "name",
            "source_name",
            "source",
            "destination_name",
            "destination",
            "destination_kind",
            "destination_type");

    private final RabbitCluster rabbit;
    private final Options options;
    private final String host;

    private RabbitCtl(RabbitCluster rabbit, Invocation call) {
        this.rabbit = rabbit;
        options = new Options(
                call.arguments(),
                "-q|--quiet|-s|--silent|--no-table-headers",
                "-p|--vhost|-t|--timeout|--priority|--apply-to|--formatter");
        host = options.value("-p|--vhost").orElse("/");
    }

    /** {@return the program for a node} */
    public static Program of(RabbitCluster rabbit) {
        return call -> new RabbitCtl(rabbit, call).run();
    }

    // Reference drop-in#commands: `rabbitmqctl`, `rabbitmq-diagnostics` | the commands for virtual hosts, users,
    // permissions, policies and queues, and `list_…`, `check_…`, `ping`, `stop_app` and `start_app`. A command that
    // changes something prints nothing, and `status` prints only one line
    private Output run() {
        String command = options.words().stream().findFirst().orElse("");
        if (options.value("--formatter")
                .filter(name -> !name.equals("json") || !command.startsWith("list_"))
                .isPresent()) {
            throw new IllegalArgumentException("--formatter (expected: json, for a listing)");
        }
        try {
            return switch (command) {
                case "stop_app" -> {
                    rabbit.nodes().stream().filter(ClusterNode::isRunning).forEach(ClusterNode::shutdown);
                    yield Output.NONE;
                }
                case "start_app" -> {
                    new NodeRecovery(rabbit).recover();
                    yield Output.NONE;
                }
                case "ping" -> Output.of("Ping succeeded\n");
                case "check_running", "await_startup", "status", "check_port_connectivity", "node_health_check" ->
                    check("is-in-service");
                case "check_alarms", "check_local_alarms", "check_virtual_hosts" ->
                    check(command.substring("check_".length()).replace('_', '-'));
                default -> command.startsWith("list_") ? list(command.substring("list_".length())) : change(command);
            };
        } catch (EngineException isStopped) {
            return Output.failure(
                    command.startsWith("check_") ? UNAVAILABLE : NOT_RUNNING,
                    "Error: this command requires the 'rabbit' app to be running on the target node.");
        }
    }

    private Output check(String name) {
        Output result = get("health", "checks", name);
        return result.isSuccess()
                ? Output.of("RabbitMQ is fully booted and running\n")
                : new Output(UNAVAILABLE, "", result.err());
    }

    private Output change(String command) {
        return switch (command) {
            // A request for the virtual host itself would count the messages of all queues.
            case "add_vhost" ->
                get("vhosts", word(1, 1), "permissions").isSuccess()
                        ? Output.NONE
                        : put(Map.of(), "vhosts", word(1, 1));
            case "delete_vhost" -> delete("vhosts", word(1, 1));
            case "add_user" ->
                get("users", word(1, 2)).isSuccess()
                        ? Output.failure(FAILED, "Error:\nUser \"" + word(1, 2) + "\" already exists")
                        : put(Map.of("password", word(2, 2), "tags", ""), "users", word(1, 2));
            case "delete_user" -> delete("users", word(1, 1));
            case "change_password" -> changeUser("password", word(2, 2), "password_hash");
            case "set_user_tags" ->
                changeUser("tags", options.words().stream().skip(2).collect(Collectors.joining(",")), "tags");
            case "set_permissions" ->
                put(
                        Map.of("configure", word(2, 4), "write", word(3, 4), "read", word(4, 4)),
                        "permissions",
                        host,
                        word(1, 4));
            case "clear_permissions" -> delete("permissions", host, word(1, 1));
            case "set_policy" -> setPolicy();
            case "clear_policy" -> delete("policies", host, word(1, 1));
            case "purge_queue" -> delete("queues", host, word(1, 1), "contents");
            case "delete_queue" -> delete("queues", host, word(1, 1));
            default ->
                throw new IllegalArgumentException(
                        "this action (expected: a check, stop_app, start_app, or an action for virtual hosts, users, permissions, policies or queues)");
        };
    }

    /** {@return one of so many arguments of the action, from 1} */
    private String word(int number, int count) {
        return options.words(count + 1).get(number);
    }

    private Output setPolicy() {
        try {
            return put(
                    Map.of(
                            "pattern",
                            word(2, 3),
                            "definition",
                            JsonParser.parseString(word(3, 3)),
                            "priority",
                            Integer.valueOf(options.value("--priority").orElse("0")),
                            "apply-to",
                            options.value("--apply-to").orElse("all")),
                    "policies",
                    host,
                    word(1, 3));
        } catch (JsonParseException malformed) {
            return Output.failure(FAILED, "Error:\nJSON decoding error");
        }
    }

    private Output changeUser(String field, String value, String replaced) {
        String name = options.words().stream().skip(1).findFirst().orElse("");
        Output found = get("users", name);
        if (!found.isSuccess()) {
            return found;
        }
        JsonObject user = JsonParser.parseString(found.out()).getAsJsonObject();
        user.remove(replaced);
        user.addProperty(field, value);
        return put(user, "users", name);
    }

    private Output list(String kind) {
        String defaults = COLUMNS.get(kind);
        if (defaults == null) {
            throw new IllegalArgumentException(
                    "this listing (expected: one of " + new TreeSet<>(COLUMNS.keySet()) + ")");
        }
        boolean isGlobal = kind.matches("vhosts|users|connections");
        Output found = isGlobal ? get(kind) : kind.equals("permissions") ? get("vhosts", host, kind) : get(kind, host);
        if (!found.isSuccess()) {
            return found;
        }
        List<String> columns = List.of((options.words().size() > 1
                        ? String.join(
                                " ", options.words().subList(1, options.words().size()))
                        : defaults)
                .split("[ ,]+", -1));
        List<JsonObject> rows = JsonParser.parseString(found.out()).getAsJsonArray().asList().stream()
                .map(entry -> row(entry.getAsJsonObject(), columns))
                .toList();
        if (options.has("--formatter")) {
            return Output.of(rows + "\n");
        }
        List<String> lines = new ArrayList<>();
        if (!options.has("-q|--quiet|-s|--silent")) {
            lines.add("Listing " + kind + (isGlobal ? "" : " for vhost " + host) + " ...");
        }
        if (!options.has("-s|--silent|--no-table-headers") && !rows.isEmpty()) {
            lines.add(String.join("\t", columns));
        }
        rows.forEach(row -> lines.add(
                columns.stream().map(column -> text(column, row.get(column))).collect(Collectors.joining("\t"))));
        return Output.ofLines(lines.stream());
    }

    private static JsonObject row(JsonObject entry, List<String> columns) {
        JsonObject row = new JsonObject();
        entry.addProperty("source_kind", "exchange");
        entry.asMap().putIfAbsent("policy", new JsonPrimitive(""));
        for (String column : columns) {
            JsonElement value = entry.get(entry.has(column) ? column : FIELDS.getOrDefault(column, column));
            if (value == null) {
                throw new IllegalArgumentException(
                        "the column " + column + " (expected: a field that the management API of the testkit has)");
            }
            row.add(column, value);
        }
        return row;
    }

    /** Arguments are terms of Erlang, and the definition of a policy is JSON. */
    private static String text(String column, JsonElement value) {
        if (column.equals("arguments")) {
            return value.getAsJsonObject().entrySet().stream()
                    .map(entry -> "{\"" + entry.getKey() + "\"," + entry.getValue() + "}")
                    .collect(Collectors.joining(",", "[", "]"));
        } else if (value.isJsonArray()) {
            return value.getAsJsonArray().asList().stream()
                    .map(each -> text(column, each))
                    .toList()
                    .toString();
        }
        return value.isJsonPrimitive() ? value.getAsString() : value.toString();
    }

    private Output get(String... path) {
        return ask("GET", "", path);
    }

    private Output put(Object body, String... path) {
        return ask("PUT", new Gson().toJson(body), path);
    }

    private Output delete(String... path) {
        return ask("DELETE", "", path);
    }

    private Output ask(String method, String body, String... path) {
        if (!(ClusterParts.of(rabbit).engine() instanceof NodesEngine engine)) {
            throw new IllegalArgumentException("a real node (expected: the engine embedded)");
        }
        ApiResponse response = engine.operate(
                method, Stream.concat(Stream.of("api"), Stream.of(path)).toList(), body);
        return response.status() < HttpURLConnection.HTTP_BAD_REQUEST
                ? Output.of(response.json().orElse(""))
                : Output.failure(FAILED, "Error:\n" + response.json().orElse(""));
    }
}
