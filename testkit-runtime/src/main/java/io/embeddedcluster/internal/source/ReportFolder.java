package io.embeddedcluster.internal.source;

import io.embeddedcluster.internal.library.CacheFolder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/** The folder for the files that a message names, or that the next build reads. It outlasts the build. Threading: any thread. */
public final class ReportFolder {

    /** A worker gets the system properties of the test's JVM, except for its temporary folder, which the testkit deletes. */
    private static final String PROPERTY = ReportFolder.class.getName();

    private ReportFolder() {}

    /** {@return the absolute path for the tests of this JVM} The folder need not exist. */
    public static Path ofTests() {
        return Optional.ofNullable(System.getProperty(PROPERTY))
                .map(Path::of)
                .orElseGet(() -> of(Path.of("").toAbsolutePath()));
    }

    /** Keeps the present folder for all later runs, in this JVM and in its workers. */
    public static void fix() {
        System.setProperty(PROPERTY, ofTests().toString());
    }

    /** {@return the folder for the tests of a module} */
    public static Path of(Path module) {
        if (Files.isDirectory(module.resolve("target"))) {
            return module.resolve("target").resolve("surefire-reports");
        }
        if (Files.isDirectory(module.resolve("build"))) {
            return module.resolve("build").resolve("test-results");
        }
        // Two projects can have tests of the same name.
        String name = UUID.nameUUIDFromBytes(module.toString().getBytes(StandardCharsets.UTF_8))
                .toString();
        return CacheFolder.find()
                .map(cache -> cache.resolve("reports-" + name))
                .orElse(module.resolve("embedded-cluster-reports"));
    }
}
