package io.embeddedcluster.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.embeddedcluster.internal.engine.process.ChildProcesses;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.testkit.engine.EngineTestKit;

/** Runs a test case in another JVM, whose class path lacks some libraries. */
final class ReducedJvm {

    private ReducedJvm() {}

    /** @param isMissing gets each entry of this JVM's class path */
    static void requirePasses(Class<?> testCase, Predicate<Path> isMissing) throws IOException, InterruptedException {
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !isMissing.test(Path.of(entry)))
                .collect(Collectors.joining(File.pathSeparator));
        String java = ChildProcesses.java();
        Process test = new ProcessBuilder(
                        java,
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        classPath,
                        ReducedJvm.class.getName(),
                        testCase.getName())
                .redirectErrorStream(true)
                .start();
        String output = new String(test.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(test.waitFor()).as(output).isZero();
    }

    /** Runs the test case, which has one test. */
    public static void main(String[] testCase) {
        EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(testCase[0]))
                .execute()
                .allEvents()
                .debug()
                .assertStatistics(events -> events.failed(0).succeeded(3));
    }
}
