package io.embeddedcluster.dropin.internal.docker;

import com.github.dockerjava.transport.DockerHttpClient.Response;
import com.google.gson.JsonElement;
import io.embeddedcluster.dropin.internal.command.Output;
import io.embeddedcluster.dropin.internal.served.RefusedPartException;
import io.embeddedcluster.dropin.internal.served.Served;
import io.embeddedcluster.dropin.internal.served.Settings;
import io.embeddedcluster.internal.config.WrongInputException;
import java.io.UncheckedIOException;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** Answers the requests for the containers that the testkit serves. A container that is refused at its start moves to Docker. Threading: any thread. */
final class ServedContainers {
    private static final String IN_NETWORK = "other containers may reach it in its network.";

    private final Placement placement;
    private final Optional<RealContainers> real;

    /** The newest container is the first. */
    private final Deque<ServedContainer> all = new ConcurrentLinkedDeque<>();

    /** The calls that have created each container that has not started yet. */
    private final Map<String, List<Call>> creations = new ConcurrentHashMap<>();

    /** The output of each command, until the client has asked for its end. */
    private final Map<String, Output> outputs = new ConcurrentHashMap<>();

    /** The last refusal of each container. A wait swallows the refusal of its command. */
    private final Map<String, String> refusals = new ConcurrentHashMap<>();

    ServedContainers(Placement placement, Optional<RealContainers> real) {
        this.placement = placement;
        this.real = real;
    }

    Response create(Call call) {
        ServedContainer container = new ServedContainer(
                Identity.of(new ContainerSpec(call.json()), call.parameter("name")), placement, all);
        creations.put(container.id(), new CopyOnWriteArrayList<>(List.of(call)));
        all.addFirst(container);
        return Answer.json(Map.of("Id", container.id()));
    }

    Optional<ServedContainer> find(String idOrName) {
        return all.stream()
                .filter(container -> container.identity().isCalled(idOrName))
                .findFirst();
    }

    Stream<JsonElement> list(Call call) {
        return all.stream()
                .map(ServedContainer::view)
                .filter(view -> view.isListed(call))
                .map(ContainerView::summary);
    }

    Response execute(ServedContainer container, String action, Call call) {
        try {
            return act(container, action, call);
        } catch (IllegalArgumentException reason) {
            if (real.isPresent() && !container.hasStarted()) {
                String why = WrongInputException.isBehind(reason)
                        ? "it has an error: " + reason.getMessage()
                        : "the testkit refuses " + reason.getMessage() + "."
                                + RefusedPartException.advice(reason).orElse("");
                return move(container, why)
                        .orElseGet(() -> real.orElseThrow().execute(container.id(), action, call.request()));
            }
            String message = placement.refusal(container.image(), reason);
            refusals.put(container.id(), message);
            return Answer.failure(message);
        } catch (UncheckedIOException e) {
            return Answer.failure("testkit-drop-in cannot start " + container.image() + ": " + e.getMessage());
        }
    }

    // Reference drop-in#all-served-containers: features of Docker that still work | You can kill, stop, start, restart,
    // pause and unpause the container, and reuse it within one JVM. You can give it fixed ports, the network mode
    // `host`, a name and labels. The image may come from another registry
    private Response act(ServedContainer container, String action, Call call) {
        switch (action) {
            case "GET /json" -> {
                return Answer.json(container
                        .view()
                        .inspection(
                                FailedWait.isInspecting()
                                        ? refusals.getOrDefault(
                                                container.id(), FailedWait.explain(container, placement))
                                        : ""));
            }
            case "GET /logs" -> {
                return Answer.output(Output.of(container.log()));
            }
            case "POST /exec" -> {
                return beginCommand(container, new ContainerSpec(call.json()));
            }
            case "POST /start" -> {
                if (real.isPresent() && container.hasNetwork()) {
                    real.get().offerToWorkers(container.image());
                    return move(container, IN_NETWORK)
                            .orElseGet(() -> real.orElseThrow().execute(container.id(), action, call.request()));
                }
                container.start();
                creations.remove(container.id());
            }
            case "PUT /archive" -> {
                container.receive(call.files());
                Optional.ofNullable(creations.get(container.id())).ifPresent(calls -> calls.add(call));
            }
            case "POST /kill" -> signal(container, call.parameter("signal").orElse("KILL"));
            case "POST /stop" -> container.stop(false);
            case "POST /restart" -> {
                container.stop(false);
                container.start();
            }
            case "POST /pause" -> container.pause();
            case "POST /unpause" -> container.unpause();
            case "DELETE " -> forget(container).remove();
            default ->
                throw new IllegalArgumentException(
                        "the request " + action + " (expected: another use of the container)");
        }
        return Answer.done();
    }

    private static void signal(ServedContainer container, String signal) {
        switch (signal.toUpperCase(Locale.ROOT).replaceFirst("^SIG", "")) {
            case "KILL", "9" -> container.stop(true);
            case "TERM", "15", "INT", "2" -> container.stop(false);
            case "STOP", "19" -> container.pause();
            case "CONT", "18" -> container.unpause();
            default ->
                throw new IllegalArgumentException(
                        "the signal " + signal + " (expected: KILL, TERM, INT, STOP or CONT)");
        }
    }

    /** Connects a container to a network of Docker, or disconnects it. */
    Response changeNetwork(Call call, RealContainers docker) {
        Optional<ServedContainer> container = find(call.json().get("Container").getAsString());
        if (container.filter(ServedContainer::hasStarted).isPresent()) {
            return Answer.failure(placement.refusal(
                    container.orElseThrow().image(),
                    new IllegalArgumentException("a change of its networks (expected: a pause, or a fault)")));
        }
        return container.flatMap(created -> move(created, IN_NETWORK)).orElseGet(() -> docker.changeNetwork(call));
    }

    /** {@return the failure; empty if Docker has the container now} */
    private Optional<Response> move(ServedContainer container, String reason) {
        if (container.identity().spec().variables().containsKey(Settings.BROKERS_OF_CONTAINER)) {
            return Optional.of(
                    Answer.failure("the container of " + container.image() + " has " + Settings.BROKERS_OF_CONTAINER
                            + ", which Docker would ignore. It needs Docker, because " + reason));
        }
        List<Call> calls = creations.getOrDefault(container.id(), List.of());
        Served.announce(forget(container).image() + " goes to Docker, because " + reason);
        return real.orElseThrow().adopt(container.id(), calls);
    }

    private ServedContainer forget(ServedContainer container) {
        all.remove(container);
        creations.remove(container.id());
        refusals.remove(container.id());
        return container;
    }

    /** Testcontainers waits for the ports with a loop in the container. They are open when the container has started. */
    private Response beginCommand(ServedContainer container, ContainerSpec order) {
        if (!container.view().status().equals("running")) {
            return Answer.conflict("container " + container.id() + " is not running");
        }
        String id = UUID.randomUUID().toString();
        outputs.put(
                id,
                String.join(" ", order.command()).contains("/proc/net/tcp") ? Output.NONE : container.execute(order));
        return Answer.json(Map.of("Id", id));
    }

    boolean hasCommand(String id) {
        return outputs.containsKey(id);
    }

    Response outputOf(String id) {
        return Answer.output(outputs.getOrDefault(id, Output.NONE));
    }

    Response endOf(String id) {
        return Answer.json(Map.of(
                "ExitCode",
                Objects.requireNonNullElse(outputs.remove(id), Output.NONE).exitCode(),
                "Running",
                false));
    }
}
