package io.embeddedcluster.internal.explore.run.worker;

import io.embeddedcluster.internal.bridge.Bridge;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** The system properties that the workers of this JVM get. Threading: any thread. */
public final class WorkerProperties {
    /** These properties describe one JVM, and not its tests. */
    private static final Set<String> NOT_COPIED = Set.of("sun.java.command", "jdk.boot.class.path.append");

    private WorkerProperties() {}

    /** {@return whether the workers get other properties than this JVM has} */
    public static boolean differ() {
        return !Bridge.lasting().propertiesOfWorkers().isEmpty();
    }

    /** {@return the properties for the next exploration} */
    public static Map<String, String> all() {
        Map<String, String> all = new HashMap<>();
        System.getProperties().stringPropertyNames().forEach(name -> all.put(name, System.getProperty(name, "")));
        all.keySet().removeAll(NOT_COPIED);
        all.putAll(Bridge.lasting().propertiesOfWorkers());
        return all;
    }
}
