package io.embeddedcluster.internal.junit.platform;

import java.util.List;
import java.util.stream.Stream;

/** The build tools that call JUnit's launcher. */
public enum BuildTool {
    MAVEN("org.apache.maven.surefire."),
    GRADLE("org.gradle.");

    private final String prefix;

    BuildTool(String prefix) {
        this.prefix = prefix;
    }

    /**
     * {@return whether this tool calls the present listener} Other callers execute a test again after its bug is mended: a tool for continuous testing,
     * or a test with a launcher of its own.
     */
    public boolean isCaller() {
        List<String> callers = Stream.of(Thread.currentThread().getStackTrace())
                .map(StackTraceElement::getClassName)
                .toList();
        return callers.stream().anyMatch(name -> name.startsWith(prefix))
                && callers.stream().noneMatch(name -> name.startsWith("org.junit.platform.engine."));
    }

    /** {@return whether Gradle has started this JVM} */
    public static boolean isJvmOfGradle() {
        return System.getProperty("org.gradle.test.worker") != null;
    }
}
