package io.embeddedcluster.dropin.internal.docker;

import com.github.dockerjava.transport.DockerHttpClient;
import com.github.dockerjava.transport.DockerHttpClient.Request;
import com.google.gson.JsonElement;
import io.embeddedcluster.dropin.internal.image.DatabaseImage;
import io.embeddedcluster.dropin.internal.image.ImageName;
import io.embeddedcluster.dropin.internal.image.Images;
import io.embeddedcluster.dropin.internal.image.Recipe;
import io.embeddedcluster.dropin.internal.image.Servers;
import io.embeddedcluster.dropin.internal.served.Served;
import io.embeddedcluster.dropin.internal.served.Settings;
import io.embeddedcluster.dropin.internal.served.UrlDatabases;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.host.live.HttpEndpoint.Response;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Answers the requests of Testcontainers, or passes them on to the real Docker. It opens no port. Threading: any thread. */
final class DockerApi implements DockerHttpClient {
    /** The message of a refusal has these words if Docker would have run the container. */
    static final String NO_DOCKER = "and there is no Docker";

    private static final Pattern OF_CONTAINER = Pattern.compile("(\\w+) /containers/(\\w+)(.*)");
    private static final Pattern OF_EXEC = Pattern.compile("\\w+ /exec/([\\w-]+)/(start|json)");
    private static final Pattern OF_IMAGE = Pattern.compile("GET /images/(.+)/json");

    private final Optional<RealDocker> real;
    private final Optional<LinkedContainers> databases;
    private final Map<String, ServedContainer> containers = new ConcurrentHashMap<>();

    /** The calls that have created each container that has not started yet. */
    private final Map<String, List<Call>> creations = new ConcurrentHashMap<>();

    /** The ids in Docker of the containers that an image has refused at their start. */
    private final Map<String, String> moved = new ConcurrentHashMap<>();

    /** The output of each command in a served container, until the client has asked for its end. */
    private final Map<String, String> outputs = new ConcurrentHashMap<>();

    DockerApi(Optional<RealDocker> real) {
        this.real = real;
        databases = real.map(LinkedContainers::new);
    }

    @Override
    public Response execute(Request request) {
        String line = Call.line(request);
        Matcher container = OF_CONTAINER.matcher(line);
        Matcher exec = OF_EXEC.matcher(line);
        Matcher image = OF_IMAGE.matcher(line);
        if (container.matches() && container.group(3).equals("/start")) {
            UrlDatabases.containerStarts(container.group(2));
        }
        if (line.equals("POST /containers/create")) {
            return create(new Call(request));
        } else if (container.matches() && containers.containsKey(container.group(2))) {
            return serve(
                    Objects.requireNonNull(containers.get(container.group(2))),
                    container.group(1) + " " + container.group(3),
                    new Call(request));
        } else if (container.matches() && moved.containsKey(container.group(2))) {
            return real.orElseThrow().execute(renamed(request, container.group(2)));
        } else if (container.matches()
                && databases.filter(known -> known.have(container.group(2))).isPresent()) {
            return databases
                    .orElseThrow()
                    .execute(container.group(2), container.group(1) + " " + container.group(3), request);
        } else if (exec.matches() && outputs.containsKey(exec.group(1))) {
            return exec.group(2).equals("start")
                    ? Answer.output(outputs.getOrDefault(exec.group(1), ""))
                    : endExec(exec.group(1));
        } else if (image.matches()) {
            return ofImage(
                    request,
                    image.group(1),
                    Map.of("Id", image.group(1), "Created", Instant.now().toString(), "Architecture", "amd64"));
        } else if (line.equals("POST /images/create")) {
            String name = Call.parameter(request, "fromImage").orElse("")
                    + Call.parameter(request, "tag").map(tag -> ":" + tag).orElse("");
            return ofImage(request, name, Map.of("status", "Status: Image is up to date for " + name));
        }
        return real.map(docker -> docker.execute(request)).orElseGet(() -> withoutDocker(line));
    }

    private Optional<Function<Recipe, Servers>> offered(ImageName image) {
        return Images.find(image)
                .filter(any -> real.map(docker -> docker.isLocal() && !Images.prefersDocker(image))
                        .orElse(true));
    }

    private Response ofImage(Request request, String name, Map<String, String> ofServedImage) {
        ImageName image = ImageName.parse(name);
        return offered(image).isPresent() ? Answer.json(ofServedImage) : passOn(request, image);
    }

    private Response passOn(Request request, ImageName image) {
        return real.map(docker -> docker.execute(request))
                .orElseGet(() -> Answer.failure("testkit-drop-in does not serve the image " + image + ", " + NO_DOCKER
                        + Images.lack(image)
                                .map(lack -> " (expected: " + lack + ")")
                                .orElse("") + "."));
    }

    private static Response withoutDocker(String line) {
        return switch (line.replaceFirst("^(DELETE /networks|\\w+ /containers)/.*", "$1")) {
            case "GET /_ping", "DELETE /networks" -> Answer.done();
            case "GET /info" ->
                Answer.json(Map.of(
                        "OSType",
                        "linux",
                        "OperatingSystem",
                        "testkit-drop-in",
                        "ServerVersion",
                        "28.0.0",
                        "MemTotal",
                        Runtime.getRuntime().maxMemory()));
            case "GET /version" -> Answer.json(Map.of("Version", "28.0.0", "ApiVersion", "1.48", "Arch", "amd64"));
            case "GET /images/json", "GET /networks" -> Answer.json(List.of());
            case "POST /networks/create" ->
                Answer.json(Map.of("Id", UUID.randomUUID().toString()));
            case "GET /containers" -> line.endsWith("/containers/json") ? Answer.json(List.of()) : Answer.notFound();
            case "POST /containers", "DELETE /containers" -> Answer.notFound();
            default -> Answer.failure("testkit-drop-in does not answer " + line + ", " + NO_DOCKER + ".");
        };
    }

    private Response create(Call call) {
        ContainerSpec spec = new ContainerSpec(call.json());
        Optional<DatabaseImage> database = DatabaseImage.of(spec.image());
        if (database.isPresent() && databases.isPresent() && Settings.linksDatabases()) {
            return databases.get().create(call, spec, database.get());
        }
        Optional<Function<Recipe, Servers>> image = offered(spec.image());
        if (image.isEmpty()) {
            if (real.isPresent()
                    && !Images.prefersDocker(spec.image())
                    && Images.find(spec.image()).isPresent()) {
                Served.announce(spec.image() + " goes to Docker, because Docker runs on the host "
                        + real.get().host() + ".");
            }
            return passOn(call.request(), spec.image());
        }
        ServedContainer container = new ServedContainer(spec, image.get(), containers.values());
        containers.put(container.id(), container);
        creations.put(container.id(), new CopyOnWriteArrayList<>(List.of(call)));
        return Answer.json(Map.of("Id", container.id()));
    }

    private Response serve(ServedContainer container, String action, Call call) {
        try {
            return act(container, action, call);
        } catch (IllegalArgumentException refusal) {
            return real.isPresent() && !container.hasStarted()
                    ? move(container, call, "the testkit refuses " + refusal.getMessage())
                    : Answer.failure("testkit-drop-in refuses for " + container.image() + ": " + refusal.getMessage()
                            + (real.isEmpty() ? ", " + NO_DOCKER : "") + ".");
        } catch (UncheckedIOException e) {
            return Answer.failure("testkit-drop-in cannot start " + container.image() + ": " + e.getMessage());
        }
    }

    private Response act(ServedContainer container, String action, Call call) {
        switch (action) {
            case "GET /json" -> {
                return Answer.json(container.inspection());
            }
            case "GET /logs" -> {
                return Answer.output(container.log());
            }
            case "POST /exec" -> {
                return beginExec(
                        container,
                        call.json().getAsJsonArray("Cmd").asList().stream()
                                .map(JsonElement::getAsString)
                                .toList());
            }
            case "POST /start" -> {
                if (real.isPresent() && container.hasNetwork()) {
                    return move(container, call, "other containers may reach it in its network");
                }
                container.start();
                creations.remove(container.id());
            }
            case "PUT /archive" -> {
                container.receive(call.files());
                Optional.ofNullable(creations.get(container.id())).ifPresent(calls -> calls.add(call));
            }
            case "POST /kill" -> container.stop(ClusterNode::kill);
            case "POST /stop" -> container.stop(ClusterNode::shutdown);
            case "POST /restart" -> {
                container.stop(ClusterNode::shutdown);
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

    private ServedContainer forget(ServedContainer container) {
        containers.remove(container.id());
        creations.remove(container.id());
        return container;
    }

    /** Testcontainers waits for the ports with a loop in the container. They are open when the container has started. */
    private Response beginExec(ServedContainer container, List<String> command) {
        String id = UUID.randomUUID().toString();
        outputs.put(id, String.join(" ", command).contains("/proc/net/tcp") ? "" : container.execute(command));
        return Answer.json(Map.of("Id", id));
    }

    private Response endExec(String id) {
        outputs.remove(id);
        return Answer.json(Map.of("ExitCode", 0, "Running", false));
    }

    /** Creates a container in Docker that this class has created so far, and passes a call on to it. */
    private Response move(ServedContainer container, Call call, String reason) {
        RealDocker docker = real.orElseThrow();
        List<Call> calls = creations.getOrDefault(container.id(), List.of());
        Served.announce(forget(container).image() + " goes to Docker, because " + reason + ".");
        docker.pull(container.image());
        Response created = docker.execute(calls.get(0).request());
        if (created.getStatusCode() >= 300) {
            return created;
        }
        moved.put(container.id(), Answer.read(created).get("Id").getAsString());
        for (Call upload : calls.subList(1, calls.size())) {
            Response stored = docker.execute(renamed(upload.request(), container.id()));
            if (stored.getStatusCode() >= 300) {
                return stored;
            }
            stored.close();
        }
        return docker.execute(renamed(call.request(), container.id()));
    }

    private Request renamed(Request request, String id) {
        return Request.builder()
                .from(request)
                .path(request.path().replace(id, moved.getOrDefault(id, id)))
                .build();
    }

    @Override
    public void close() {}
}
