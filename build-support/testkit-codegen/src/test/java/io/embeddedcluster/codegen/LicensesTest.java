package io.embeddedcluster.codegen;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LicensesTest {

    private static final String LIBRARIES = """
            # A comment.

            Coat, Copyright Ann
            License: MIT
            Jars: coat, button
            Folder: coat

            Hat, Copyright Bob
            License: Apache-2.0 AND BSD-3-Clause
            Jars: hat
            Folder: hat

            Shoe, Copyright Eve
            License: Apache-2.0
            Jars: shoe
            Folder: shoe
            """;

    @TempDir
    private Path root;

    @BeforeEach
    void writeRepository() throws IOException {
        Path hat = Files.createDirectories(root.resolve("build-support/licenses/hat"));
        Files.writeString(hat.resolve("LICENSE-ribbon.txt"), "BSD");
        Files.writeString(hat.resolveSibling("libraries.txt"), LIBRARIES);
        Files.writeString(root.resolve("LICENSE"), "Apache");
        Files.writeString(root.resolve("NOTICE"), "Testkit\n");
    }

    @Test
    void programHasTheLicensesOfExactlyTheLibrariesThatItContains() throws IOException {
        Map<String, String> program = program(
                jar("program.jar", "META-INF/MANIFEST.MF", "coat/Coat.class", "coat.so"),
                jar("coat-api-1.0.jar", "coat/Coat.class", "META-INF/LICENSE.txt", "NOTICE", "Notice.class"),
                jar("button-2.jar", "coat.so", "META-INF/license/thread.txt"),
                jar("testkit-libraries-1.jar", "META-INF/licenses/shoe/LICENSE.txt", "META-INF/NOTICE"),
                jar("hat-3.jar", "hat/Hat.class", "META-INF/MANIFEST.MF"),
                jar("left-out-4.jar", "left/Out.class"),
                root);

        assertThat(program.keySet())
                .filteredOn(name -> name.startsWith("META-INF/licenses/"))
                .containsExactly(
                        "META-INF/licenses/coat/button-2/license/thread.txt",
                        "META-INF/licenses/coat/coat-api-1.0/LICENSE.txt",
                        "META-INF/licenses/coat/coat-api-1.0/NOTICE",
                        "META-INF/licenses/shoe/LICENSE.txt");
        assertThat(program)
                .containsEntry("META-INF/licenses/coat/coat-api-1.0/NOTICE", "text of NOTICE")
                .containsEntry("META-INF/LICENSE", "Apache")
                .containsEntry("META-INF/NOTICE", """
                        Testkit

                        Coat, Copyright Ann
                        License: MIT
                        Jars: coat, button
                        Folder: META-INF/licenses/coat

                        Shoe, Copyright Eve
                        License: Apache-2.0
                        Jars: shoe
                        Folder: META-INF/licenses/shoe
                        """);
    }

    @Test
    void programWithAnUnlistedLibraryFailsTheBuild() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> program(
                        jar("program.jar", "META-INF/MANIFEST.MF", "Hatchet.class"),
                        jar("hatchet-1.jar", "Hatchet.class")))
                .withMessageContainingAll("hatchet-1.jar", "build-support/licenses/libraries.txt");
    }

    @Test
    void moduleGetsTheTextsThatItsJarsLack() throws IOException {
        jar("hat-3.jar", "hat/Hat.class");

        Path licenses = module().resolve("META-INF/licenses");

        assertThat(OutputFolder.filesIn(licenses)).hasSize(2);
        assertThat(licenses.resolve("hat/LICENSE.txt")).hasContent("Apache");
        assertThat(licenses.resolve("hat/LICENSE-ribbon.txt")).hasContent("BSD");
    }

    @Test
    void libraryWithoutTheTextOfItsLicenseFailsTheBuild() throws IOException {
        jar("coat-1.jar", "coat/Coat.class", "META-INF/NOTICE");

        assertThatIllegalArgumentException()
                .isThrownBy(this::module)
                .withMessageStartingWith("the jars of coat lack the text of the license MIT");
    }

    private Path module() throws IOException {
        Path output = root.resolve("resources");
        ModuleLicenses.main(new String[] {root.toString(), output.toString(), "--jars", root.toString()});
        return output;
    }

    /** {@return the files of the program after the build step} */
    private Map<String, String> program(Path jar, Path... classPath) throws IOException {
        ProgramLicenses.main(new String[] {
            root.toString(),
            jar.toString(),
            Stream.of(classPath).map(Path::toString).collect(Collectors.joining(File.pathSeparator))
        });
        Map<String, String> files = new TreeMap<>();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (!entry.isDirectory()) {
                    files.put(
                            entry.getName(),
                            new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
                }
            }
        }
        return files;
    }

    private Path jar(String name, String... entries) throws IOException {
        Path jar = root.resolve(name);
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (String entry : entries) {
                zip.putNextEntry(new ZipEntry(entry));
                zip.write(("text of " + entry).getBytes(StandardCharsets.UTF_8));
            }
        }
        return jar;
    }
}
