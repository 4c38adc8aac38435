package io.embeddedcluster.dropin.internal.image;

import io.embeddedcluster.dropin.internal.command.Shell;
import io.embeddedcluster.dropin.internal.served.RefusedPartException;
import io.embeddedcluster.dropin.internal.served.Settings;
import io.embeddedcluster.internal.config.SavedText;
import io.embeddedcluster.internal.config.ShownConfigs;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * All that a test has said about one container. An image takes each variable and each file that it understands, and the rest is refused.
 *
 * <p>Threading: one thread.
 */
public final class Recipe {
    /** These variables change nothing that a client sees. */
    private static final String HARMLESS = "TZ|LANG|LC_ALL|BITNAMI_DEBUG|JAVA_(TOOL_OPTIONS|OPTS|ARGS)|JVMFLAGS";

    // Reference drop-in#what-you-can-ignore: `command` | The testkit ignores the start command that your test has set
    // on a container. Its server starts as it would with the default command of the image
    /** The name under which the user ignores the commands with which containers start. */
    static final String COMMAND = "command";

    private final ImageName image;
    private final List<String> command;
    private final Map<String, String> variables;
    private final Map<String, String> allVariables;
    private final Map<String, byte[]> files;
    private final Map<String, byte[]> given;
    private final Surroundings surroundings;
    private final Set<String> tolerated = new TreeSet<>();

    /**
     * Copies the maps.
     *
     * @param command the entrypoint, and then the arguments
     * @param files by their paths in the container
     */
    public Recipe(
            ImageName image,
            List<String> command,
            Map<String, String> variables,
            Map<String, byte[]> files,
            Surroundings surroundings) {
        this.image = image;
        this.command = Settings.ignores(COMMAND) ? List.of() : List.copyOf(command);
        this.variables = new TreeMap<>(variables);
        this.files = new TreeMap<>(files);
        this.surroundings = surroundings;
        given = Map.copyOf(files);
        allVariables = Map.copyOf(variables);
        dropVariables(HARMLESS);
        // Reference drop-in#what-you-can-ignore: the name of an environment variable or a config, or the path of a file
        // or volume in the container | The testkit's server starts without this variable, config, file or volume
        this.variables.keySet().removeIf(Settings::ignores);
        this.files.keySet().removeIf(Settings::ignores);
    }

    /** {@return the image} */
    public ImageName image() {
        return image;
    }

    List<String> command() {
        return command;
    }

    Surroundings surroundings() {
        return surroundings;
    }

    /** Refuses a command that does not match a pattern. A container without a command has the command of its image. */
    void requireCommand(String pattern) {
        if (!command.isEmpty() && !String.join(" ", command).matches(pattern)) {
            throw refusalOfCommand();
        }
    }

    RefusedPartException refusalOfCommand() {
        return new RefusedPartException(
                "the command " + ShownConfigs.command(command) + " (expected: the command of the image)",
                List.of(COMMAND));
    }

    /** {@return the words of the one program that a command with {@code sh -c} starts; otherwise the command} Takes the variables that the line uses. */
    List<String> commandWithoutShell() {
        if (command.size() != 3
                || !command.get(0).matches("(/(usr/)?bin/)?(ba)?sh")
                || !command.get(1).equals("-c")) {
            return command;
        }
        List<String> words = Shell.onlyCommand(command.get(2), allVariables).orElse(command);
        variables.keySet().removeIf(name -> command.get(2).matches("(?s).*\\$\\{?" + Pattern.quote(name) + "\\b.*"));
        return words;
    }

    Optional<String> takeVariable(String name) {
        return Optional.ofNullable(variables.remove(name));
    }

    /** {@return the variables that begin with a prefix, without the prefix} */
    Map<String, String> takeVariables(String prefix) {
        Map<String, String> taken = new TreeMap<>();
        List.copyOf(variables.keySet()).stream()
                .filter(name -> name.startsWith(prefix))
                .forEach(name -> taken.put(name.substring(prefix.length()), variables.remove(name)));
        return taken;
    }

    // Reference drop-in#all-served-containers: settings for folders, logs, heap, cluster id and quorum, such as
    // `log.dirs` | They have no effect, because the testkit's servers keep their data in memory or in a temporary
    // folder. The testkit's Redis refuses to change its folder with `CONFIG SET dir`
    /** Takes the variables that only concern the process of a real server, such as its heap and its log. */
    void dropVariables(String pattern) {
        variables.keySet().removeIf(name -> name.matches(pattern));
    }

    /** {@return the paths of the files that match a pattern, in their order} */
    List<String> paths(String pattern) {
        return files.keySet().stream().filter(path -> path.matches(pattern)).toList();
    }

    /** {@return whether a file has matched} Takes the files whose content does not matter. */
    boolean dropFiles(String pattern) {
        return files.keySet().removeIf(path -> path.matches(pattern));
    }

    // Reference drop-in#refusals-and-errors: a script or config file that is not valid UTF-8 | The testkit does not
    // replace the container, and its message names the invalid line. The testkit accepts invalid bytes only in the
    // comments of `redis.conf` and in the `--` comments of SQL
    // Reference drop-in#refusals-and-errors: invalid UTF-8 in `rabbitmq.conf`, or in an SQL script that names no
    // encoding | The real server would reject this file too. So the testkit reports your mistake, not an unsupported
    // feature
    /** {@return the text of a file that must be in UTF-8} */
    String takeFile(String path) {
        return takeFile(path, UnaryOperator.identity());
    }

    /** @param withoutComments as for {@link SavedText#utf8} */
    String takeFile(String path, UnaryOperator<String> withoutComments) {
        return SavedText.utf8(path, takeBytes(path), withoutComments);
    }

    // Reference drop-in#refusals-and-errors: a misspelled name of a variable or config, or a reference to a file that
    // you have forgotten to copy | The testkit treats this like an unsupported feature, because it cannot know whether
    // the real image has this name or file. So the container needs Docker
    byte[] takeBytes(String path) {
        byte[] content = given.get(path);
        files.remove(path);
        if (content == null) {
            throw new IllegalArgumentException(
                    "the file " + path + " (expected: a file that the test copies into the container)");
        }
        return content;
    }

    // Reference drop-in#all-served-containers: settings for threads, buffers and metrics, and client settings such as
    // `acks` in a broker's config | If you have Docker, such a container runs there. Without Docker, the testkit
    // replaces it, ignores these settings, and prints their names at the start
    /** Notes parts that the servers lack, and that hardly any test needs. If there is a Docker, it runs such a container. */
    void tolerate(Collection<String> names) {
        names.stream().filter(name -> !Settings.ignores(name)).forEach(tolerated::add);
    }

    /** Takes and tolerates the variables whose {@code name=value} matches a pattern. */
    void tolerateVariables(String pattern) {
        List<String> names = variables.keySet().stream()
                .filter(name -> (name + "=" + variables.get(name)).matches(pattern))
                .toList();
        names.forEach(variables::remove);
        tolerate(names);
    }

    /** {@return the tolerated parts} */
    public Set<String> tolerated() {
        return tolerated;
    }

    // Reference drop-in#containers-that-run-in-docker: Kafka with SASL or TLS, a KRaft controller without a broker, the
    // `KafkaContainer` of Testcontainers 1.16 and 1.17, a Redis Cluster, or a container with settings for threads or
    // buffers | The testkit's servers support these features only in part, so the real server is the safer choice
    /** Leaves the container to Docker if there is a Docker, because the servers have only a part of this feature. */
    void preferDocker(String feature) {
        if (surroundings.hasDocker()) {
            throw new IllegalArgumentException(feature + " if there is a Docker");
        }
    }

    // Reference drop-in#refusals-and-errors: an environment variable, file, volume or command that this page does not
    // list | The testkit does not replace the container with its own server, so the container needs Docker. The message
    // prints the setting that [ignores the unsupported part](#what-you-can-ignore)
    void requireAllTaken() {
        List<String> rest = Stream.concat(variables.keySet().stream(), files.keySet().stream())
                .toList();
        if (!rest.isEmpty()) {
            throw new RefusedPartException(
                    variables.isEmpty()
                            ? "the files " + rest + " (expected: only config files that the testkit knows)"
                            : "the variables " + variables.keySet()
                                    + (files.isEmpty() ? "" : " and the files " + files.keySet())
                                    + " (expected: variables that the testkit knows)",
                    rest);
        }
        if (!tolerated.isEmpty() && surroundings.hasDocker()) {
            throw new RefusedPartException(tolerated + ", which would have no effect", tolerated);
        }
    }
}
