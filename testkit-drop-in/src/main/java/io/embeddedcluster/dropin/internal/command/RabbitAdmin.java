package io.embeddedcluster.dropin.internal.command;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.embeddedcluster.internal.config.WrongInputException;
import io.embeddedcluster.rabbitmq.RabbitCluster;
import io.embeddedcluster.rabbitmq.internal.cluster.RabbitConfig;
import io.embeddedcluster.rabbitmq.internal.definitions.UnsupportedParts;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;

/** Executes {@code rabbitmqadmin declare}, which the methods of {@code RabbitMQContainer} call, as an import of definitions. */
public final class RabbitAdmin {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    // Reference drop-in#commands: `rabbitmqadmin`, `rabbitmq-plugins` | `rabbitmqadmin declare` of a binding, exchange,
    // permission, policy, queue, user or virtual host, and `rabbitmq-plugins enable`
    /** For each kind of object, its list in the definitions, and the defaults of its fields. */
    private static final Map<String, String> KINDS = Map.of(
            "queue", "{queues: [{durable: true, auto_delete: false, arguments: {}}]}",
            "exchange", "{exchanges: [{durable: true, auto_delete: false, internal: false, arguments: {}}]}",
            "binding", "{bindings: [{destination_type: queue, routing_key: '', arguments: {}}]}",
            "policy", "{policies: [{priority: 0, 'apply-to': all}]}",
            "permission", "{permissions: [{}]}",
            "user", "{users: [{}]}",
            "vhost", "{vhosts: [{}]}");

    private RabbitAdmin() {}

    /**
     * Runs the program with these arguments.
     *
     * @throws IllegalArgumentException if the command is unknown, or if the node refuses it
     */
    public static Output declare(RabbitCluster rabbit, List<String> command) {
        int kindIndex = command.indexOf("declare") + 1;
        String defaults = kindIndex > 0 && kindIndex < command.size() ? KINDS.get(command.get(kindIndex)) : null;
        if (defaults == null) {
            throw new IllegalArgumentException(
                    "this action (expected: a declaration of one of " + new TreeSet<>(KINDS.keySet()) + ")");
        }
        JsonObject definitions = JsonParser.parseString(defaults).getAsJsonObject();
        JsonObject entry = definitions
                .asMap()
                .values()
                .iterator()
                .next()
                .getAsJsonArray()
                .get(0)
                .getAsJsonObject();
        entry.addProperty("vhost", "/");
        command.stream()
                .filter(word -> word.contains("="))
                .map(word -> word.replaceFirst("^--", "").split("=", 2))
                .forEach(pair -> {
                    boolean isJson =
                            pair[0].matches("arguments|definition|durable|auto_delete|internal|priority|tracing");
                    entry.add(pair[0], isJson ? JsonParser.parseString(pair[1]) : new JsonPrimitive(pair[1]));
                });
        if (definitions.has("vhosts")) {
            // RabbitMQ gives the creator of a virtual host all rights there.
            JsonObject rights = JsonParser.parseString("{configure: '.*', write: '.*', read: '.*'}")
                    .getAsJsonObject();
            rights.addProperty("user", rabbit.user());
            rights.add("vhost", entry.get("name"));
            definitions.add("permissions", JsonParser.parseString("[" + rights + "]"));
        }
        try {
            post(rabbit, definitions.toString());
            return Output.NONE;
        } catch (IOException e) {
            String answer = "the answer " + e.getMessage();
            // Some releases of the program have a default for a field that the import needs.
            throw answer.matches("(?s).*(missing|not_present).*")
                            || UnsupportedParts.canExplain(definitions.toString(), new RabbitConfig(Map.of()))
                    ? new IllegalArgumentException(answer, e)
                    : new WrongInputException(answer, e);
        }
    }

    private static void post(RabbitCluster rabbit, String definitions) throws IOException {
        HttpURLConnection call = (HttpURLConnection) URI.create(rabbit.managementUrl())
                .resolve("/api/definitions")
                .toURL()
                .openConnection(java.net.Proxy.NO_PROXY);
        try {
            call.setReadTimeout((int) LIMIT.toMillis());
            call.setDoOutput(true);
            call.setRequestProperty("Content-Type", "application/json");
            call.setRequestProperty(
                    "Authorization",
                    "Basic "
                            + Base64.getEncoder()
                                    .encodeToString((rabbit.user() + ":" + rabbit.password())
                                            .getBytes(StandardCharsets.UTF_8)));
            call.getOutputStream().write(definitions.getBytes(StandardCharsets.UTF_8));
            if (call.getResponseCode() >= HttpURLConnection.HTTP_BAD_REQUEST) {
                throw new IOException(new String(
                        Objects.requireNonNullElse(call.getErrorStream(), InputStream.nullInputStream())
                                .readAllBytes(),
                        StandardCharsets.UTF_8));
            }
        } finally {
            call.disconnect();
        }
    }
}
