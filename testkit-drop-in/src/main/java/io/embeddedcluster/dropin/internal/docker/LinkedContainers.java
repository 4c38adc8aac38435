package io.embeddedcluster.dropin.internal.docker;

import com.github.dockerjava.transport.DockerHttpClient.Request;
import com.github.dockerjava.transport.DockerHttpClient.Response;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.embeddedcluster.dropin.internal.image.DatabaseImage;
import io.embeddedcluster.dropin.internal.served.Served;
import io.embeddedcluster.dropin.internal.served.Settings;
import io.embeddedcluster.internal.host.live.HostPort;
import io.embeddedcluster.sql.internal.engine.Login;
import io.embeddedcluster.sql.internal.setup.ContainerDatabase;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Passes requests on to the real Docker, and shows the test the port of a link instead of the port of each database. Threading: any thread. */
final class LinkedContainers {
    private final RealDocker docker;
    private final Map<String, ContainerSpec> specs = new ConcurrentHashMap<>();
    private final Map<String, ContainerDatabase> links = new ConcurrentHashMap<>();

    LinkedContainers(RealDocker docker) {
        this.docker = docker;
    }

    Response create(Call call, ContainerSpec spec, DatabaseImage kind) {
        Optional<String> obstacle = obstacle(spec, kind);
        obstacle.ifPresent(reason -> Served.announce(spec.image() + " gets no link, because " + reason + "."));
        Response created = docker.execute(call.request());
        return obstacle.isPresent()
                ? created
                : withBody(created, body -> specs.put(body.get("Id").getAsString(), spec));
    }

    private Optional<String> obstacle(ContainerSpec spec, DatabaseImage kind) {
        if (!docker.isLocal()) {
            return Optional.of("Docker runs on the host " + docker.host());
        } else if (!Objects.equals(spec.ports().get(kind.port()), 0)) {
            return Optional.of("it does not publish " + kind.port() + " at a random port");
        }
        return Optional.of("its command names TLS")
                .filter(any -> String.join(" ", spec.command()).matches(".*(ssl|secure.transport).*"));
    }

    boolean have(String id) {
        return specs.containsKey(id);
    }

    /** Docker gives a container other ports at each start. */
    Response execute(String id, String action, Request request) {
        ContainerSpec spec = action.equals("DELETE ") ? specs.remove(id) : specs.get(id);
        if (action.matches("DELETE |POST /(kill|stop|restart)")) {
            Optional.ofNullable(links.remove(id)).ifPresent(Served::close);
        }
        Response response = docker.execute(request);
        return spec != null && action.equals("GET /json")
                ? withBody(response, body -> showLink(id, spec, body))
                : response;
    }

    private void showLink(String id, ContainerSpec spec, JsonObject inspection) {
        DatabaseImage kind = DatabaseImage.of(spec.image()).orElseThrow();
        ContainerSpec.at(inspection, "NetworkSettings", "Ports", kind.port() + "/tcp").stream()
                .flatMap(array -> array.getAsJsonArray().asList().stream())
                .map(JsonElement::getAsJsonObject)
                .forEach(binding -> {
                    Login admin = kind.admin(
                            "127.0.0.1:" + binding.get("HostPort").getAsString(),
                            name -> Optional.ofNullable(spec.variables().get(name)));
                    ContainerDatabase link = links.computeIfAbsent(id, first -> {
                        Served.announce(spec.image() + " runs in Docker, behind a link.");
                        return ContainerDatabase.link(admin, spec.hasOnlyOwnData(), Optional.empty(), Settings.seed());
                    });
                    binding.addProperty("HostPort", Integer.toString(HostPort.portOf(link.address())));
                });
    }

    /** @param use can change the body */
    private static Response withBody(Response response, Consumer<JsonObject> use) {
        if (response.getStatusCode() >= 300) {
            return response;
        }
        JsonObject body = Answer.read(response);
        use.accept(body);
        return Answer.text(body.toString());
    }
}
