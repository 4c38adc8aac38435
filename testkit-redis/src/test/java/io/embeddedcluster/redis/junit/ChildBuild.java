package io.embeddedcluster.redis.junit;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.embeddedcluster.internal.jvm.ChildJvm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** The tests of one class in a JVM of their own, with JUnit's launcher and its listeners, as in a build. */
record ChildBuild(boolean isGreen, String output) {

    /**
     * @param folder the working folder
     * @param options of the JVM, which the workers inherit
     */
    static ChildBuild of(Path folder, Class<?> testCase, String... options) throws IOException, InterruptedException {
        Path output = folder.resolve("output.txt");
        List<String> words = new ArrayList<>(List.of(options));
        words.addAll(List.of(
                "-XX:TieredStopAtLevel=1",
                "-Dio.embeddedcluster.internal.explore.plan=true",
                "-cp",
                System.getProperty("java.class.path"),
                ChildBuild.class.getName(),
                testCase.getName()));
        Files.createDirectories(folder.resolve("target")); // for the reports
        Process build = ChildJvm.builder(words)
                .directory(folder.toFile())
                .redirectOutput(output.toFile())
                .start();
        try {
            return new ChildBuild(build.waitFor() == 0, Files.readString(output, StandardCharsets.ISO_8859_1));
        } finally {
            build.destroyForcibly();
        }
    }

    public static void main(String[] arguments) {
        SummaryGeneratingListener results = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(arguments[0]))
                                .build(),
                        results);
        results.getSummary()
                .getFailures()
                .forEach(failure -> System.out.println("FAILED "
                        + failure.getTestIdentifier().getDisplayName() + ": "
                        + failure.getException().getMessage()));
        System.exit(results.getSummary().getFailures().isEmpty() ? 0 : 1);
    }
}
