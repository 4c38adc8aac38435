package io.embeddedcluster.internal.junit.platform;

import java.util.List;
import java.util.stream.Stream;

/** The build tools that call JUnit's launcher. */
public enum BuildTool {
    MAVEN("org.apache.maven.surefire."),
    GRADLE("org.gradle.");

    private static final boolean IS_SUREFIRE_2 =
            BuildTool.class.getResource("/org/apache/maven/surefire/providerapi/AbstractProvider.class") != null;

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

    /** {@return whether the build passes although the engine of JUnit has failed} observed: Surefire 2.22.2 does so. Surefire 3 has moved this class. */
    public static boolean ignoresFailureOfEngine() {
        return IS_SUREFIRE_2;
    }
}
