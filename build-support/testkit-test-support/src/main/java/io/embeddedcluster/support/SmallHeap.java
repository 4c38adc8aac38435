package io.embeddedcluster.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;

/** Runs the tests of a class in a JVM with 256 MB of heap, in the order of their {@code @Order}. The first full heap ends this JVM. */
public final class SmallHeap {

    private static final int LIMIT_MINUTES = 5;

    private SmallHeap() {}

    /** {@return all that the JVM has printed} It fails unless all tests of the class pass. */
    public static String assertPasses(Class<?> testCase) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:TieredStopAtLevel=1",
                "-Xmx256m"));
        // These properties keep RocketMQ's clients inside of the build.
        System.getProperties().stringPropertyNames().stream()
                .filter(name -> name.startsWith("rocketmq."))
                .forEach(name -> command.add("-D" + name + "=" + System.getProperty(name)));
        command.addAll(List.of(SmallHeap.class.getName(), "class:" + testCase.getName()));
        Path output = Files.createTempFile("small-heap", ".log");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        Process jvm = builder.start();
        try {
            boolean hasPassed = jvm.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES) && jvm.exitValue() == 0;
            String printed = new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
            assertThat(hasPassed).as("the tests pass:%n%s", printed).isTrue();
            return printed;
        } finally {
            jvm.destroyForcibly().waitFor();
            Files.delete(output);
        }
    }

    /** Runs the tests of a selector such as {@code class:org.example.FloodTestCase}, and prints their failures. */
    public static void main(String[] arguments) {
        EngineExecutionResults results = EngineTestKit.engine("junit-jupiter")
                .configurationParameter(
                        MethodOrderer.DEFAULT_ORDER_PROPERTY_NAME, MethodOrderer.OrderAnnotation.class.getName())
                .selectors(DiscoverySelectors.parse(arguments[0]).orElseThrow())
                .execute();
        Events failed = results.allEvents().failed();
        failed.stream().forEach(event -> {
            System.out.println(event.getTestDescriptor().getDisplayName() + " has failed");
            event.getRequiredPayload(TestExecutionResult.class)
                    .getThrowable()
                    .ifPresent(failure -> failure.printStackTrace(System.out));
        });
        System.exit(failed.count() == 0 && results.testEvents().succeeded().count() > 0 ? 0 : 1);
    }
}
