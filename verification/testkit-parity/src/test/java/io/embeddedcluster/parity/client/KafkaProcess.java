package io.embeddedcluster.parity.client;

import io.embeddedcluster.internal.engine.process.ChildProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Unmodified programs of Kafka 4.4, from its published jars. */
final class KafkaProcess {

    private KafkaProcess() {}

    /** {@return the class path with the jars} */
    static String classPath() throws IOException {
        return Files.readString(Path.of(System.getProperty("realkraft.classpath")))
                .strip();
    }

    /**
     * Starts a program as a separate process.
     *
     * @param output the file for its output
     * @param arguments separated by spaces
     */
    static Process start(Path output, String mainClass, String arguments) throws IOException {
        Stream<String> java = Stream.of(
                ChildProcesses.java(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=error",
                // A worker of Connect logs its port at this level.
                "-Dorg.slf4j.simpleLogger.log.org.apache.kafka.connect.runtime.rest.RestServer=info",
                "-cp",
                classPath(),
                mainClass);
        return new ProcessBuilder(
                        Stream.concat(java, Stream.of(arguments.split(" "))).toList())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }
}
