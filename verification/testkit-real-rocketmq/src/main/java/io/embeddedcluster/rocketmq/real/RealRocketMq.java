package io.embeddedcluster.rocketmq.real;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A real name server and one real broker, each in a child process with the class path of this JVM. They listen only on 127.0.0.1, and end with this JVM.
 *
 * <p>Threading: one thread.
 */
public final class RealRocketMq implements AutoCloseable {

    private static final int START_MINUTES = 3;

    private static final List<String> OPTIONS = List.of(
            "-Xmx512m",
            "--add-opens=java.base/java.nio=ALL-UNNAMED",
            "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
            "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED",
            "-Drocketmq.namesrv.domain=127.0.0.1",
            "-Dtls.server.mode=disabled",
            "-DbrokerName=broker-a",
            "-DbrokerIP1=127.0.0.1",
            "-DbrokerIP2=127.0.0.1",
            "-DhaListenPort=0",
            // With the defaults, the files take more than 2 GB.
            "-DmappedFileSizeCommitLog=67108864",
            "-DmappedFileSizeConsumeQueue=600000",
            "-DmappedFileSizeTimerLog=1048576",
            "-DmaxHashSlotNum=10000",
            "-DmaxIndexNum=1000000",
            // With the defaults, the broker refuses requests and gives up its registration on a busy machine.
            "-DbrokerFastFailureEnable=false",
            "-DosPageCacheBusyTimeOutMills=600000",
            "-DregisterBrokerTimeoutMills=120000");

    private final List<Process> processes = new ArrayList<>();
    private final String nameServerAddress;
    private final String brokerAddress;

    /**
     * Starts the servers, and returns when both serve clients.
     *
     * @param directory gets all files of the servers; the caller deletes it
     * @param options of both JVMs; {@code -Dname=value} also gives a setting to the servers
     */
    public RealRocketMq(Path directory, List<String> options) throws IOException {
        try {
            Process nameServer = launch("namesrv", directory, options);
            Process broker = launch("broker", directory, options);
            nameServerAddress = awaitAddress(nameServer);
            broker.outputWriter().append(nameServerAddress).append('\n').flush();
            brokerAddress = awaitAddress(broker);
        } catch (IOException | RuntimeException problem) {
            close();
            throw problem;
        }
    }

    private Process launch(String server, Path directory, List<String> options) throws IOException {
        Path home = Files.createDirectory(directory.resolve(server));
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(OPTIONS);
        command.addAll(options);
        command.addAll(List.of("-Duser.home=" + home, "-Djava.io.tmpdir=" + home, "-Drocketmq.home.dir=" + home));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), ServerMain.class.getName(), server));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        processes.add(process);
        return process;
    }

    private static String awaitAddress(Process server) {
        CompletableFuture<String> address = new CompletableFuture<>();
        Thread reader = new Thread(() -> {
            try (BufferedReader output = server.inputReader()) {
                for (String line = output.readLine(); line != null; line = output.readLine()) {
                    if (line.startsWith(ServerMain.READY)) {
                        address.complete(line.substring(ServerMain.READY.length()));
                    } else {
                        System.err.println("real RocketMQ: " + line);
                    }
                }
                address.completeExceptionally(
                        new EOFException("a real server has ended during its start; see its output above"));
            } catch (IOException closed) {
                address.completeExceptionally(closed);
            }
        });
        reader.setDaemon(true);
        reader.start();
        return address.orTimeout(START_MINUTES, TimeUnit.MINUTES).join();
    }

    /** {@return the name server, as {@code host:port}} */
    public String nameServerAddress() {
        return nameServerAddress;
    }

    /** {@return the broker, as {@code host:port}} */
    public String brokerAddress() {
        return brokerAddress;
    }

    /** Kills the servers. */
    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
