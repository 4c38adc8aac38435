package io.embeddedcluster.support;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;

/** Runs the tests of a class in a JVM with 256 MB of heap, in the order of their {@code @Order}. The first full heap ends this JVM. */
public final class SmallHeap {

    private SmallHeap() {}

    /** {@return all that the JVM has printed} It fails unless all tests of the class pass. */
    public static String assertPasses(Class<?> testCase) throws IOException, InterruptedException {
        List<String> options = new ArrayList<>(List.of("-XX:TieredStopAtLevel=1", "-Xmx256m"));
        // These properties keep RocketMQ's clients inside of the build.
        System.getProperties().stringPropertyNames().stream()
                .filter(name -> name.startsWith("rocketmq."))
                .forEach(name -> options.add("-D" + name + "=" + System.getProperty(name)));
        ProcessBuilder jvm = OtherJvm.command(SmallHeap.class, options.toArray(String[]::new));
        jvm.command().add("class:" + testCase.getName());
        return OtherJvm.run(jvm);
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
