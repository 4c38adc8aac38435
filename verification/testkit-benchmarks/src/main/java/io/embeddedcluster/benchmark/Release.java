package io.embeddedcluster.benchmark;

import io.embeddedcluster.benchmark.peer.Peer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The jars of {@link Peer#RELEASE}.
 *
 * @param folder has one jar for each module, such as {@code testkit-core.jar}
 */
record Release(Path folder) {

    private static final Duration LIMIT = Duration.ofMinutes(15);
    private static final Pattern TESTKIT_JAR = Pattern.compile("(testkit-.+?)-\\d+\\.\\d+.*\\.jar");

    /**
     * Builds the jars from the Git history, unless an earlier run has built them.
     *
     * @throws IOException with the end of the output, if the build fails. This ends the benchmark, because no ratio is possible
     */
    static Release build(Path module) throws IOException, InterruptedException {
        Path folder = module.resolve("target").resolve("release-" + Peer.RELEASE_COMMIT);
        if (!Files.isDirectory(folder)) {
            String script = module.resolve("build-release").toString();
            try (WorkFolder log = WorkFolder.create()) {
                log.run(new ProcessBuilder("bash", script, Peer.RELEASE_COMMIT, folder.toString()), LIMIT);
            } catch (IllegalStateException failure) {
                throw new IOException("the build of commit " + Peer.RELEASE_COMMIT + " has no result", failure);
            }
        }
        return new Release(folder);
    }

    /** {@return the class path with the jars of this release instead of today's jars, and without modules that came later} */
    List<String> replaceTestkitIn(List<String> classPath) {
        List<String> replaced = new ArrayList<>();
        for (String entry : classPath) {
            Matcher name = TESTKIT_JAR.matcher(Path.of(entry).getFileName().toString());
            if (!name.matches()) {
                replaced.add(entry);
                continue;
            }
            Path earlier = folder.resolve(name.group(1) + ".jar");
            if (Files.exists(earlier)) {
                replaced.add(earlier.toString());
            }
        }
        return replaced;
    }
}
