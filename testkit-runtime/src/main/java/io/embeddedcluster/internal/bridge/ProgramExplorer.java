package io.embeddedcluster.internal.bridge;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** The part of the {@link Explorer} that the stand-alone programs call. Threading: the main thread. */
public interface ProgramExplorer {
    /** One execution of the program's test, with clusters of its own. */
    interface Execution extends Trial, AutoCloseable {
        /** Closes the clusters. Threading: any thread. */
        @Override
        void close();
    }

    /**
     * The options of the command {@code explore}, which explains them. An option that the user has not given is null.
     *
     * @param test the command of the test
     */
    record Options(
            String test,
            long seed,
            @Nullable String seconds,
            @Nullable String shard,
            @Nullable String fail,
            @Nullable String outside,
            List<String> except,
            List<String> also,
            int parallelism,
            @Nullable Path accepted) {}

    /** An exploration whose options are valid. */
    interface Prepared {
        /**
         * Explores the test. Scripts take the path of the file from the last line of the standard output, so the verdict goes to the other stream.
         *
         * @param test gets the seed of the clusters
         * @param results the folder for the page and the file for tools
         * @return whether the test has passed
         */
        boolean explore(LongFunction<Execution> test, Path results, PrintWriter out, PrintWriter err);
    }

    /** {@return this part of the explorer on the class path} */
    static ProgramExplorer get() {
        return Bridge.explorer().programs();
    }

    /**
     * Reads the options, and the accepted finds.
     *
     * @throws IllegalArgumentException if an option is wrong
     */
    Prepared prepare(Options options) throws IOException;

    /**
     * Explores a test of the program itself until its first failure, and prints each run. Prints the summary if no run has failed.
     *
     * @param seed 0 for a random seed
     * @return whether a run with faults has failed; empty if the test fails without faults
     */
    Optional<Boolean> exploreOwnTest(
            String name, LongFunction<Execution> test, Duration limit, long seed, PrintWriter out);

    /**
     * Joins files for tools, prints one summary for each test, and writes the page of all explorations into a folder.
     *
     * @param fail as in {@link Options}
     * @return whether all tests have passed
     */
    boolean merge(Set<Path> files, @Nullable String fail, Path folder, PrintWriter out) throws IOException;
}
