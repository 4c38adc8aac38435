package io.embeddedcluster.internal.worker;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** The system properties that the workers of this JVM get. Threading: any thread. */
public final class WorkerProperties {
    /** These properties describe one JVM, and not its tests. */
    private static final Set<String> NOT_COPIED = Set.of("sun.java.command", "jdk.boot.class.path.append");

    private static volatile Supplier<Map<String, String>> onlyInWorkers = Map::of;

    private WorkerProperties() {}

    /** Sets the source of the properties in which the workers differ from this JVM. */
    public static void differBy(Supplier<Map<String, String>> properties) {
        onlyInWorkers = properties;
    }

    /** {@return whether the workers get other properties than this JVM has} */
    public static boolean differ() {
        return !onlyInWorkers.get().isEmpty();
    }

    /** {@return the properties for the next exploration} */
    public static Map<String, String> all() {
        Map<String, String> all = new HashMap<>();
        System.getProperties().stringPropertyNames().forEach(name -> all.put(name, System.getProperty(name, "")));
        all.keySet().removeAll(NOT_COPIED);
        all.putAll(onlyInWorkers.get());
        return all;
    }
}
