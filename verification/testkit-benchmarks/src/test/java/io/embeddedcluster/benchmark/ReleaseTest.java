package io.embeddedcluster.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReleaseTest {

    @Test
    void classPathKeepsLibrariesAndNoJarOfTodaysTestkit(@TempDir Path folder) throws IOException {
        Path earlier = Files.createFile(folder.resolve("testkit-junit5.jar"));

        List<String> classPath = new Release(folder)
                .replaceTestkitIn(List.of(
                        "lib/kafka-clients-4.4.0.jar",
                        "target/testkit-junit5-0.1.0-SNAPSHOT.jar",
                        "target/testkit-later-0.1.0-SNAPSHOT.jar"));

        assertThat(classPath).containsExactly("lib/kafka-clients-4.4.0.jar", earlier.toString());
    }
}
