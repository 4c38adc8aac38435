package io.embeddedcluster.rabbitmq.internal.real;

import io.embeddedcluster.internal.engine.process.ServerProgram;
import io.embeddedcluster.rabbitmq.internal.engine.EngineChoice;
import java.io.File;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * An installation of RabbitMQ.
 *
 * @param script the script that becomes the process of Erlang
 * @param searchPath the {@code PATH} on which the script finds Erlang
 */
record RabbitProgram(Path script, String searchPath) {

    private static final String NAME = "rabbitmq-server";

    // Reference rabbitmq#real-nodes: the program | The testkit takes `rabbitmq-server` from the `PATH`, or from the
    // path in `-Dembeddedrabbit.server`. If it finds none, or on Windows, the test fails
    /**
     * Finds the installation.
     *
     * @throws IllegalArgumentException if the setting names no program
     * @throws IllegalStateException if this machine cannot run a real node
     */
    static RabbitProgram find(Map<String, String> settings) {
        if (!FileSystems.getDefault().supportedFileAttributeViews().contains("posix")) {
            throw new IllegalStateException("engine " + EngineChoice.REAL
                    + " starts its nodes with a shell (expected: Linux or macOS, or the engine " + EngineChoice.EMBEDDED
                    + ")");
        }
        Path found = ServerProgram.find(EngineChoice.SERVER, settings, List.of(NAME), "RabbitMQ 4.2");
        // The wrapper of a Debian package changes the user, so a kill would not reach the node.
        Path wrapped = found.resolveSibling("../lib/rabbitmq/bin/" + NAME);
        return new RabbitProgram(
                ServerProgram.isProgram(wrapped) ? wrapped : found,
                found.getParent() + File.pathSeparator + ServerProgram.searchPath());
    }
}
