package io.embeddedcluster.rabbitmq.internal.management;

import io.embeddedcluster.rabbitmq.internal.channel.Broker;
import io.embeddedcluster.rabbitmq.internal.connection.ClientConnection;
import io.embeddedcluster.rabbitmq.internal.definitions.Json;
import io.embeddedcluster.rabbitmq.internal.replica.HostedQueues;
import io.embeddedcluster.rabbitmq.internal.wire.ReplyCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

// Reference rabbitmq#differences-of-the-management-api: Our API's statistics, such as message counts, are always up to
// date. RabbitMQ collects them every five seconds. So a test that also runs on a real RabbitMQ must wait for the
// expected number.
// Reference rabbitmq#differences-of-the-management-api: Rates, `message_stats`, sizes in bytes and the statistics of
// the Erlang runtime are missing.
/**
 * The management API of one run of a node. It has no statistics: each number is the number of this moment, and rates are missing.
 *
 * @spec https://www.rabbitmq.com/docs/http-api-reference HTTP API reference
 */
public final class ManagementApi {

    private final Broker broker;
    private final HostedQueues queues;
    private final Supplier<List<ClientConnection>> connections;
    private final Survey survey;

    /**
     * Begins to answer the questions of the other nodes.
     *
     * @param isServing whether the node serves clients
     */
    public ManagementApi(
            Broker broker,
            HostedQueues queues,
            Supplier<List<ClientConnection>> connections,
            BooleanSupplier isServing) {
        this.broker = broker;
        this.queues = queues;
        this.connections = connections;
        this.survey = new Survey(
                broker.node(), (question, arguments) -> isServing.getAsBoolean() ? answer(question, arguments) : "");
    }

    /** Serves a request. The receiver gets one response, unless the node ends before. */
    public void serve(ApiRequest request, Consumer<ApiResponse> receiver) {
        // Reference rabbitmq#differences-of-the-management-api: The API has no TLS and no web pages. `GET /` still
        // answers 200, so that a test can wait until the API is up.
        if (request.method().matches("GET|HEAD")
                && String.join("", request.path()).isEmpty()) {
            // Tests wait for the first page, which needs no login.
            receiver.accept(ApiResponse.of(
                    ApiResponse.OK,
                    Json.object("title", "RabbitMQ Management", "note", "the testkit has no web pages")));
            return;
        }
        List<Routes.Route> ofPath = Routes.ALL.matching(request.path());
        String method = request.method().equals("HEAD") ? "GET" : request.method();
        Routes.Route route = ofPath.stream()
                .filter(each -> each.method().equals(method))
                .findFirst()
                .orElse(null);
        if (route == null) {
            receiver.accept(refusal(request, ofPath));
            return;
        }
        Call call =
                new Call(broker, survey, request, route.match(request.path()).orElseThrow(), receiver);
        call.resume(() -> {
            if (route.right() != Caller.Right.NONE) {
                call.caller().require(route.right(), call.namedHost());
            }
            route.handler().accept(call);
        });
    }

    /** The status 404 would claim that an object does not exist. */
    private static ApiResponse refusal(ApiRequest request, List<Routes.Route> ofPath) {
        return ofPath.isEmpty()
                ? ApiResponse.error(
                        ApiResponse.NOT_IMPLEMENTED,
                        "not_implemented",
                        "the testkit has no endpoint /" + String.join("/", request.path()))
                : new ApiResponse(
                        ApiResponse.METHOD_NOT_ALLOWED,
                        Optional.empty(),
                        Map.of(
                                "Allow",
                                ofPath.stream()
                                        .map(Routes.Route::method)
                                        .distinct()
                                        .collect(Collectors.joining(", "))));
    }

    private String answer(Survey.Question question, List<String> arguments) {
        return switch (question) {
            case CATCH_UP -> "";
            case REPORT ->
                new NodeReport(broker.node())
                        .of(
                                connections.get().stream()
                                        .flatMap(each -> each.view().stream())
                                        .toList(),
                                queues.all())
                        .toString();
            case CLOSE -> close(arguments.get(0), arguments.subList(1, arguments.size()));
        };
    }

    private String close(String reason, List<String> names) {
        for (ClientConnection connection : connections.get()) {
            if (connection.view().map(NodeReport::name).filter(names::contains).isPresent()) {
                connection.fail(ReplyCode.CONNECTION_FORCED.because(reason), 0);
            }
        }
        return "";
    }
}
