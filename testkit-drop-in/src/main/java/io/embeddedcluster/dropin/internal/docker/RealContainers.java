package io.embeddedcluster.dropin.internal.docker;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.dockerjava.transport.DockerHttpClient.Request;
import com.github.dockerjava.transport.DockerHttpClient.Response;
import com.google.gson.JsonElement;
import io.embeddedcluster.dropin.internal.image.ImageName;
import io.embeddedcluster.dropin.internal.served.Settings;
import io.embeddedcluster.internal.bridge.Bridge;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Passes requests on to the real Docker, and shows the test our ports instead of some published ports. Threading: any thread. */
final class RealContainers {
    private final RealDocker docker;
    private final Neighbours neighbours = new Neighbours();
    private final Map<String, ShownPorts> ports = new ConcurrentHashMap<>();

    /** For each container that has moved to Docker, its id there. The test knows only the key. */
    private final Map<String, String> moved = new ConcurrentHashMap<>();

    RealContainers(RealDocker docker) {
        this.docker = docker;
    }

    Response create(Call call) {
        ContainerSpec spec = new ContainerSpec(call.json());
        return Answer.with(docker.execute(call.request()), body -> {
            ports.put(idIn(body), new ShownPorts(docker, Optional.of(spec)));
            if (spec.hasNetwork()) {
                neighbours.add(idIn(body), spec.image(), spec.network());
            }
        });
    }

    /** Lets the workers serve a broker that has come here because of its network, unless another container needs it. */
    void offerToWorkers(ImageName broker) {
        if (Settings.linksAllBrokers()) {
            neighbours.hasMoved(broker);
            Bridge.lasting().giveWorkers(neighbours::settingOfWorkers);
        }
    }

    private static String idIn(JsonElement body) {
        return body.getAsJsonObject().get("Id").getAsString();
    }

    /**
     * Creates a container that the test knows under another id.
     *
     * @param calls its creation, and then its uploads
     * @return the first failure
     */
    Optional<Response> adopt(String id, List<Call> calls) {
        docker.pull(new ContainerSpec(calls.get(0).json()).image());
        for (Call call : calls) {
            Response response = moved.containsKey(id)
                    ? pass(call.request())
                    : Answer.with(create(call), body -> moved.put(id, idIn(body)));
            if (response.getStatusCode() >= 300) {
                return Optional.of(response);
            }
            response.close();
        }
        return Optional.empty();
    }

    Response pass(Request request) {
        return docker.execute(Request.builder()
                .from(request)
                .path(withRealIds(request.path()))
                .build());
    }

    Response changeNetwork(Call call) {
        neighbours.networkChanges();
        byte[] body = withRealIds(call.json().toString()).getBytes(UTF_8);
        return pass(Request.builder()
                .method(Request.Method.POST)
                .path(call.request().path())
                .headers(call.request().headers())
                .bodyBytes(body)
                .build());
    }

    private String withRealIds(String text) {
        return moved.entrySet().stream()
                .filter(ids -> text.contains(ids.getKey()))
                .reduce(text, (changed, ids) -> changed.replace(ids.getKey(), ids.getValue()), (one, other) -> other);
    }

    /** Docker gives a container other ports at each start. */
    Response execute(String id, String action, Request request) {
        String realId = moved.getOrDefault(id, id);
        if (action.matches("DELETE |POST /(kill|stop|restart)")
                && !Call.parameter(request, "signal").orElse("").matches(".*(STOP|CONT|HUP|USR.)")) {
            Optional.ofNullable(action.equals("DELETE ") ? ports.remove(realId) : ports.get(realId))
                    .ifPresent(ShownPorts::close);
        }
        if (action.equals("DELETE ")) {
            neighbours.remove(realId);
        }
        Response response = pass(request);
        return action.equals("GET /json") ? Answer.with(response, this::showPorts) : response;
    }

    /** observed: Podman 4.3 also shows the ports of a stopped container. */
    private void showPorts(JsonElement inspection) {
        if (ContainerSpec.at(inspection.getAsJsonObject(), "State", "Running")
                .filter(JsonElement::getAsBoolean)
                .isEmpty()) {
            return;
        }
        ShownPorts shown =
                ports.computeIfAbsent(idIn(inspection), ofEarlierJvm -> new ShownPorts(docker, Optional.empty()));
        ContainerSpec.at(inspection.getAsJsonObject(), "NetworkSettings", "Ports")
                .ifPresent(all -> all.getAsJsonObject().asMap().forEach((port, bindings) -> {
                    if (port.endsWith("/tcp") && bindings.isJsonArray()) {
                        bindings.getAsJsonArray()
                                .forEach(binding -> shown.replace(
                                        Integer.parseInt(port.replace("/tcp", "")), binding.getAsJsonObject()));
                    }
                }));
    }

    /** Lists containers under the ids that the test knows. */
    Response list(Request request) {
        return Answer.with(
                pass(request),
                list -> list.getAsJsonArray()
                        .forEach(entry -> moved.forEach((known, realId) -> {
                            if (realId.equals(idIn(entry))) {
                                entry.getAsJsonObject().addProperty("Id", known);
                            }
                        })));
    }
}
