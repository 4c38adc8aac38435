package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.internal.engine.process.ChildProcesses;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a test in a module of the user's own, in a JVM without a class path. */
@Tag("versions")
class ModulePathTest {

    private static final String MODULE = """
            open module app {
                requires io.embeddedcluster;
                requires io.embeddedcluster.junit5;
                requires org.junit.jupiter.api;
                requires org.junit.platform.launcher;
            }
            """;

    private static final String TEST = """
            package app;

            import io.embeddedcluster.Cluster;
            import io.embeddedcluster.junit5.EmbeddedCluster;
            import org.junit.jupiter.api.Test;

            @EmbeddedCluster
            class ModularTest {
                @Test
                void hasACluster(Cluster cluster) {
                    System.out.println("a cluster of " + cluster.getClass().getModule());
                }
            }
            """;

    private static final String MAIN = """
            package app;

            import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

            import org.junit.platform.engine.TestExecutionResult;
            import org.junit.platform.launcher.*;
            import org.junit.platform.launcher.core.*;

            public class Main {
                public static void main(String... arguments) {
                    LauncherDiscoveryRequest request = LauncherDiscoveryRequestBuilder.request()
                            .selectors(selectClass(ModularTest.class))
                            .build();
                    LauncherFactory.create().execute(request, new TestExecutionListener() {
                        @Override
                        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                            result.getThrowable().ifPresent(Throwable::printStackTrace);
                        }
                    });
                }
            }
            """;

    private static final Map<String, String> SOURCES =
            Map.of("module-info.java", MODULE, "app/ModularTest.java", TEST, "app/Main.java", MAIN);

    /** The libraries that the testkit and JUnit need. The modules of the testkit become jars in this test. */
    private static final Pattern JARS = Pattern.compile(
            "(testkit-(libraries|runtime|explore|core|junit5)|junit-jupiter|junit-platform-(commons|engine|launcher)"
                    + "|opentest4j|apiguardian|jspecify).*\\.jar");

    /** Before the phase "package", and in an IDE, the class path has the compiler's classes, which use the libraries under their own names. */
    private static final boolean IS_RELOCATED =
            Cluster.class.getResource("Cluster.class").getProtocol().equals("jar");

    private static final Pattern ORIGINALS = Pattern.compile("(netty|gson|re2j|asm).*\\.jar");

    @TempDir
    private Path directory;

    private static List<Path> classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(Path::of)
                .toList();
    }

    private static void run(String tool, List<String> arguments) {
        int status = ToolProvider.findFirst(tool)
                .orElseThrow()
                .run(System.out, System.err, arguments.toArray(String[]::new));
        assertThat(status).as("%s %s", tool, arguments).isZero();
    }

    @Test
    void testInAModuleHasACluster() throws Exception {
        assertThat(outputWith(Map.of())).contains("a cluster of module io.embeddedcluster");
    }

    @Test
    void explorationWithALimitNeedsAnOpenEngine() throws Exception {
        assertThat(outputWith(Map.of(
                        "JDK_JAVA_OPTIONS", "-Dembeddedcluster.explore=true -Dembeddedcluster.explore.minutes=1")))
                .contains("the build could lose a bug report", "--add-opens org.junit.jupiter.engine/");
    }

    private String outputWith(Map<String, String> variables) throws Exception {
        Path modules = Files.createDirectory(directory.resolve("modules"));
        for (Path entry : classPath()) {
            String name = entry.getFileName().toString();
            if (JARS.matcher(name).matches()
                    || (!IS_RELOCATED && ORIGINALS.matcher(name).matches())) {
                Files.copy(entry, modules.resolve(entry.getFileName()));
            }
        }
        packageFolders(modules, "testkit-runtime", "io/embeddedcluster/fault/Fault.class");
        packageFolders(modules, "testkit-explore", "io/embeddedcluster/internal/explore/Exploration.class");
        packageFolders(modules, "testkit-core", "io/embeddedcluster/Cluster.class");
        packageFolders(modules, "testkit-junit5", "io/embeddedcluster/junit5/EmbeddedCluster.class");
        compileApplication(modules);

        Path output = directory.resolve("output");
        ProcessBuilder java = new ProcessBuilder(
                        ChildProcesses.java(),
                        "--module-path",
                        modules.toString(),
                        "--add-modules",
                        "org.junit.jupiter.engine" + (IS_RELOCATED ? "" : ",com.google.gson,org.objectweb.asm.commons"),
                        "--module",
                        "app/app.Main")
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        java.environment().putAll(variables);
        Process process = java.start();
        boolean hasEnded = process.waitFor(2, TimeUnit.MINUTES);
        process.destroyForcibly();

        String text = Files.readString(output);
        assertThat(hasEnded).as(text).isTrue();
        assertThat(process.exitValue()).as(text).isZero();
        return text;
    }

    /**
     * Packages a jar with the settings of the pom with this name. The jar contains each folder of the class path in which this file
     * exists.
     */
    private void packageFolders(Path modules, String name, String content) throws IOException {
        List<Path> folders = classPath().stream()
                .filter(entry -> Files.exists(entry.resolve(content)))
                .toList();
        if (folders.isEmpty()) {
            return;
        }
        Matcher moduleName = Pattern.compile("<(Automatic-Module-Name)>(.*)</")
                .matcher(Files.readString(Path.of("..", name, "pom.xml")));
        assertThat(moduleName.find()).isTrue();
        Path manifest = directory.resolve("manifest");
        Files.writeString(manifest, moduleName.group(1) + ": " + moduleName.group(2) + "\n");
        Path jar = modules.resolve(name + ".jar");
        List<String> arguments =
                new ArrayList<>(List.of("--create", "--file", jar.toString(), "--manifest", manifest.toString()));
        folders.forEach(folder -> arguments.addAll(List.of("-C", folder.toString(), ".")));
        run("jar", arguments);
    }

    private void compileApplication(Path modules) throws IOException {
        Path source = Files.createDirectories(directory.resolve("source/app"));
        List<String> arguments =
                new ArrayList<>(List.of("-d", modules.resolve("app").toString(), "--module-path", modules.toString()));
        for (Map.Entry<String, String> file : SOURCES.entrySet()) {
            Path path = Files.writeString(source.resolveSibling(file.getKey()), file.getValue());
            arguments.add(path.toString());
        }
        run("javac", arguments);
    }
}
