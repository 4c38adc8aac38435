package io.embeddedcluster.internal.jvm;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/** The command and the jars of a JVM that this JVM starts. */
public final class ChildJvm {
    /** The options of this JVM have the content of these variables already. */
    private static final List<String> OPTION_VARIABLES =
            List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    private ChildJvm() {}

    /** {@return a command for the Java of this JVM} */
    public static ProcessBuilder builder(List<String> arguments) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        ProcessBuilder builder = new ProcessBuilder(
                        Stream.concat(Stream.of(java), arguments.stream()).toList())
                .redirectErrorStream(true);
        OPTION_VARIABLES.forEach(builder.environment()::remove);
        return builder;
    }

    /** {@return the jar of the agent} The first call for a folder writes it. */
    public static Path agentIn(Path folder) throws IOException {
        Path file = folder.resolve("agent.jar");
        if (!Files.exists(file)) {
            try (InputStream jar = Optional.ofNullable(ChildJvm.class.getResourceAsStream("testkit-agent.jar"))
                    .orElseThrow(() -> new IOException("the jar of testkit-runtime lacks the agent"))) {
                Files.copy(jar, file);
            }
        }
        return file;
    }

    /** {@return a jar that has only a manifest} The first call for a file writes it. */
    public static Path jarOfManifest(Path file, Map<String, String> attributes) throws IOException {
        if (!Files.exists(file)) {
            Manifest manifest = new Manifest();
            manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
            attributes.forEach(manifest.getMainAttributes()::putValue);
            new JarOutputStream(Files.newOutputStream(file), manifest).close();
        }
        return file;
    }
}
