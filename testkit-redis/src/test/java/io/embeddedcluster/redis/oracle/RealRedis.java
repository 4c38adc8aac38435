package io.embeddedcluster.redis.oracle;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;

/** A real Redis server without persistence, in a process of its own. */
final class RealRedis implements AutoCloseable {

    private final Path folder;
    private final Process process;

    /** @param options for the command line of the server */
    RealRedis(String... options) throws IOException {
        this("redis-server", List.of(options));
    }

    /** {@return a server for what is new in 7.4} */
    static RealRedis newer() throws IOException {
        return new RealRedis("redis-server-7.4", List.of());
    }

    private RealRedis(String program, List<String> options) throws IOException {
        folder = Files.createTempDirectory("redis");
        List<String> command = new ArrayList<>(List.of(
                program,
                "--port",
                "0",
                "--unixsocket",
                socket().toString(),
                "--slowlog-log-slower-than",
                "-1",
                "--save",
                "",
                "--dir",
                folder.toString()));
        command.addAll(options);
        process = start(command);
        Awaitility.await().atMost(Duration.ofSeconds(10)).until(() -> Files.exists(socket()));
    }

    private Process start(List<String> command) throws IOException {
        try {
            return new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(Redirect.to(folder.resolve("log").toFile()))
                    .start();
        } catch (IOException e) {
            deleteFolder();
            throw new IOException(command.get(0) + " is not on the PATH; '.ci/run deep comparisons' installs it", e);
        }
    }

    private Path socket() {
        return folder.resolve("socket");
    }

    SocketAddress address() {
        return UnixDomainSocketAddress.of(socket());
    }

    @Override
    public void close() throws IOException {
        process.destroyForcibly().onExit().join();
        deleteFolder();
    }

    private void deleteFolder() throws IOException {
        try (var files = Files.list(folder)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(folder);
    }
}
