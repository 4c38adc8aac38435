package io.embeddedcluster.rabbitmq.internal.management;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.rabbitmq.internal.channel.Broker;
import io.embeddedcluster.rabbitmq.internal.channel.DirectClient;
import io.embeddedcluster.rabbitmq.internal.channel.Request;
import io.embeddedcluster.rabbitmq.internal.cluster.NodeParts;
import io.embeddedcluster.rabbitmq.internal.definitions.Fields;
import io.embeddedcluster.rabbitmq.internal.definitions.InvalidInputException;
import io.embeddedcluster.rabbitmq.internal.definitions.Json;
import io.embeddedcluster.rabbitmq.internal.topology.Change;
import io.embeddedcluster.rabbitmq.internal.topology.Topology;
import io.embeddedcluster.rabbitmq.internal.topology.VirtualHost;
import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import io.embeddedcluster.rabbitmq.internal.wire.ServerMethod;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One request until its answer. A step of a call can throw an {@link ApiException} or an {@link InvalidInputException}, which becomes the answer. */
final class Call {

    /** Longer than a channel waits for a majority, so that the error of the channel comes first. */
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    final Broker broker;
    final NodeParts node;
    final Survey survey;
    final ApiRequest request;
    private final Map<String, String> variables;
    private final Consumer<ApiResponse> receiver;
    private final Timers.Timer deadline;
    private @Nullable Caller caller;
    private @Nullable DirectClient client;
    private boolean hasEnded;

    /** Begins a call; {@code variables} has the segments of the path by the names that the route gives them. */
    Call(
            Broker broker,
            Survey survey,
            ApiRequest request,
            Map<String, String> variables,
            Consumer<ApiResponse> receiver) {
        this.broker = broker;
        this.node = broker.node();
        this.survey = survey;
        this.request = request;
        this.variables = variables;
        this.receiver = receiver;
        this.deadline = node.host()
                .timers()
                .schedule(
                        PATIENCE,
                        () -> end(ApiResponse.error(
                                ApiResponse.INTERNAL_ERROR,
                                "timeout",
                                "the request has not ended within " + PATIENCE.toSeconds()
                                        + " seconds, perhaps for lack of a majority; it can still take effect")));
    }

    /** Runs a step, unless the call has ended. */
    void resume(Runnable step) {
        try {
            if (!hasEnded) {
                step.run();
            }
        } catch (ApiException error) {
            end(error.response());
        } catch (InvalidInputException error) {
            end(ApiException.badRequest(error.reason()).response());
        }
    }

    Caller caller() {
        if (caller == null) {
            caller = request.isOfOperator()
                    ? Caller.operator(namedHost())
                    : Caller.logIn(topology(), request.headers().getOrDefault("authorization", ""));
        }
        return caller;
    }

    Topology topology() {
        return node.topology();
    }

    /** {@return a segment of the path, if the route has it} */
    Optional<String> variable(String name) {
        return Optional.ofNullable(variables.get(name));
    }

    /** {@return a segment that the route has} */
    String segment(String name) {
        return variable(name).orElseThrow();
    }

    /** {@return whether a field of JSON equals the segment with this name; true if the route lacks the segment} */
    boolean selects(String name, JsonElement field) {
        return variable(name).map(field.getAsString()::equals).orElse(true);
    }

    boolean asksFor(String parameter) {
        return "true".equals(request.query().get(parameter));
    }

    /** {@return the virtual host of the path; empty if the path names no virtual host that exists} */
    Optional<VirtualHost> namedHost() {
        return variable("vhost").flatMap(topology()::virtualHost);
    }

    VirtualHost host() {
        return namedHost()
                .orElseThrow(
                        () -> request.method().equals("PUT") || request.method().equals("POST")
                                ? ApiException.notFound("vhost_not_found")
                                : ApiException.noObject());
    }

    /** {@return the virtual host of the path, or else all virtual hosts whose contents the caller may list} */
    List<VirtualHost> hosts() {
        return variables.containsKey("vhost")
                ? List.of(host())
                : topology().virtualHosts().stream()
                        .filter(host -> caller().administers() || caller().hasPermission(host))
                        .toList();
    }

    /** {@return the fields of the body, and the segments of the path as further fields} */
    Fields body() {
        JsonObject json = request.body().isEmpty()
                ? new JsonObject()
                : Fields.parse(request.body()).json();
        variables.forEach(json::addProperty);
        return new Fields(json);
    }

    /** Asks all nodes that this node reaches for their clients and queues. */
    void withReports(Consumer<Reports> next) {
        survey.ask(Survey.Question.REPORT, List.of(), answers -> resume(() -> next.accept(new Reports(answers))));
    }

    /** Sends a method on a channel of the caller. The step gets all methods of the server until the next call of this method. */
    void send(Request method, Consumer<ServerMethod> next) {
        if (client == null) {
            client = new DirectClient(broker, caller().name(), host().name(), false);
        }
        client.send(method, answer -> resume(() -> next.accept(answer)));
    }

    /** Sends a method on a channel of the caller, and answers if the channel accepts the method. */
    void declare(ClientMethod method, ApiResponse success) {
        send(new Request(method), answer -> {
            if (answer instanceof ServerMethod.Close refusal) {
                throw ApiException.of(refusal.error());
            }
            endWhenKnown(success);
        });
    }

    /** Changes the topology, and answers. */
    void change(List<? extends Change> changes, ApiResponse success) {
        node.metadata().submit(changes, () -> endWhenKnown(success));
    }

    /** Answers when the other nodes have the changes of this node, because the next client may connect to any node. */
    void endWhenKnown(ApiResponse response) {
        survey.ask(Survey.Question.CATCH_UP, List.of(), answers -> end(response));
    }

    /** Answers with a value that {@link Json#of} takes. */
    void show(Object value) {
        end(ApiResponse.of(ApiResponse.OK, new Listing(request.query()).columns(Json.of(value))));
    }

    /** Answers with the first entry that has the name in the path. */
    void showNamed(List<JsonObject> entries) {
        show(entries.stream()
                .filter(entry -> selects("name", entry.get("name")))
                .findFirst()
                .orElseThrow(ApiException::noObject));
    }

    /** Answers with a list, as the query wants it. */
    void list(List<JsonObject> entries) {
        end(ApiResponse.of(ApiResponse.OK, new Listing(request.query()).of(entries)));
    }

    void end(ApiResponse response) {
        if (!hasEnded) {
            hasEnded = true;
            deadline.cancel();
            Optional.ofNullable(client).ifPresent(DirectClient::close);
            receiver.accept(response);
        }
    }
}
