package io.embeddedcluster.dropin.internal.command;

import io.embeddedcluster.internal.config.SavedText;
import io.embeddedcluster.internal.host.live.HostPort;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * One call of a program.
 *
 * @param arguments without the name of the program
 * @param input the output of the program before a pipe
 */
public record Invocation(List<String> arguments, String input, Inside inside) {
    /**
     * The container as its programs see it.
     *
     * @param names the names of its own host
     * @param addresses the address on this machine for each port of the container
     */
    public record Inside(
            Map<String, String> variables,
            Map<String, byte[]> files,
            List<String> names,
            Map<Integer, String> addresses) {}

    Optional<String> variable(String name) {
        return Optional.ofNullable(inside.variables().get(name));
    }

    String file(String path) {
        byte[] content = inside.files().get(path);
        if (content == null) {
            throw new IllegalArgumentException(
                    "the file " + path + " (expected: a file that the test copies into the container)");
        }
        return SavedText.utf8(path, content, UnaryOperator.identity());
    }

    // Reference drop-in#commands: An imitated program, such as `redis-cli`, can connect only to the server of the
    // container in which you run it.
    /** {@return the address on this machine; empty if the container does not listen on the port} A program never reaches another host. */
    Optional<String> server(String host, String port) {
        if (!host.matches("|localhost|127\\.0\\.0\\.1|0\\.0\\.0\\.0|/.*")
                && !inside.names().contains(host)) {
            throw new IllegalArgumentException("the host " + host + " (expected: the container itself)");
        }
        return Optional.ofNullable(inside.addresses().get(Integer.valueOf(port)));
    }

    /** {@return the {@link #server} for the first address of a value of {@code --bootstrap-server}} */
    Optional<String> broker(String addresses) {
        String first = addresses.replaceAll("^\\w+://|,.*", "");
        return first.contains(":")
                ? server(first.replaceFirst(":.*", ""), first.replaceFirst(".*:", ""))
                : Optional.empty();
    }

    static Socket connect(Optional<String> server) throws IOException {
        Socket socket = new Socket(
                InetAddress.getAllByName("127.0.0.1")[0],
                HostPort.portOf(server.orElseThrow(() -> new ConnectException("Connection refused"))));
        socket.setSoTimeout(Program.LIMIT_MILLIS);
        return socket;
    }
}
