package io.embeddedcluster.parity.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.internal.engine.process.ChildProcesses;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** ZooKeeper's own command line {@code zkCli}, as a process that reads commands. */
final class ZkCli implements AutoCloseable {

    private final Process process;
    private final PrintWriter in;
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private int seenCount;

    private ZkCli(Process process) {
        this.process = process;
        this.in = new PrintWriter(process.outputWriter(), true);
    }

    /** Starts it with one server, and returns when it is connected. */
    static ZkCli connect(String server) throws IOException {
        Process process = new ProcessBuilder(List.of(
                        ChildProcesses.java(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "org.apache.zookeeper.ZooKeeperMain",
                        "-server",
                        server))
                .redirectErrorStream(true)
                .start();
        ZkCli cli = new ZkCli(process);
        Thread reader = new Thread(cli::read, "zkcli-output");
        reader.setDaemon(true);
        reader.start();
        cli.awaitOutput("state:SyncConnected");
        return cli;
    }

    private void read() {
        try (BufferedReader reader = process.inputReader()) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                lines.add(line);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Enters a command, and waits until the command or a watch prints this text. */
    void type(String command, String answer) {
        in.println(command);
        awaitOutput(answer);
    }

    /** Enters a command without output. */
    void type(String command) {
        in.println(command);
    }

    /** Waits until this text appears in new output. */
    void awaitOutput(String text) {
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(unseen()).as("what zkCli says").anyMatch(line -> line.contains(text)));
        while (!lines.get(seenCount++).contains(text)) {
            // continues after this line
        }
    }

    private List<String> unseen() {
        List<String> present = List.copyOf(lines);
        return present.subList(seenCount, present.size());
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
