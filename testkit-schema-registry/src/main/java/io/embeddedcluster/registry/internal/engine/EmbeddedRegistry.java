package io.embeddedcluster.registry.internal.engine;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.embeddedcluster.internal.engine.DurationText;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.engine.kafka.RecordTexts;
import io.embeddedcluster.internal.engine.kafka.Registry;
import io.embeddedcluster.internal.engine.live.DiskPolicy;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.engine.live.SlotControl;
import io.embeddedcluster.internal.host.DiskSpace;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.registry.internal.api.Call;
import io.embeddedcluster.registry.internal.api.Request;
import io.embeddedcluster.registry.internal.api.Response;
import io.embeddedcluster.registry.internal.api.Routes;
import io.embeddedcluster.registry.internal.node.RegistryConfig;
import io.embeddedcluster.registry.internal.node.RegistryNode;
import io.embeddedcluster.registry.internal.store.Content;
import io.embeddedcluster.registry.internal.store.Fields;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** The node of a registry, for the handle of the test. */
final class EmbeddedRegistry implements Registry {

    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(30);

    private final RegistryConfig config;
    private final NodeSlot<RegistryNode> slot;
    private final NodeControl control;
    private volatile RecordDecoder decoder = new RecordDecoder();

    EmbeddedRegistry(LiveNodes live, String cluster, RegistryConfig config, Supplier<List<Integer>> brokerIds) {
        this.config = config;
        slot = live.add(
                NodeName.of(cluster, "registry", 1),
                config.port(),
                new DiskPolicy(DiskSpace.unlimited(), false),
                host -> new RegistryNode(host, config, brokerIds, decoder::learn));
        control = new SlotControl(1, slot);
    }

    @Override
    public NodeControl node() {
        return control;
    }

    @Override
    public Map<String, String> login() {
        return config.users().isEmpty()
                ? Map.of()
                : Map.of(
                        LOGIN_KEYS.get(0),
                        "USER_INFO",
                        LOGIN_KEYS.get(1),
                        config.users().get(0));
    }

    @Override
    public List<String> subjects() {
        return ask(new Request("GET", List.of("subjects"), Map.of(), "")).getAsJsonArray().asList().stream()
                .map(JsonElement::getAsString)
                .toList();
    }

    @Override
    public int register(String subject, String type, String schema) {
        if (subject.isEmpty()) {
            throw new IllegalArgumentException("the subject is empty (expected: a name such as orders-value)");
        }
        String body =
                new Content(type, schema, List.of(), Optional.empty()).toJson().toString();
        return ask(new Request("POST", List.of("subjects", subject, "versions"), Map.of(), body))
                .getAsJsonObject()
                .get("id")
                .getAsInt();
    }

    @Override
    public boolean deleteAllSchemas() {
        return ask(new Request("DELETE", List.of("subjects"), Map.of(), ""), Routes::deleteAll)
                        .getAsInt()
                > 0;
    }

    private JsonElement ask(Request request) {
        return ask(request, Routes::match);
    }

    private JsonElement ask(Request request, BiFunction<Routes, Request, Call> route) {
        CompletableFuture<Response> answer = new CompletableFuture<>();
        String what = slot.name() + " has answered " + request;
        if (!Polling.await(what, ANSWER_LIMIT, () -> handOver(request, route, answer))
                || !Polling.awaitAny(what, ANSWER_LIMIT, answer)) {
            throw new EngineException("waited " + DurationText.of(ANSWER_LIMIT) + " until " + what + ", in vain");
        }
        Response response = answer.join();
        if (response.isOk()) {
            return JsonParser.parseString(response.body());
        }
        Fields error = Fields.parse(response.body());
        String message = error.text("message").orElseThrow() + " (error "
                + error.number("error_code").orElseThrow() + ")";
        throw response.status() == 500 ? new EngineException(message) : new IllegalArgumentException(message);
    }

    /** {@return false while the node works on another request} */
    private boolean handOver(
            Request request, BiFunction<Routes, Request, Call> route, CompletableFuture<Response> answer) {
        if (!slot.isRunning() || slot.isPaused()) {
            throw new IllegalStateException(slot.name() + " is " + (slot.isRunning() ? "paused" : "down"));
        }
        return slot.ask("take " + request, node -> {
                    node.serve(route.apply(node.routes(), request), answer::complete);
                    return true;
                })
                .isPresent();
    }

    @Override
    public RecordTexts texts() {
        return new RecordTexts(decoder::decode);
    }

    @Override
    public void forget() {
        slot.kill();
        decoder = new RecordDecoder();
        slot.start();
    }
}
