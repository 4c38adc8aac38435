package io.embeddedcluster.internal.application;

import io.embeddedcluster.internal.engine.live.LiveNodes;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/** A port on 127.0.0.1 at which another process sends lines, and gets one line for each. Threading: one thread for each connection. */
public final class LinePort implements AutoCloseable {

    /** The key under which a process gets the address at which it reports its effects. */
    public static final String EFFECTS_KEY = "effects.address";

    // Reference programs#effects-of-a-process: Your code connects to the TCP address in the environment variable
    // `EFFECTS_ADDRESS`, sends a line such as `effect shipped order-7`, and waits for the answer `ok`. This adds
    // `order-7` to a list named `shipped`, which your test can [check](../checks.md#effects).
    // Reference programs#effects-of-a-process: A test in another language can report and check effects too. Start the
    // test with the testkit's [`explore` command](../ci.md#explore-a-command), which puts a TCP address into the
    // environment variable `EFFECTS_ADDRESS`. To this address, the test sends [the commands](#checks-and-reports)
    // `effect`, `effects` and `check-effects`, which report, count and check the work.
    /** The command with which a process reports an effect. */
    public static final String EFFECT_USAGE = "effect <list> <name>";

    private static final int MOST_CONNECTIONS = 256;

    private final ServerSocket port =
            new ServerSocket(0, MOST_CONNECTIONS, InetAddress.getAllByName(LiveNodes.ADDRESS)[0]);
    private final Set<Socket> connections = ConcurrentHashMap.newKeySet();
    private final UnaryOperator<String> answers;

    /** Opens the port. Its threads belong to the thread group of the caller. */
    public LinePort(UnaryOperator<String> answers) throws IOException {
        this.answers = answers;
        start(this::accept);
    }

    /** {@return the address as {@code host:port}} */
    public String address() {
        return LiveNodes.ADDRESS + ":" + port.getLocalPort();
    }

    private static void start(Runnable work) {
        Thread thread = new Thread(work, "embedded-cluster-effects");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        try {
            while (!port.isClosed()) {
                Socket connection = port.accept();
                connections.add(connection);
                if (port.isClosed() || connections.size() > MOST_CONNECTIONS) {
                    end(connection);
                } else {
                    start(() -> serve(connection));
                }
            }
        } catch (IOException isClosed) {
            // The port is closed.
        }
    }

    private void serve(Socket connection) {
        try {
            connection.setTcpNoDelay(true);
            Reader in = new BufferedReader(new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8));
            for (String line = Lines.read(in); line != null; line = Lines.read(in)) {
                String answer = answer(line);
                connection.getOutputStream().write((answer + "\n").getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException isGone) {
            // The other process has ended, or the port is closed.
        } finally {
            end(connection);
        }
    }

    private String answer(String line) {
        return Lines.refusal(line).orElseGet(() -> answers.apply(line.strip()));
    }

    private void end(Socket connection) {
        connections.remove(connection);
        closeQuietly(connection);
    }

    private static void closeQuietly(Closeable socket) {
        try {
            socket.close();
        } catch (IOException isClosedAnyway) {
            // No data is lost, because each answer was written before.
        }
    }

    @Override
    public void close() {
        closeQuietly(port);
        connections.forEach(this::end);
    }
}
