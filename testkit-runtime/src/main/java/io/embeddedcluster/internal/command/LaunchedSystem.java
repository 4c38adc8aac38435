package io.embeddedcluster.internal.command;

import io.embeddedcluster.world.RunningCluster;
import java.util.List;

/**
 * The options with which a stand-alone program starts one system, as fields with picocli's annotations. The JDK's {@code ServiceLoader} finds the
 * systems for {@link WorldProgram}.
 *
 * <p>Only the testkit implements this interface. Threading: the main thread.
 */
public interface LaunchedSystem {

    /**
     * Starts the cluster that the options describe.
     *
     * @param seed not 0
     * @param hasHistory whether the nodes record what clients do
     */
    Launched start(long seed, boolean hasHistory);

    /**
     * A running cluster of a program.
     *
     * @param lines the addresses of the cluster, as {@code key=value}
     * @param commands the commands that only this system has
     */
    record Launched(RunningCluster cluster, List<String> lines, CommandTable commands) {}
}
