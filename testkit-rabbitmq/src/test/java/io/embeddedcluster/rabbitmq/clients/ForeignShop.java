package io.embeddedcluster.rabbitmq.clients;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** A shop in another language. It reads orders from its input, and prints {@code confirmed ORDER} and {@code shipped ORDER}. */
final class ForeignShop extends Shop implements AutoCloseable {

    private final Process process;

    /** @param source the name of a file in {@code src/test/native} */
    ForeignShop(String interpreter, String source, String addresses) throws IOException {
        ProcessBuilder command = new ProcessBuilder(
                        interpreter, Path.of("src", "test", "native", source).toString(), addresses)
                .redirectErrorStream(true);
        command.environment()
                .put(
                        "NODE_PATH",
                        Path.of("target", "node", "node_modules")
                                .toAbsolutePath()
                                .toString());
        process = command.start();
        new Thread(() -> read(source), source).start();
    }

    private void read(String source) {
        try (BufferedReader output = process.inputReader()) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                String[] words = line.split(" ", 2);
                switch (words[0]) {
                    case "confirmed" -> confirmed.add(words[1]);
                    case "shipped" -> shipped.add(words[1]);
                    default -> System.err.println(source + ": " + line);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    void place(String order) throws IOException {
        process.outputWriter().append(order).append('\n').flush();
    }

    @Override
    public void close() {
        // The handle leaves the streams open, so the reader comes to their end.
        process.toHandle().destroyForcibly();
        process.onExit().join();
    }
}
