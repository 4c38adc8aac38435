package io.embeddedcluster.codegen;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;

class LinkClassesTest {

    private static final String PACKAGE = "io/embeddedcluster/codegen";

    @TempDir
    Path compiled;

    @TempDir
    Path linked;

    @BeforeEach
    void copySample() throws IOException {
        Path folder = Files.createDirectories(compiled.resolve(PACKAGE));
        try (DirectoryStream<Path> sample =
                Files.newDirectoryStream(Path.of("target/test-classes", PACKAGE), "LinkedSample*")) {
            for (Path file : sample) {
                Files.copy(file, folder.resolve(file.getFileName()));
            }
        }
    }

    @Test
    void linkedCodeHasTheResultsOfTheJvm() throws Exception {
        link();

        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {linked.toUri().toURL()}, null)) {
            Callable<?> sample = (Callable<?>) loader.loadClass(LinkedSample.class.getName())
                    .getConstructor()
                    .newInstance();

            assertThat(sample.call()).isEqualTo(new LinkedSample().call());
        }
    }

    @Test
    void theJvmLinksOnlyTextsAndSerializableLambdas() throws IOException {
        link();

        assertThat(dynamicCalls(compiled)).contains("metafactory get", "bootstrap equals", "bootstrap hashCode");
        assertThat(dynamicCalls(linked))
                .containsOnly(
                        "altMetafactory get", "bootstrap toString", "makeConcatWithConstants makeConcatWithConstants");
    }

    @Test
    void resourcesAreCopiedAndFilesOfAnEarlierBuildAreDeleted() throws IOException {
        Files.writeString(compiled.resolve("settings.properties"), "a=b");
        Path stale = Files.writeString(linked.resolve("Removed.class"), "");

        link();

        assertThat(linked.resolve("settings.properties")).hasContent("a=b");
        assertThat(stale).doesNotExist();
    }

    @Test
    void onlyChangedFilesAreWrittenAgain() throws IOException {
        Files.writeString(compiled.resolve("settings.properties"), "a=b");
        link();
        Path unchanged =
                Files.setLastModifiedTime(linked.resolve(PACKAGE + "/LinkedSample.class"), FileTime.fromMillis(0));
        Files.writeString(compiled.resolve("settings.properties"), "a=c");

        link();

        assertThat(Files.getLastModifiedTime(unchanged).toMillis()).isZero();
        assertThat(linked.resolve("settings.properties")).hasContent("a=c");
    }

    private void link() throws IOException {
        LinkClasses.main(new String[] {compiled.toString(), linked.toString(), "io.netty"});
    }

    private static List<String> dynamicCalls(Path classes) throws IOException {
        List<String> calls = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(classes.resolve(PACKAGE))) {
            for (Path file : files) {
                ClassNode type = new ClassNode();
                new ClassReader(Files.readAllBytes(file)).accept(type, 0);
                type.methods.forEach(method -> method.instructions.forEach(instruction -> {
                    if (instruction instanceof InvokeDynamicInsnNode call) {
                        calls.add(call.bsm.getName() + " " + call.name);
                    }
                }));
            }
        }
        return calls;
    }
}
