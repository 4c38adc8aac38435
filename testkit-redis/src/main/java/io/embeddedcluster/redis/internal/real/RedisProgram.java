package io.embeddedcluster.redis.internal.real;

import io.embeddedcluster.internal.config.JvmSettings;
import io.embeddedcluster.internal.engine.process.ServerProgram;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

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

    // Reference redis#real-servers: The testkit takes the server's executable from the `PATH`, or from
    // `-Dembeddedredis.server`. The server must have version 7 or newer. If the executable is missing, the test fails.
    /**
     * Returns the program of the setting, or else the first server on the {@code PATH}.
     *
     * @throws IllegalArgumentException if the setting names no program
     * @throws IllegalStateException if there is no setting, and no server on the {@code PATH}
     */
    public static Path find(Map<String, String> settings) {
        return ServerProgram.find(SERVER, settings, List.of("redis-server", "valkey-server"), "version 7 or newer");
    }
}
