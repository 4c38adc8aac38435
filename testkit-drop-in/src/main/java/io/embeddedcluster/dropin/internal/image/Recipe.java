package io.embeddedcluster.dropin.internal.image;

import io.embeddedcluster.internal.config.SavedText;
import io.embeddedcluster.internal.config.ShownConfigs;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * All that a test has said about one container. An image takes each variable and each file that it understands, and the rest is refused.
 *
 * <p>Threading: one thread.
 */
public final class Recipe {
    /** These variables change nothing that a client sees. */
    private static final String HARMLESS = "TZ|LANG|LC_ALL|BITNAMI_DEBUG|JAVA_(TOOL_OPTIONS|OPTS|ARGS)|JVMFLAGS";

    private final ImageName image;
    private final List<String> command;
    private final Map<String, String> variables;
    private final Map<String, byte[]> files;
    private final Surroundings surroundings;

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
        this.command = List.copyOf(command);
        this.variables = new TreeMap<>(variables);
        this.files = new TreeMap<>(files);
        this.surroundings = surroundings;
        dropVariables(HARMLESS);
    }

    ImageName image() {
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
            throw new IllegalArgumentException(
                    "the command " + ShownConfigs.command(command) + " (expected: the command of the image)");
        }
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

    /** {@return the text of a file that must be in UTF-8} */
    String takeFile(String path) {
        return takeFile(path, UnaryOperator.identity());
    }

    /** @param withoutComments as for {@link SavedText#utf8} */
    String takeFile(String path, UnaryOperator<String> withoutComments) {
        byte[] content = files.remove(path);
        if (content == null) {
            throw new IllegalArgumentException(
                    "the file " + path + " (expected: a file that the test copies into the container)");
        }
        return SavedText.utf8(path, content, withoutComments);
    }

    void requireAllTaken() {
        if (!variables.isEmpty()) {
            throw new IllegalArgumentException(
                    "the variables " + variables.keySet() + " (expected: variables that the testkit knows)");
        }
        if (!files.isEmpty()) {
            throw new IllegalArgumentException(
                    "the files " + files.keySet() + " (expected: only config files that the testkit knows)");
        }
    }
}
