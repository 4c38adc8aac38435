package io.embeddedcluster.codegen;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramJarTest {

    private static final String SCRIPT = "#!/bin/sh\necho started\nexit\n";

    private final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    private final ByteArrayOutputStream problems = new ByteArrayOutputStream();

    @TempDir
    private Path folder;

    @Test
    void aJarWithAScriptInFrontIsAProgramAndCanBeCompiledAgainst() throws Exception {
        Path jar = folder.resolve("program.jar");
        compile("package library; public class Greeting {}", "Greeting");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            for (String name : new String[] {"library/", "library/Greeting.class"}) {
                JarEntry entry = new JarEntry(name);
                entry.setLastModifiedTime(FileTime.fromMillis(0)); // javac reads the rest of this time at the offset
                out.putNextEntry(entry);
                out.write(name.endsWith("/") ? new byte[0] : Files.readAllBytes(folder.resolve(name)));
            }
        }
        Files.delete(folder.resolve("library/Greeting.class"));

        ProgramJar.main(new String[] {
            Files.writeString(folder.resolve("start.sh"), SCRIPT).toString(), jar.toString()
        });

        compile("class User extends library.Greeting {}", "User", "-cp", jar.toString());
        assertThat(Files.readString(jar, StandardCharsets.ISO_8859_1)).startsWith(SCRIPT);
        try (JarFile read = new JarFile(jar.toFile())) {
            assertThat(read.stream()).hasSize(2);
        }
    }

    private void compile(String source, String name, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve(name + ".java"), source);
        String[] arguments = Stream.concat(Stream.of(options), Stream.of("-d", folder.toString(), file.toString()))
                .toArray(String[]::new);
        assertThat(compiler.run(null, null, problems, arguments))
                .as(() -> problems.toString(StandardCharsets.UTF_8))
                .isZero();
    }

    @Test
    void whatIsNoJarIsRefused() throws Exception {
        Path text = Files.writeString(folder.resolve("text"), SCRIPT);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> ProgramJar.main(new String[] {text.toString(), text.toString()}))
                .withMessageStartingWith("no plain zip archive: byte ");
        assertThat(text).hasContent(SCRIPT);
    }
}
