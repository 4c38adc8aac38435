package io.embeddedcluster.internal.explore.run.store;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * One TCP socket of this machine, as Linux lists it.
 *
 * @param target of each descriptor of the socket, as in {@code socket:[4711]}
 * @spec https://docs.kernel.org/networking/proc_net_tcp.html The proc/net/tcp and proc/net/tcp6 variables
 */
record TcpSocket(String target, InetSocketAddress local, InetSocketAddress remote, int state) {

    private static final int SYN_SENT = 0x02;
    private static final int LISTEN = 0x0A;
    private static final int HEX = 16;
    private static final int DIGITS_OF_WORD = 8;

    /** After some tests, thousands of closed sockets have this state. A watch would miss other descriptors while it parses their lines. */
    private static final String TIME_WAIT = " 06 ";

    /** {@return whether this system lists its sockets as Linux does} */
    static boolean areListed() {
        return Files.isReadable(Path.of("/proc/net/tcp"));
    }

    /** {@return the sockets that a process can still have open} */
    static List<TcpSocket> all() throws IOException {
        List<TcpSocket> sockets = new ArrayList<>();
        for (Path table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
            List<String> lines = Files.exists(table) ? Files.readAllLines(table) : List.of("");
            for (String line : lines.subList(1, lines.size())) {
                if (line.contains(TIME_WAIT)) {
                    continue;
                }
                String[] columns = line.strip().split(" +", -1);
                sockets.add(new TcpSocket(
                        "socket:[" + columns[9] + "]",
                        address(columns[1]),
                        address(columns[2]),
                        Integer.parseInt(columns[3], HEX)));
            }
        }
        return sockets;
    }

    /** Linux prints each word of an address in the byte order of the processor. */
    private static InetSocketAddress address(String text) throws UnknownHostException {
        int colon = text.indexOf(':');
        ByteBuffer bytes = ByteBuffer.allocate(colon / 2).order(ByteOrder.nativeOrder());
        for (int index = 0; index < colon; index += DIGITS_OF_WORD) {
            bytes.putInt(Integer.parseUnsignedInt(text, index, index + DIGITS_OF_WORD, HEX));
        }
        return new InetSocketAddress(
                InetAddress.getByAddress(bytes.array()), Integer.parseInt(text.substring(colon + 1), HEX));
    }

    boolean listens() {
        return state == LISTEN;
    }

    boolean isConnecting() {
        return state == SYN_SENT;
    }

    boolean leadsToThisMachine() {
        return remote.getAddress().isLoopbackAddress() || remote.getAddress().equals(local.getAddress());
    }
}
