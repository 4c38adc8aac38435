package io.embeddedcluster.zeromq.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * One socket in a process of another language. The process prints {@code ready}, and then each message that it receives. It sends each line of
 * its input. Spaces separate the frames of a message.
 */
final class ForeignSocket implements AutoCloseable {

    private static final int LIMIT_SECONDS = 30;

    /** {@code .ci/tools} installs the libraries. */
    enum Library {
        PYZMQ("/usr/bin/python3", "peer.py"),
        ZEROMQ_JS("node", "peer.js");

        private final String interpreter;
        private final String source;

        Library(String interpreter, String source) {
            this.interpreter = interpreter;
            this.source = source;
        }
    }

    private final Process process;
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

    /** @param arguments the type of the socket, {@code bind} or {@code connect}, the endpoint, and options as {@code name=value} */
    ForeignSocket(Library library, List<String> arguments) throws IOException {
        List<String> words = new ArrayList<>(List.of(library.interpreter, "src/test/native/" + library.source));
        words.addAll(arguments);
        ProcessBuilder command = new ProcessBuilder(words).redirectErrorStream(true);
        command.environment()
                .put(
                        "NODE_PATH",
                        Path.of("target/node/node_modules").toAbsolutePath().toString());
        process = command.start();
        new Thread(() -> process.inputReader(UTF_8).lines().forEach(lines::add), library.source).start();
    }

    void send(String... messages) throws IOException {
        process.outputWriter(UTF_8)
                .append(String.join("\n", messages))
                .append('\n')
                .flush();
    }

    /** Asserts that these messages are the next messages. */
    void assertReceives(String... messages) throws InterruptedException {
        for (String message : messages) {
            assertThat(lines.poll(LIMIT_SECONDS, TimeUnit.SECONDS))
                    .as("the line before %s", lines)
                    .isEqualTo(message);
        }
    }

    /** Waits for this message, and forgets the messages before it. */
    void skipUntil(String message) throws InterruptedException {
        String line;
        do {
            line = lines.poll(LIMIT_SECONDS, TimeUnit.SECONDS);
            assertThat(line).as("a line before the message %s", message).isNotNull();
        } while (!line.equals(message));
    }

    @Override
    public void close() {
        // The handle leaves the streams open, so the reader comes to their end.
        process.toHandle().destroyForcibly();
        process.onExit().join();
    }
}
