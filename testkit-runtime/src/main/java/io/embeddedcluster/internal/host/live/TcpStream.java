package io.embeddedcluster.internal.host.live;

import io.embeddedcluster.internal.host.Buffers;
import io.embeddedcluster.internal.host.Fabric;
import io.embeddedcluster.internal.host.Link;
import io.embeddedcluster.internal.host.Network;
import io.embeddedcluster.internal.host.NodeEnd;
import io.embeddedcluster.internal.host.Packet;
import io.embeddedcluster.internal.host.StreamHandler;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** A stream over a TCP connection, either from a client or to a server outside the cluster. */
final class TcpStream extends ChannelInboundHandlerAdapter implements LiveStream {

    private static final String PROGRAM = "program of the node";

    private final LiveHost host;
    private final Channel channel;
    private final SocketWriter writer;
    private final String peer;
    private final Route incoming;
    private final Route outgoing;
    private final Consumer<TcpStream> whenOpen;
    private @Nullable StreamHandler handler;
    private Optional<String> certificateName = Optional.empty();
    private boolean isOfClient;
    private boolean closed;
    private boolean isAborted;
    private boolean reading = true;
    private long backlogBytes;

    /** How many pieces of data have reached the machine, and wait for a paused or slow node. */
    private int unreadCount;

    private TcpStream(
            LiveHost host, Channel channel, String peer, Link incoming, Link outgoing, Consumer<TcpStream> whenOpen) {
        this.host = host;
        this.channel = channel;
        this.writer = new SocketWriter(channel);
        this.peer = peer;
        this.incoming = new Route(incoming, host.machine(), this::abort);
        this.outgoing = new Route(
                outgoing,
                host.machine(),
                () -> ending(failure("Connection reset")).deliver());
        this.whenOpen = whenOpen;
    }

    /** Returns the stream of a client that has connected to the node's port. */
    static TcpStream ofClient(LiveMachine machine, LiveHost host, SocketChannel channel) {
        Fabric fabric = machine.cluster().fabric();
        InetSocketAddress remote = channel.remoteAddress();
        String peer = remote == null ? "client" : "client " + Sockets.text(remote);
        TcpStream stream = new TcpStream(
                host,
                channel,
                peer,
                fabric.fromClients(machine.name()),
                fabric.toClients(machine.name()),
                host.network()::accept);
        stream.isOfClient = true;
        return stream;
    }

    /** Returns the stream of a program that belongs to the node, and has connected to a {@link ProgramPort}. */
    static TcpStream ofProgram(
            LiveMachine machine, LiveHost host, SocketChannel channel, Network.StreamAcceptor acceptor) {
        Fabric fabric = machine.cluster().fabric();
        return new TcpStream(
                host,
                channel,
                PROGRAM,
                fabric.fromOutside(PROGRAM, machine.name()),
                fabric.toOutside(machine.name(), PROGRAM),
                stream -> stream.handleWith(acceptor.accept(stream)));
    }

    static TcpStream connect(LiveMachine machine, LiveHost host, String address, int port, StreamHandler handler) {
        Fabric fabric = machine.cluster().fabric();
        String peer = address + ":" + port;
        NioSocketChannel channel = new NioSocketChannel();
        TcpStream stream = new TcpStream(
                host,
                channel,
                peer,
                fabric.fromOutside(peer, machine.name()),
                fabric.toOutside(machine.name(), peer),
                opened -> opened.handler().onOpen());
        stream.handler = handler;
        host.network().opened(stream);
        machine.sockets().add(channel);
        Sockets.connecting(channel, machine.loop(), stream)
                .connect(host.network().addresses().next(address, port))
                .addListener(done -> {
                    if (!done.isSuccess()) {
                        // An unknown host fails at once. The caller needs the stream before the handler is called.
                        machine.loop()
                                .execute(() -> stream.closedByPeer("cannot connect to " + peer + ": " + done.cause()));
                    }
                });
        return stream;
    }

    @Override
    public void handleWith(StreamHandler handler) {
        this.handler = handler;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        if (host.isOver()) {
            abort();
            return;
        }
        host.network().opened(this);
        if (host.isPaused()) {
            channel.config().setAutoRead(false);
        }
        host.dispatch(() -> {
            if (closed) {
                return;
            }
            whenOpen.accept(this);
        });
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        incoming.carry(new ArrivingBytes(HeapBuffers.take(message)));
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        String reason = "connection closed by " + peer;
        if (isAborted) {
            incoming.carry(ending(last -> last.onAborted(reason)));
        } else {
            closedByPeer(reason);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause.getCause() instanceof SSLException refusal) {
            host.journal().record("tls-refused", "peer=" + peer + " reason=" + TlsHandshake.reason(refusal));
        }
        if (!Sockets.isCausedByPeer(cause)) {
            host.taskFailed(cause);
        }
        incoming.carry(ending(failure(cause.getMessage())));
        channel.close();
    }

    private void closedByPeer(String reason) {
        incoming.carry(ending(last -> last.onClosed(reason)));
    }

    private Consumer<StreamHandler> failure(@Nullable String reason) {
        return last -> last.onFailed("connection to " + peer + " failed: " + reason);
    }

    private Arrival ending(Consumer<StreamHandler> event) {
        return new Arrival(() -> {
            leave();
            if (handler != null) {
                event.accept(handler);
            }
        });
    }

    @Override
    public void send(ByteBuffer... buffers) {
        if (closed) {
            return;
        }
        DepartingBytes sent = new DepartingBytes(buffers);
        backlogBytes += sent.size;
        if (backlogBytes > MAX_BACKLOG_BYTES) {
            String reason = "more than " + MAX_BACKLOG_BYTES + " bytes wait for " + peer;
            incoming.restore();
            overflow(reason);
            closedByPeer("connection reset: " + reason);
            return;
        }
        outgoing.carry(sent);
    }

    private void sent(int size) {
        boolean wasWritable = isWritable();
        backlogBytes -= size;
        if (!wasWritable && isWritable()) {
            host.dispatch(() -> {
                if (!closed) {
                    handler().onWritable();
                }
            });
        }
    }

    @Override
    public boolean isWritable() {
        return backlogBytes < MAX_WRITABLE_BACKLOG_BYTES;
    }

    @Override
    public void reading(boolean enabled) {
        reading = enabled;
        if (!host.isPaused()) {
            channel.config().setAutoRead(enabled);
        }
    }

    @Override
    public void restoreReading() {
        channel.config().setAutoRead(reading);
    }

    @Override
    public void close() {
        if (leave()) {
            outgoing.carry(new Departure(Sockets::closeAfterFlush));
        }
    }

    @Override
    public void reset() {
        if (leave()) {
            outgoing.carry(new Reset());
        }
    }

    @Override
    public void end(NodeEnd how) {
        Silence silence = host.machine().silence();
        if (silence != null) {
            leave();
            ForgottenConnection.takeOver(channel, silence, () -> outgoing.link().carry(new Reset()));
        } else if (how == NodeEnd.SHUTDOWN) {
            close();
        } else if (how == NodeEnd.POWER_LOSS) {
            reset();
        } else if (unreadCount > 0 || Sockets.hasUnreadData(channel)) {
            channel.flush();
            reset();
        } else if (leave()) {
            outgoing.carry(new Departure(Sockets::closeWithoutGoodbye));
        }
    }

    /** Resets the connection because it exceeds a limit. */
    private void overflow(String reason) {
        if (channel.isOpen()) {
            host.journal().record("connection-reset", "peer=" + peer + " reason=" + reason);
            abort();
        }
    }

    @Override
    public Route sending() {
        return outgoing;
    }

    @Override
    public Route receiving() {
        return incoming;
    }

    @Override
    public boolean isEstablished() {
        return channel.isActive();
    }

    /** The handler is notified when the channel has closed. The channel of a forgotten connection may have closed long ago. */
    @Override
    public void breakOff() {
        incoming.restore();
        if (channel.isOpen()) {
            abort();
        } else {
            closedByPeer("connection reset");
        }
    }

    private void abort() {
        isAborted = true;
        Sockets.reset(channel);
    }

    private boolean leave() {
        if (closed) {
            return false;
        }
        closed = true;
        if (incoming.isForgotten()) {
            channel.config().setAutoRead(true); // the next data of the peer must get its reset
        }
        host.network().closed(this);
        return true;
    }

    private StreamHandler handler() {
        if (handler == null) {
            throw new IllegalStateException("the stream of " + peer + " has no handler");
        }
        return handler;
    }

    @Override
    public String peer() {
        return peer;
    }

    /** The TLS handshake has ended, and the client has shown a certificate with this name, or none. */
    void certify(Optional<String> name) {
        certificateName = name;
    }

    @Override
    public Optional<String> certificateName() {
        return certificateName;
    }

    boolean isOfClient() {
        return isOfClient;
    }

    @Override
    public boolean isInternal() {
        return false;
    }

    @Override
    public String localAddress() {
        return channel.localAddress() instanceof InetSocketAddress local ? Sockets.text(local) : "";
    }

    @Override
    public boolean isOpen() {
        return !closed;
    }

    /** A packet of this connection. */
    private abstract class Piece implements Packet {

        @Override
        public Object connection() {
            return TcpStream.this;
        }

        @Override
        public void breakOff(boolean withReset, String reason) {
            if (withReset) {
                overflow(reason);
            } else {
                Sockets.closeAfterFlush(channel);
            }
        }
    }

    /** The end of the connection, on its way to the node. */
    private class Arrival extends Piece {

        private final Runnable event;

        Arrival(Runnable event) {
            this.event = event;
        }

        @Override
        public void deliver() {
            host.dispatch(() -> {
                if (!closed) {
                    event.run();
                }
            });
        }

        @Override
        public boolean isEnd() {
            return true;
        }
    }

    /** Data from the socket, on its way to the node. */
    private final class ArrivingBytes extends Arrival {

        private final ByteBuffer bytes;

        ArrivingBytes(ByteBuffer bytes) {
            super(() -> {
                unreadCount--;
                handler().onBytes(bytes);
            });
            this.bytes = bytes;
        }

        @Override
        public void deliver() {
            unreadCount++;
            super.deliver();
        }

        @Override
        public boolean isEnd() {
            return false;
        }

        @Override
        public ByteBuffer bytes() {
            return bytes.asReadOnlyBuffer();
        }

        @Override
        public Packet with(ByteBuffer other) {
            return new ArrivingBytes(other);
        }
    }

    /** Data from the node, on its way to the socket. */
    private final class DepartingBytes extends Piece {

        private final ByteBuffer[] pieces;
        private final int size;

        DepartingBytes(ByteBuffer... pieces) {
            this.pieces = pieces;
            this.size = Buffers.size(pieces);
        }

        @Override
        public void deliver() {
            writer.write(Unpooled.wrappedBuffer(pieces), () -> sent(size));
        }

        @Override
        public ByteBuffer bytes() {
            return Unpooled.wrappedBuffer(pieces).nioBuffer().asReadOnlyBuffer();
        }

        @Override
        public Packet with(ByteBuffer bytes) {
            return new DepartingBytes(bytes);
        }

        @Override
        public void discard() {
            sent(size);
        }
    }

    /** A reset by the node. If the link is cut, the client is not notified, as after a power failure. */
    private final class Reset extends Piece {

        @Override
        public void deliver() {
            abort();
        }
    }

    /** The end of the connection, on its way to the client after all data. */
    private final class Departure extends Piece {

        private final Consumer<Channel> closing;

        Departure(Consumer<Channel> closing) {
            this.closing = closing;
        }

        @Override
        public void deliver() {
            closing.accept(channel);
        }

        @Override
        public boolean isEnd() {
            return true;
        }
    }
}
