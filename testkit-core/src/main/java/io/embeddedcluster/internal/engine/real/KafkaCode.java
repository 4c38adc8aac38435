package io.embeddedcluster.internal.engine.real;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The source of the code of the Kafka servers: jars on this machine, or a Docker image. */
interface KafkaCode {

    /**
     * Returns the command that runs {@code java} for a server. It must pass on its standard input.
     *
     * @param folder with the files of the servers, which the server must read and write
     */
    List<String> java(Path folder);

    /**
     * Returns the class path of a server, as this command finds it.
     *
     * @param folder as above; this method may write a file there
     */
    String classPath(Path folder) throws IOException;

    /** {@return a likely reason why a server with this code does not start, and what to do} */
    default Optional<String> suspectedFlaw() {
        return Optional.empty();
    }
}
