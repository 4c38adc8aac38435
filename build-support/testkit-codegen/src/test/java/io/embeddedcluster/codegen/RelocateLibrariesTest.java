package io.embeddedcluster.codegen;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Relocates Jackson, which has several jars, services, system properties, and classes that it loads by name. */
class RelocateLibrariesTest {

    private static final String JACKSON = "io.embeddedcluster.internal.shaded.com.fasterxml.jackson.";

    @TempDir
    Path relocated;

    @Test
    void libraryWorksWithoutItsOriginal() throws Exception {
        relocate("com.fasterxml.jackson");

        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {relocated.toUri().toURL()}, ClassLoader.getPlatformClassLoader())) {
            Class<?> mapper = loader.loadClass(JACKSON + "databind.ObjectMapper");

            assertThat(mapper.getMethod("writeValueAsString", Object.class)
                            .invoke(mapper.getConstructor().newInstance(), Map.of("a", 1)))
                    .isEqualTo("{\"a\":1}");
        }
        assertThat(relocated.resolve("META-INF")).doesNotExist();
    }

    @Test
    void textsChangeOnlyIfTheyNameAClass() throws IOException {
        relocate("com.fasterxml.jackson");

        assertThat(code("databind.ext.OptionalHandlerFactory")).contains(JACKSON + "databind.ext.DOMSerializer");
        assertThat(code("core.util.BufferRecyclers"))
                .contains("com.fasterxml.jackson.core.util.BufferRecyclers.trackReusableBuffers")
                .doesNotContain(JACKSON);
    }

    @Test
    void missingLibraryIsRefused() {
        assertThatThrownBy(() -> relocate("com.fasterxml.jackson,io.nety"))
                .hasMessage("no jar of the class path has the folder io/nety/");
    }

    private void relocate(String packages) throws IOException {
        RelocateLibraries.main(new String[] {packages, relocated.toString()});
    }

    private String code(String name) throws IOException {
        Path file = relocated.resolve((JACKSON + name).replace('.', '/') + ".class");
        return Files.readString(file, StandardCharsets.ISO_8859_1);
    }
}
