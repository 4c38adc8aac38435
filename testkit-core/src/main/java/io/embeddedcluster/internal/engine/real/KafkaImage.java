package io.embeddedcluster.internal.engine.real;

import io.embeddedcluster.internal.engine.DurationText;
import io.embeddedcluster.internal.engine.EngineException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A Docker image with a Kafka server, laid out as the official image {@code apache/kafka}.
 *
 * <p>The containers share the network and the process ids of this machine. So the testkit treats their servers as child processes.
 *
 * @param name as in {@code apache/kafka:4.1.0}
 */
record KafkaImage(String name) implements KafkaCode {

    /** The setting with the name of the image. */
    static final String NAME = "embeddedcluster.kafka.image";

    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(20);
    private static final Duration DOWNLOAD_LIMIT = Duration.ofMinutes(10);

    // Reference kafka#the-engine-containers: The engine needs the command `docker`. Without Docker, the tests fail.
    /**
     * Downloads the image if this machine does not have it.
     *
     * @throws IllegalStateException if this is not Linux, or if there is no Docker engine
     * @throws IllegalArgumentException if there is no such image
     */
    static KafkaImage find(String name) {
        requireLinux(System.getProperty("os.name"));
        Result engine = docker(ANSWER_LIMIT, "version", "--format", "{{.Server.Version}}");
        if (!engine.isSuccess()) {
            throw new IllegalStateException("there is no Docker engine: " + engine.output());
        }
        if (!docker(ANSWER_LIMIT, "image", "inspect", "--format", "{{.Id}}", name)
                .isSuccess()) {
            Result download = docker(DOWNLOAD_LIMIT, "pull", "--quiet", name);
            if (!download.isSuccess()) {
                throw new IllegalArgumentException(
                        NAME + ": " + name + " (expected: an image that Docker can download): " + download.output());
            }
        }
        return new KafkaImage(name);
    }

    // Reference kafka#the-engine-containers: The test must run on Linux and outside of a container, because the
    // containers share the network, the process ids and a folder with the test.
    // Reference operating-systems#differences: On Windows and macOS, you cannot run a test on real Kafka brokers in
    // Docker: [the engine `containers`](kafka.md#the-engine-containers) fails there.
    /** On other systems, Docker runs in a virtual machine, which has its own network and its own process ids. */
    static void requireLinux(String operatingSystem) {
        if (!operatingSystem.equals("Linux")) {
            throw new IllegalStateException("the engine containers does not run on " + operatingSystem
                    + ", because its containers share the network and the processes of the test"
                    + " (expected: Linux, or the engine kafka)");
        }
    }

    @Override
    public List<String> java(Path folder) {
        return List.of(
                "docker",
                "run",
                "--rm",
                "--interactive",
                "--network=host",
                "--pid=host",
                "--user=" + attribute(folder, "unix:uid") + ":" + attribute(folder, "unix:gid"),
                "--mount=type=bind,source=" + folder + ",target=" + folder,
                "--entrypoint=java",
                name);
    }

    private static Object attribute(Path folder, String name) {
        try {
            return Files.getAttribute(folder, name);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String classPath(Path folder) {
        return "/opt/kafka/libs/*";
    }

    private static Result docker(Duration limit, String... arguments) {
        List<String> line = new ArrayList<>(List.of("docker"));
        line.addAll(List.of(arguments));
        try {
            Path output = Files.createTempFile("embedded-cluster-", ".txt");
            try {
                Process process = new ProcessBuilder(line)
                        .redirectErrorStream(true)
                        .redirectOutput(Redirect.to(output.toFile()))
                        .start();
                if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                    process.destroyForcibly();
                    return new Result(
                            false, String.join(" ", line) + " has not ended within " + DurationText.of(limit));
                }
                return new Result(
                        process.exitValue() == 0,
                        Files.readString(output, StandardCharsets.UTF_8).strip());
            } finally {
                Files.delete(output);
            }
        } catch (IOException e) {
            return new Result(false, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EngineException("interrupted while waiting for Docker", e);
        }
    }

    /** How a Docker command ended. */
    private record Result(boolean isSuccess, String output) {}
}
