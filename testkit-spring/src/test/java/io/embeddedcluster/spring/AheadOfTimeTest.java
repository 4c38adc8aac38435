package io.embeddedcluster.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.internal.engine.process.ChildProcesses;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.springframework.aot.generate.FileSystemGeneratedFiles;
import org.springframework.aot.generate.GeneratedFiles.Kind;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.aot.TestContextAotGenerator;

/** Spring can write the beans of a test's application context as code, as it does for native images. The cluster still starts. */
@Tag("slow")
class AheadOfTimeTest {

    @SpringBootTest(classes = Shop.class)
    @EmbeddedCluster(topics = @Topic(name = "orders"))
    static class ShopTestCase {

        @Test
        void takesOrders(@Autowired Shop shop, Cluster cluster) {
            shop.order("a coat");
            cluster.await().until("the coat is taken", () -> shop.taken().contains("a coat"));
        }
    }

    @Test
    void contextOfGeneratedCodeHasItsCluster(@TempDir Path folder) throws IOException, InterruptedException {
        Path sources = folder.resolve("sources");
        Path classes = folder.resolve("classes");
        new TestContextAotGenerator(new FileSystemGeneratedFiles(kind -> kind == Kind.SOURCE ? sources : classes))
                .processAheadOfTime(Stream.of(ShopTestCase.class));
        String classPath = classes + File.pathSeparator + System.getProperty("java.class.path");
        compile(sources, classes, classPath);

        Path output = folder.resolve("output");
        Process run = new ProcessBuilder(
                        ChildProcesses.java(),
                        "-XX:TieredStopAtLevel=1",
                        "-Dspring.aot.enabled=true",
                        "-cp",
                        classPath,
                        AheadOfTimeTest.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        boolean hasEnded = run.waitFor(2, TimeUnit.MINUTES);
        run.destroyForcibly();

        assertThat(output).content().contains("1 test succeeded");
        assertThat(hasEnded).isTrue();
        assertThat(run.exitValue()).isZero();
    }

    private static void compile(Path sources, Path classes, String classPath) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("-d", classes.toString(), "-cp", classPath, "-nowarn"));
        try (Stream<Path> files = Files.walk(sources)) {
            files.filter(Files::isRegularFile).map(Path::toString).forEach(arguments::add);
        }
        int result = ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new));
        assertThat(result).isZero();
    }

    /** Runs the test case in a JVM that uses the generated code. */
    public static void main(String[] none) {
        SummaryGeneratingListener results = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(ShopTestCase.class))
                                .build(),
                        results);
        results.getSummary().printFailuresTo(new PrintWriter(System.out, true, StandardCharsets.UTF_8));
        System.out.println(results.getSummary().getTestsSucceededCount() + " test succeeded");
        System.exit(0); // build tools do this too, because otherwise Spring keeps the application running
    }
}
