package io.embeddedcluster.dropin.internal.docker;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.embeddedcluster.dropin.internal.image.DatabaseImage;
import io.embeddedcluster.dropin.internal.image.ImageName;
import io.embeddedcluster.dropin.internal.served.RefusedPartException;
import io.embeddedcluster.dropin.internal.served.Settings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the request with which Testcontainers creates a container, or a command inside a container. */
record ContainerSpec(JsonObject json) {

    ImageName image() {
        return ImageName.parse(json.get("Image").getAsString());
    }

    private Optional<JsonElement> at(String... path) {
        return at(json, path);
    }

    static Optional<JsonElement> at(JsonObject root, String... path) {
        Optional<JsonElement> element = Optional.of(root);
        for (String name : path) {
            element = element.map(parent -> parent.getAsJsonObject().get(name)).filter(child -> !child.isJsonNull());
        }
        return element;
    }

    private List<String> texts(String... path) {
        return at(path).stream()
                .flatMap(array -> array.getAsJsonArray().asList().stream())
                .map(JsonElement::getAsString)
                .toList();
    }

    private Map<String, JsonElement> members(String... path) {
        return at(path).map(object -> object.getAsJsonObject().asMap()).orElse(Map.of());
    }

    List<String> command() {
        return Stream.concat(texts("Entrypoint").stream(), texts("Cmd").stream())
                .toList();
    }

    Map<String, String> variables() {
        return texts("Env").stream()
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(
                        pair -> pair[0], pair -> pair.length > 1 ? pair[1] : "", (earlier, later) -> later));
    }

    /** {@return the port of this machine for each published port of the container; 0 for any free port} */
    Map<Integer, Integer> ports() {
        Map<Integer, Integer> ports = new TreeMap<>();
        if (at("HostConfig", "PublishAllPorts")
                .filter(JsonElement::getAsBoolean)
                .isPresent()) {
            members("ExposedPorts").keySet().forEach(port -> ports.put(numberOf(port), 0));
        }
        members("HostConfig", "PortBindings").keySet().forEach(port -> ports.put(numberOf(port), fixedPortOf(port)));
        return ports;
    }

    private int fixedPortOf(String port) {
        return at("HostConfig", "PortBindings", port).stream()
                .flatMap(bindings -> bindings.getAsJsonArray().asList().stream())
                .flatMap(binding -> at(binding.getAsJsonObject(), "HostPort").stream())
                .map(JsonElement::getAsString)
                .filter(fixed -> fixed.matches("\\d+"))
                .mapToInt(Integer::parseInt)
                .max()
                .orElse(0);
    }

    private static int numberOf(String port) {
        return Integer.parseInt(port.replaceFirst("/.*", ""));
    }

    String network() {
        return at("HostConfig", "NetworkMode")
                .map(JsonElement::getAsString)
                .filter(mode -> !mode.matches("default|"))
                .orElse("bridge");
    }

    boolean hasNetwork() {
        return !network().equals("bridge");
    }

    boolean isOnHost() {
        return network().equals("host");
    }

    Optional<String> hostName() {
        return at("Hostname").map(JsonElement::getAsString).filter(name -> !name.isEmpty());
    }

    Map<String, JsonElement> labels() {
        return members("Labels");
    }

    /** {@return false if the data can be older than the container, or can serve other JVMs: in a volume, or in a container for reuse} */
    boolean hasOnlyOwnData() {
        return !members("Labels").containsKey("org.testcontainers.hash")
                && Stream.of("Mounts", "VolumesFrom")
                        .flatMap(name -> at("HostConfig", name).stream())
                        .flatMap(array -> array.getAsJsonArray().asList().stream())
                        .findAny()
                        .isEmpty()
                && texts("HostConfig", "Binds").stream()
                        .allMatch(bind -> bind.contains(":" + DatabaseImage.SCRIPTS) || bind.contains(":/etc/"));
    }

    List<String> aliases() {
        return members("NetworkingConfig", "EndpointsConfig").keySet().stream()
                .flatMap(network -> texts("NetworkingConfig", "EndpointsConfig", network, "Aliases").stream())
                .toList();
    }

    // Reference drop-in#all-served-containers: files that you bind or copy into the container | The testkit only reads
    // these files. It only imitates the container's commands, so no command starts a process or writes a file on your
    // machine. But [PostgreSQL](databases.md#refused-statements) runs as a real process
    /** {@return the files of this machine that the test binds into the container, by their paths in the container} */
    Map<String, byte[]> boundFiles() {
        Map<String, byte[]> files = new LinkedHashMap<>();
        for (String bind : texts("HostConfig", "Binds")) {
            Matcher parts = Pattern.compile("(.+):(/[^:]*)(:[\\w,]+)?").matcher(bind);
            String target = parts.matches() ? parts.group(2) : bind;
            if (Settings.ignores(target)) {
                continue;
            }
            boolean isFolder = target.matches("(" + DatabaseImage.SCRIPTS + "|/etc/kafka/secrets)/?");
            if (!parts.matches()
                    || !(isFolder
                            ? Files.exists(Path.of(parts.group(1)))
                            : Files.isRegularFile(Path.of(parts.group(1))))) {
                throw new RefusedPartException(
                        "the volume " + bind + " (expected: a single config file)", List.of(target));
            }
            try (Stream<Path> bound = Files.walk(Path.of(parts.group(1)), 1)) {
                for (Path file : bound.filter(Files::isRegularFile).toList()) {
                    files.put(
                            isFolder ? target.replaceFirst("/?$", "/") + file.getFileName() : target,
                            Files.readAllBytes(file));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return files;
    }
}
