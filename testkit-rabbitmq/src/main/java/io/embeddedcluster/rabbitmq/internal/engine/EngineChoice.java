package io.embeddedcluster.rabbitmq.internal.engine;

import io.embeddedcluster.internal.config.JvmSettings;
import java.util.Map;

/** The settings that select the engine. */
public final class EngineChoice {

    /** The setting with the name of the engine. */
    public static final String ENGINE = "embeddedrabbit.engine";

    /** The setting with the path of the program {@code rabbitmq-server}. */
    public static final String SERVER = "embeddedrabbit.server";

    /** The name of the engine that runs real nodes. */
    public static final String REAL = "rabbitmq";

    /** The name of the engine that runs our own nodes. */
    public static final String EMBEDDED = "embedded";

    private EngineChoice() {}

    /** {@return the engine that the settings select} */
    public static String of(Map<String, String> settings) {
        return require(ENGINE, JvmSettings.value(ENGINE, settings).orElse(EMBEDDED));
    }

    /**
     * Returns the name of an engine.
     *
     * @param what the attribute or setting that has the name
     * @throws IllegalArgumentException if there is no such engine
     */
    public static String require(String what, String name) {
        if (!name.equals(EMBEDDED) && !name.equals(REAL)) {
            throw new IllegalArgumentException(what + ": " + name + " (expected: " + EMBEDDED + " or " + REAL + ")");
        }
        return name;
    }
}
