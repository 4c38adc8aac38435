package io.embeddedcluster.dropin.internal.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.transport.DockerHttpClient;
import com.github.dockerjava.transport.DockerHttpClient.Request;
import io.embeddedcluster.dropin.internal.image.ImageName;
import io.embeddedcluster.dropin.internal.served.Served;
import io.embeddedcluster.dropin.internal.served.UrlDatabases;
import io.embeddedcluster.internal.host.live.HttpEndpoint.Response;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.testcontainers.shaded.com.github.dockerjava.core.DefaultDockerClientConfig;
import org.testcontainers.shaded.com.github.dockerjava.core.DockerClientImpl;

/** Answers the requests of Testcontainers, or passes them on to the real Docker. It opens no port. Threading: any thread. */
final class DockerApi implements DockerHttpClient {
    private static final Pattern OF_CONTAINER = Pattern.compile("(\\w+) /containers//?([\\w.-]+)(.*)");
    private static final Pattern OF_EXEC = Pattern.compile("\\w+ /exec/([\\w-]+)/(start|json)");
    private static final Pattern OF_IMAGE = Pattern.compile("GET /images/(.+)/json");

    private final Placement placement;
    private final Optional<RealContainers> real;
    private final ServedContainers served;

    DockerApi(Optional<RealDocker> docker) {
        placement = new Placement(docker);
        real = docker.map(RealContainers::new);
        served = new ServedContainers(placement, real);
    }

    /** @param hostWithoutDocker only fills the configuration; no request goes there */
    static DockerClient newClient(URI hostWithoutDocker) {
        Optional<RealDocker> docker = RealDocker.find();
        return DockerClientImpl.getInstance(
                docker.map(RealDocker::config)
                        .orElseGet(() -> DefaultDockerClientConfig.createDefaultConfigBuilder()
                                .withDockerHost(hostWithoutDocker.toString())
                                .withDockerTlsVerify(false)
                                .build()),
                new DockerApi(docker));
    }

    @Override
    public Response execute(Request request) {
        String line = Call.line(request);
        Matcher container = OF_CONTAINER.matcher(line);
        Matcher exec = OF_EXEC.matcher(line);
        Matcher image = OF_IMAGE.matcher(line);
        if (line.equals("POST /containers/create")) {
            return create(new Call(request));
        } else if (line.equals("GET /containers/json")) {
            return Answer.with(
                    real.map(docker -> docker.list(request)).orElseGet(() -> Answer.json(List.of())),
                    list -> served.list(new Call(request)).forEach(list.getAsJsonArray()::add));
        } else if (container.matches()) {
            return ofContainer(container.group(2), container.group(1) + " " + container.group(3), request);
        } else if (exec.matches() && served.hasCommand(exec.group(1))) {
            return exec.group(2).equals("start") ? served.outputOf(exec.group(1)) : served.endOf(exec.group(1));
        } else if (image.matches()) {
            return ofImage(
                    request,
                    image.group(1),
                    Map.of("Id", image.group(1), "Created", Instant.now().toString(), "Architecture", "amd64"));
        } else if (line.equals("POST /images/create")) {
            String name = Call.parameter(request, "fromImage").orElse("")
                    + Call.parameter(request, "tag").map(tag -> ":" + tag).orElse("");
            return ofImage(request, name, Map.of("status", "Status: Image is up to date for " + name));
        } else if (real.isPresent() && line.matches("POST /networks/[^/]+/(dis)?connect")) {
            return served.changeNetwork(new Call(request), real.get());
        }
        return real.map(docker -> docker.pass(request)).orElseGet(() -> withoutDocker(line));
    }

    private Response ofContainer(String idOrName, String action, Request request) {
        if (action.equals("POST /start")) {
            UrlDatabases.containerStarts(idOrName);
        }
        Optional<ServedContainer> container = served.find(idOrName);
        return container.isPresent()
                ? served.execute(container.get(), action, new Call(request))
                : real.map(docker -> docker.execute(idOrName, action, request)).orElseGet(Answer::notFound);
    }

    private Response ofImage(Request request, String name, Map<String, String> ofServedImage) {
        ImageName image = ImageName.parse(name);
        return placement.serves(image)
                ? Answer.json(ofServedImage)
                : real.map(docker -> docker.pass(request)).orElseGet(() -> Answer.failure(placement.refusal(image)));
    }

    // Reference drop-in#limits: `Testcontainers.exposeHostPorts` | This method starts a container of its own, so it
    // needs Docker
    private Response create(Call call) {
        ImageName image = new ContainerSpec(call.json()).image();
        if (placement.serves(image)) {
            return served.create(call);
        } else if (real.isEmpty()) {
            return Answer.failure(placement.refusal(image));
        }
        placement
                .reasonForDocker(image)
                .ifPresent(reason -> Served.announce(image + " goes to Docker, because " + reason + "."));
        return real.get().create(call);
    }

    private static Response withoutDocker(String line) {
        return switch (line.replaceFirst("^(DELETE /networks)/.*", "$1")) {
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
            default -> Answer.failure("testkit-drop-in does not answer " + line + ", " + Placement.NO_DOCKER + ".");
        };
    }

    @Override
    public void close() {}
}
