package io.embeddedcluster.benchmark.peer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Real servers in child processes, with their files in one directory. */
abstract class ServerProcesses implements Servers {

    final Path directory;
    final List<Integer> ports = new ArrayList<>();
    final List<Process> processes = new ArrayList<>();

    ServerProcesses() throws IOException {
        this.directory = Files.createTempDirectory("servers");
    }

    static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    final void launch(ProcessBuilder builder, Path log) throws IOException {
        processes.add(
                builder.redirectErrorStream(true).redirectOutput(log.toFile()).start());
    }

    /** The limit of the JVM is the deadline of this wait. */
    final void await(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            if (!processes.stream().allMatch(Process::isAlive)) {
                throw new IllegalStateException("a server has ended during its start");
            }
            Thread.sleep(5);
        }
    }

    @Override
    public final String addresses() {
        return String.join(",", ports.stream().map(port -> "127.0.0.1:" + port).toList());
    }

    @Override
    public final void close() {
        try {
            for (Process process : processes) {
                process.destroyForcibly().waitFor(10, TimeUnit.SECONDS);
            }
            try (Stream<Path> files = Files.walk(directory)) {
                files.sorted(Comparator.reverseOrder())
                        .forEach(file -> file.toFile().delete());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
