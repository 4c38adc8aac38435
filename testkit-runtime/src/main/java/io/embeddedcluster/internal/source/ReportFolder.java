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

    // Reference settings#the-folder-of-the-reports: a folder `target` | `target/surefire-reports`
    // Reference settings#the-folder-of-the-reports: a folder `build`, and no folder `target` | `build/test-results`
    // Reference settings#the-folder-of-the-reports: neither `target` nor `build` | a folder `reports-…` in [the
    // testkit's cache folder](operating-systems.md#files). Each build of the project uses the same folder. If there is
    // no cache folder, the testkit uses `embedded-cluster-reports` in the working directory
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
