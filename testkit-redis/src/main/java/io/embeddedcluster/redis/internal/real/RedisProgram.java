package io.embeddedcluster.redis.internal.real;

import io.embeddedcluster.internal.config.JvmSettings;
import io.embeddedcluster.internal.engine.EngineUnavailableException;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The settings that select the engine, and the search for the program of a real server. */
public final class RedisProgram {

    /** The setting with the name of the engine. */
    public static final String ENGINE = "embeddedredis.engine";

    /** The setting with the path of the program. */
    public static final String SERVER = "embeddedredis.server";

    /** The name of the engine that runs real servers. */
    public static final String REAL = "redis";

    private static final String EMBEDDED = "embedded";

    private RedisProgram() {}

    /** {@return the engine that the settings select} */
    public static String defaultEngine(Map<String, String> settings) {
        return requireEngine(ENGINE, JvmSettings.value(ENGINE, settings).orElse(EMBEDDED));
    }

    /**
     * Returns the name of an engine.
     *
     * @param what the attribute or setting that has the name
     * @throws IllegalArgumentException if there is no such engine
     */
    public static String requireEngine(String what, String name) {
        if (!name.equals(EMBEDDED) && !name.equals(REAL)) {
            throw new IllegalArgumentException(what + ": " + name + " (expected: " + EMBEDDED + " or " + REAL + ")");
        }
        return name;
    }

    /**
     * Returns the program of the setting, or else the first server on the {@code PATH}.
     *
     * @throws IllegalArgumentException if the setting names no program
     * @throws EngineUnavailableException if there is no setting, and no server on the {@code PATH}
     */
    public static Path find(Map<String, String> settings) {
        Optional<Path> given = JvmSettings.value(SERVER, settings).map(Path::of);
        if (given.isPresent() && !isProgram(given.get())) {
            throw new IllegalArgumentException(
                    SERVER + ": " + given.get() + " (expected: the path of redis-server or valkey-server)");
        }
        List<String> folders =
                List.of(Objects.requireNonNullElse(System.getenv("PATH"), "").split(File.pathSeparator, -1));
        return given.or(() -> Stream.of("redis-server", "valkey-server")
                        .flatMap(name -> folders.stream()
                                .map(folder -> new File(folder, name))
                                .filter(File::isFile)
                                .map(File::toPath))
                        .filter(RedisProgram::isProgram)
                        .findFirst())
                .orElseThrow(() -> new EngineUnavailableException(
                        "the PATH has no redis-server and no valkey-server (expected: version 7 or newer, or its path in "
                                + SERVER + ")"))
                .toAbsolutePath();
    }

    private static boolean isProgram(Path file) {
        return Files.isRegularFile(file) && Files.isExecutable(file);
    }
}
