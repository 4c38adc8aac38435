package io.embeddedcluster.rocketmq.oracle;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.apache.rocketmq.remoting.exception.RemotingCommandException;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/** A socket to one server. It uses RocketMQ's codec, so that a mistake in our codec cannot hide itself. */
final class Connection implements AutoCloseable {

    private final Socket socket;
    private final DataInputStream in;
    private final List<RemotingCommand> unread = new ArrayList<>();

    Connection(String address) throws IOException {
        socket = new Socket(
                InetAddress.getLoopbackAddress(), Integer.parseInt(address.substring(address.indexOf(':') + 1)));
        socket.setSoTimeout((int) Dialogue.DEADLINE.toMillis());
        socket.setTcpNoDelay(true);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    }

    void write(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    /** {@return the first frame that matches} Other frames stay for later calls. */
    RemotingCommand read(Predicate<RemotingCommand> isWanted) throws IOException, RemotingCommandException {
        for (int index = 0; ; index++) {
            if (index == unread.size()) {
                unread.add(RemotingCommand.decode(in.readNBytes(in.readInt())));
            }
            if (isWanted.test(unread.get(index))) {
                return unread.remove(index);
            }
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
