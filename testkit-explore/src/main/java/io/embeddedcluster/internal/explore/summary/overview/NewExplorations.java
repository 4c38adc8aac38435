package io.embeddedcluster.internal.explore.summary.overview;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The explorations of this JVM that the page of the build still lacks. Threading: any thread. */
public final class NewExplorations {

    private final Set<Path> unlisted = new TreeSet<>();

    /** Begins without an exploration. */
    public NewExplorations() {}

    /** Takes note of the file for tools that an exploration has just written. */
    public synchronized void add(Path file) {
        unlisted.add(file);
    }

    /** {@return lines for the console; empty if the JVM has explored nothing since the last call} */
    public synchronized List<String> publish() {
        List<Path> files = List.copyOf(unlisted);
        unlisted.clear();
        return files.isEmpty()
                ? List.of()
                : Build.of(Path.of("").toAbsolutePath()).add(files, JobSummary.ofEnvironment());
    }
}
