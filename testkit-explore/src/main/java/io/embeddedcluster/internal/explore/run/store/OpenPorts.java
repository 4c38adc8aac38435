package io.embeddedcluster.internal.explore.run.store;

import io.embeddedcluster.internal.engine.Polling;
import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The TCP ports of all processes of this machine at one moment.
 *
 * @param listeners for each port at which a server listens, a text that differs for a later server at the same port
 * @param connected the own ports of all connections
 */
public record OpenPorts(Map<Integer, String> listeners, Set<Integer> connected) implements Serializable {

    private static final Duration NETSTAT_LIMIT = Duration.ofMinutes(1);

    /** Windows translates the state of a socket, so only the missing port of the peer shows a listener. macOS puts a dot before a port. */
    private static final Pattern SOCKET = Pattern.compile(
            "(?i)\\btcp\\d*\\s[\\s\\d]*?\\s\\S+[.:](?<own>\\d{1,5})\\s+\\S+[.:](?<peer>\\d{1,5}|\\*)(\\s|$)");

    /** Copies the collections. */
    public OpenPorts {
        listeners = Map.copyOf(listeners);
        connected = Set.copyOf(connected);
    }

    /**
     * Asks the operating system.
     *
     * @throws UncheckedIOException if it does not answer
     */
    public static OpenPorts now() {
        try {
            return TcpSocket.areListed() ? ofLinux() : ofNetstat(netstat());
        } catch (IOException e) {
            throw new UncheckedIOException("the testkit cannot list the open ports of this machine: " + e, e);
        }
    }

    private static OpenPorts ofLinux() throws IOException {
        Map<Integer, String> listeners = new HashMap<>();
        Set<Integer> connected = new HashSet<>();
        for (TcpSocket socket : TcpSocket.all()) {
            if (socket.listens()) {
                listeners.merge(socket.local().getPort(), socket.target(), OpenPorts::first);
            } else {
                connected.add(socket.local().getPort());
            }
        }
        return new OpenPorts(listeners, connected);
    }

    /** The last option adds the process on Windows, and the address of the socket on macOS. */
    private static String netstat() throws IOException {
        Path output = Files.createTempFile("embedded-cluster-ports-", ".txt");
        try {
            Process netstat = new ProcessBuilder(
                            System.getProperty("os.name").startsWith("Windows")
                                    ? new String[] {"netstat", "-ano"}
                                    : new String[] {"/usr/sbin/netstat", "-anA"})
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            if (!Polling.awaitAny("netstat has ended", NETSTAT_LIMIT, netstat.onExit()) || netstat.exitValue() != 0) {
                netstat.destroyForcibly();
                throw new IOException("netstat has failed");
            }
            return Files.readString(output, StandardCharsets.ISO_8859_1);
        } finally {
            Files.deleteIfExists(output);
        }
    }

    static OpenPorts ofNetstat(String output) {
        Map<Integer, String> listeners = new HashMap<>();
        Set<Integer> connected = new HashSet<>();
        for (String line : output.lines().toList()) {
            Matcher socket = SOCKET.matcher(line);
            if (socket.find()) {
                int port = Integer.parseInt(socket.group("own"));
                if (socket.group("peer").matches("[0*]")) {
                    listeners.merge(port, line, OpenPorts::first);
                } else {
                    connected.add(port);
                }
            }
        }
        return new OpenPorts(listeners, connected);
    }

    /** A server can have several sockets at its port, and the system lists them in any order. */
    private static String first(String one, String other) {
        return one.compareTo(other) <= 0 ? one : other;
    }
}
