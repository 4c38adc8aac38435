package io.embeddedcluster.internal.engine.process;

import io.embeddedcluster.internal.config.JvmSettings;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Finds the program of a real server. */
public final class ServerProgram {

    private ServerProgram() {}

    /**
     * Returns the program of a setting, or else the first program on the {@code PATH}.
     *
     * @param names the names that the program can have, the best name first
     * @param versions the versions that work, in words
     * @throws IllegalArgumentException if the setting names no program
     * @throws IllegalStateException if there is no setting, and no program on the {@code PATH}
     */
    public static Path find(String setting, Map<String, String> settings, List<String> names, String versions) {
        Optional<Path> given = JvmSettings.value(setting, settings).map(Path::of);
        if (given.isPresent() && !isProgram(given.get())) {
            throw new IllegalArgumentException(
                    setting + ": " + given.get() + " (expected: the path of " + String.join(" or ", names) + ")");
        }
        List<String> folders = List.of(searchPath().split(File.pathSeparator, -1));
        return given.or(() -> names.stream()
                        .flatMap(name -> folders.stream()
                                .map(folder -> new File(folder, name))
                                .filter(File::isFile)
                                .map(File::toPath))
                        .filter(ServerProgram::isProgram)
                        .findFirst())
                .orElseThrow(() -> new IllegalStateException("the PATH has no " + String.join(" and no ", names)
                        + " (expected: " + versions + ", or its path in " + setting + ")"))
                .toAbsolutePath();
    }

    /** {@return the variable {@code PATH} of this JVM} */
    public static String searchPath() {
        return Objects.requireNonNullElse(System.getenv("PATH"), "");
    }

    /** {@return whether this JVM can run the file} */
    public static boolean isProgram(Path file) {
        return Files.isRegularFile(file) && Files.isExecutable(file);
    }
}
