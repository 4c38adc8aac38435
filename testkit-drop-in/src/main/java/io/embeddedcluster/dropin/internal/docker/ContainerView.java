package io.embeddedcluster.dropin.internal.docker;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.embeddedcluster.dropin.internal.image.ImageName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A served container at one moment, as Docker shows containers.
 *
 * @param ports the port of this machine for each published port
 */
record ContainerView(Identity identity, String status, int exitCode, Instant startedAt, Map<Integer, Integer> ports) {
    boolean isRunning() {
        return status.matches("running|paused");
    }

    /** {@return the answer of {@code docker inspect}} */
    Map<String, Object> inspection(String error) {
        Map<String, Object> bindings = new LinkedHashMap<>();
        ports.forEach((port, published) ->
                bindings.put(port + "/tcp", List.of(Map.of("HostIp", "127.0.0.1", "HostPort", published.toString()))));
        Map<String, Object> state = Map.of(
                "Status",
                status,
                "Running",
                isRunning(),
                "Paused",
                status.equals("paused"),
                "ExitCode",
                exitCode,
                "Error",
                error,
                "StartedAt",
                startedAt.toString(),
                "FinishedAt",
                "0001-01-01T00:00:00Z",
                "Health",
                Map.of("Status", status.equals("running") ? "healthy" : "unhealthy"));
        JsonObject config = identity.spec().json().deepCopy();
        config.addProperty("Hostname", identity.hostName());
        return Map.of(
                "Id",
                identity.id(),
                "Name",
                "/" + identity.name(),
                "Image",
                identity.spec().image().toString(),
                "State",
                state,
                "Config",
                config,
                "HostConfig",
                Objects.requireNonNullElseGet(config.remove("HostConfig"), JsonObject::new),
                "NetworkSettings",
                Map.of("Ports", bindings, "IPAddress", identity.address(), "Networks", networks()));
    }

    private Map<String, Object> networks() {
        ContainerSpec spec = identity.spec();
        return Map.of(
                spec.network(),
                Map.of("NetworkID", spec.network(), "IPAddress", identity.address(), "Aliases", spec.aliases()));
    }

    /** {@return an entry of {@code docker ps}} */
    JsonElement summary() {
        List<Object> published = new ArrayList<>();
        ports.forEach((port, outer) ->
                published.add(Map.of("IP", "127.0.0.1", "PrivatePort", port, "PublicPort", outer, "Type", "tcp")));
        return new Gson()
                .toJsonTree(Map.of(
                        "Id",
                        identity.id(),
                        "Names",
                        List.of("/" + identity.name()),
                        "Image",
                        identity.spec().image().toString(),
                        "Labels",
                        identity.spec().labels(),
                        "State",
                        status,
                        "Status",
                        isRunning() ? "Up" : "Exited (" + exitCode + ")",
                        "Created",
                        startedAt.getEpochSecond(),
                        "Ports",
                        published,
                        "NetworkSettings",
                        Map.of("Networks", networks())));
    }

    /** {@return whether {@code docker ps} shows the container} It must have all labels, and one value of each other filter. */
    boolean isListed(Call call) {
        JsonObject filters =
                JsonParser.parseString(call.parameter("filters").orElse("{}")).getAsJsonObject();
        return (isRunning()
                        || filters.has("status")
                        || call.parameter("all").orElse("").matches("true|1"))
                && filters.entrySet().stream().allMatch(filter -> {
                    Stream<String> values =
                            filter.getValue().getAsJsonArray().asList().stream().map(JsonElement::getAsString);
                    return filter.getKey().equals("label")
                            ? values.allMatch(this::hasLabel)
                            : values.anyMatch(value -> passes(filter.getKey(), value));
                });
    }

    private boolean hasLabel(String wanted) {
        return identity.spec().labels().entrySet().stream()
                .anyMatch(label -> wanted.equals(label.getKey())
                        || wanted.equals(label.getKey() + "=" + label.getValue().getAsString()));
    }

    private boolean passes(String filter, String value) {
        return switch (filter) {
            case "id" -> identity.id().startsWith(value);
            case "name" ->
                Stream.of(identity.name(), "/" + identity.name())
                        .anyMatch(Pattern.compile(value).asPredicate());
            case "status" -> status.equals(value);
            case "ancestor" -> identity.spec().image().equals(ImageName.parse(value));
            case "network" -> identity.spec().network().equals(value);
            default -> false;
        };
    }
}
