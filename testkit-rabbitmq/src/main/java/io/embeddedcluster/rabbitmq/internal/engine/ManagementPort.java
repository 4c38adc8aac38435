package io.embeddedcluster.rabbitmq.internal.engine;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.host.live.HttpEndpoint;
import io.embeddedcluster.rabbitmq.internal.management.ApiRequest;
import io.embeddedcluster.rabbitmq.internal.management.ApiResponse;
import io.embeddedcluster.rabbitmq.internal.node.RabbitNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The HTTP port of one node, which stays the same while the node restarts. It hands each request to the node's event loop. If the node does not
 * serve clients, fails or ends, the client loses its connection. If the node is paused, the client waits.
 *
 * <p>Threading: any thread but an event loop.
 */
final class ManagementPort implements AutoCloseable {

    /**
     * The size of the body of a request to the management API, as with RabbitMQ's default of {@code management.http.max_body_size}. A
     * node refuses a larger body.
     */
    @Limit("RabbitMQ")
    private static final int MOST_BODY_BYTES = 10_000_000;

    private final NodeSlot<RabbitNode> slot;
    private final boolean hasTls;
    private final HttpEndpoint endpoint;

    /** Opens a port; 0 for any free port. */
    ManagementPort(NodeSlot<RabbitNode> slot, int port, boolean hasTls) {
        this.slot = slot;
        this.hasTls = hasTls;
        try {
            this.endpoint =
                    HttpEndpoint.openConcurrent(port, MOST_BODY_BYTES, this::answer, slot.machine()::taskFailed);
        } catch (UncheckedIOException e) {
            throw new EngineException(
                    "the management API of " + slot.name() + " cannot open port " + port + ": " + e.getMessage(), e);
        }
    }

    InetSocketAddress address() {
        return InetSocketAddress.createUnresolved("127.0.0.1", endpoint.port());
    }

    private HttpEndpoint.Response answer(HttpEndpoint.Request http) throws IOException {
        try {
            ApiResponse response = ask(new ApiRequest(
                    http.method(), http.segments(), http.query(), http.headers(), http.body(), listeners(), false));
            return new HttpEndpoint.Response(response.status(), response.json(), response.headers());
        } catch (EngineException noAnswer) {
            throw new IOException(noAnswer);
        }
    }

    ApiResponse operate(String method, List<String> path, String body) {
        return ask(new ApiRequest(method, path, Map.of(), Map.of(), body, listeners(), true));
    }

    private ApiRequest.Listeners listeners() {
        return new ApiRequest.Listeners(endpoint.port(), hasTls);
    }

    private ApiResponse ask(ApiRequest request) {
        CompletableFuture<ApiResponse> answer = new CompletableFuture<>();
        int knownDefectCount = slot.machine().defectCount();
        RabbitNode run = Polling.ask(
                        "the node resumes",
                        HttpEndpoint.REQUEST_TIMEOUT,
                        () -> slot.ask("take an HTTP request", node -> hand(node, request, answer)),
                        taken -> taken.isPresent() || !slot.isRunning())
                .flatMap(taken -> taken)
                .orElseThrow(this::silent);
        Polling.await(
                "the node answers",
                HttpEndpoint.REQUEST_TIMEOUT,
                () -> answer.isDone() || hasEnded(run) || slot.machine().defectCount() > knownDefectCount);
        return Optional.ofNullable(answer.getNow(null)).orElseThrow(this::silent);
    }

    /** The node serves the request in a task of its own, so that a failure counts as a defect of the node. */
    private static Optional<RabbitNode> hand(
            RabbitNode node, ApiRequest request, CompletableFuture<ApiResponse> answer) {
        if (!node.isServing()) {
            return Optional.empty();
        }
        node.broker().node().host().execute(() -> node.management().serve(request, answer::complete));
        return Optional.of(node);
    }

    private boolean hasEnded(RabbitNode run) {
        return !slot.isRunning()
                || slot.ask("say whether it has restarted", node -> node != run).orElse(false);
    }

    private EngineException silent() {
        return new EngineException(slot.name() + " does not answer");
    }

    @Override
    public void close() {
        endpoint.close();
    }
}
