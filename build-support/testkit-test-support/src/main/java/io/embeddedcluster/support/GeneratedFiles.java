package io.embeddedcluster.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Checks the files of the repository that tests derive from the code, such as the pages of the reference. */
public final class GeneratedFiles {

    private GeneratedFiles() {}

    /** Fails if a file has another text. With {@code -Dreference.rewrite}, writes this text into the file first. */
    public static void assertMatches(Path file, String expected) throws IOException {
        if (System.getProperty("reference.rewrite") != null) {
            Files.writeString(file, expected);
        }
        assertThat(Files.readString(file))
                .as("%s comes from the code; to write it again, run this test with -Dreference.rewrite", file)
                .isEqualTo(expected);
    }
}
