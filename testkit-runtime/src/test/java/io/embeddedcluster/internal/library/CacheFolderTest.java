package io.embeddedcluster.internal.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CacheFolderTest {

    private static final URL RESOURCE =
            Objects.requireNonNull(CacheFolderTest.class.getResource("CacheFolderTest.class"));

    @TempDir
    private Path cache;

    @ParameterizedTest
    @CsvSource({
        "Linux, OTHER, /home/ann/.cache",
        "Mac OS X, OTHER, /home/ann/Library/Caches",
        "Windows 11, OTHER, /home/ann/AppData/Local",
        "Windows 11, LOCALAPPDATA, /chosen",
        "Mac OS X, XDG_CACHE_HOME, /chosen"
    })
    void eachSystemHasItsUsualPlace(String system, String variable, String parent) {
        assertThat(CacheFolder.usualPlace(system, "/home/ann", Map.of(variable, "/chosen")))
                .isEqualTo(new File(parent, "embedded-cluster-testkit"));
    }

    @Test
    void slowerOfTwoUnpackersTakesTheFilesOfTheFaster() throws IOException {
        Path whole = CacheFolder.unpacked(cache, "tool", RESOURCE, (resource, slower) -> {
            Files.writeString(slower.resolve("by"), "slower");
            CacheFolder.unpacked(
                    cache, "tool", resource, (same, faster) -> Files.writeString(faster.resolve("by"), "faster"));
        });

        assertThat(whole.resolve("by")).hasContent("faster");
        assertThat(cache.toFile().listFiles()).containsExactly(whole.toFile());
    }

    @Test
    void failedUnpackerLeavesNothing() {
        assertThatIOException()
                .isThrownBy(() -> CacheFolder.unpacked(cache, "tool", RESOURCE, (resource, folder) -> {
                    Files.writeString(folder.resolve("half"), "");
                    throw new IOException("the disk is full");
                }));

        assertThat(cache).isEmptyDirectory();
    }
}
