package io.embeddedcluster.internal.host.live;

import io.embeddedcluster.internal.edge.RelayedPorts;
import io.embeddedcluster.internal.host.Packet;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A connection from a client to a {@link Relay}, together with the connection from the relay to the upstream server. If one of them ends,
 * the other one ends too.
 *
 * <p>Threading: the relay's event loop.
 */
final class RelayedConnection {

    private final Set<RelayedConnection> open;
    private final Consumer<Throwable> defects;
    private final End client;
    private final End server;

    private RelayedConnection(
            Channel client,
            Channel server,
            RelayDirection up,
            RelayDirection down,
            Set<RelayedConnection> open,
            Consumer<Throwable> defects) {
        this.open = open;
        this.defects = defects;
        this.client = new End(client, up);
        this.server = new End(server, down);
    }

    /**
     * Connects a client to the first reachable address of the upstream host. If no address is reachable, the client is disconnected. Must
     * be called before data is read from the client.
     */
    static void connect(
            Channel client,
            HostPort upstream,
            RelayDirection up,
            RelayDirection down,
            Set<RelayedConnection> open,
            Consumer<Throwable> defects) {
        try {
            connect(client, List.of(InetAddress.getAllByName(upstream.host())).iterator(), upstream.port(), server -> {
                if (!client.isOpen()) { // the relay was closed meanwhile
                    server.close();
                    return;
                }
                RelayedConnection connection = new RelayedConnection(client, server, up, down, open, defects);
                open.add(connection);
                connection.start();
            });
        } catch (UnknownHostException e) {
            client.close();
        }
    }

    private static void connect(
            Channel client, Iterator<InetAddress> addresses, int port, Consumer<Channel> connected) {
        if (!addresses.hasNext()) {
            client.close();
            return;
        }
        RelaySockets.connecting(client.eventLoop())
                .connect(new InetSocketAddress(addresses.next(), port))
                .addListener((ChannelFutureListener) attempt -> {
                    if (attempt.isSuccess()) {
                        connected.accept(attempt.channel());
                    } else {
                        connect(client, addresses, port, connected);
                    }
                });
    }

    private void start() {
        if (client.channel.remoteAddress() instanceof InetSocketAddress origin
                && server.channel.localAddress() instanceof InetSocketAddress own) {
            Runnable removal = RelayedPorts.add(own.getPort(), origin.getPort());
            server.channel.closeFuture().addListener(closed -> removal.run());
        }
        begin();
        for (End end : List.of(client, server)) {
            end.channel.pipeline().addLast(end);
            end.channel.config().setAutoRead(true);
        }
    }

    /** Announces this connection to toxics, even if it sends no data. */
    void begin() {
        client.announce();
        server.announce();
    }

    void close() {
        client.channel.close();
        server.channel.close();
    }

    private void reset() {
        Sockets.reset(client.channel);
        Sockets.reset(server.channel);
    }

    /** One of the two sockets. Its data passes a link and leaves through the other socket. */
    private final class End extends ChannelInboundHandlerAdapter {

        private final Channel channel;
        private final RelayDirection direction;
        private long bytesUnderWay;

        End(Channel channel, RelayDirection direction) {
            this.channel = channel;
            this.direction = direction;
        }

        private void carry(Packet packet) {
            direction.link().carry(packet);
        }

        private void announce() {
            direction.link().announce(new Piece());
        }

        private End other() {
            return this == client ? server : client;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ByteBuffer bytes = HeapBuffers.take(message);
            bytesUnderWay += bytes.remaining();
            channel.config().setAutoRead(direction.hasRoom(bytesUnderWay));
            carry(new Bytes(bytes));
        }

        private void arrived(int size) {
            bytesUnderWay -= size;
            if (channel.isOpen()) {
                channel.config().setAutoRead(direction.hasRoom(bytesUnderWay));
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            // If the other socket is still open, it may wait for a toxic, and must be closed if the relay is closed
            // earlier.
            if (!other().channel.isOpen()) {
                open.remove(RelayedConnection.this);
            }
            carry(new Piece() {
                @Override
                public void deliver() {
                    Sockets.closeAfterFlush(other().channel);
                }

                @Override
                public boolean isEnd() {
                    return true;
                }
            });
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            if (!Sockets.isCausedByPeer(cause)) {
                defects.accept(cause);
            }
            context.close();
        }

        /** A packet of this connection. This class itself is its beginning. */
        private class Piece implements Packet {

            @Override
            public void deliver() {
                // Both sockets are connected already.
            }

            @Override
            public Object connection() {
                return End.this;
            }

            @Override
            public void breakOff(boolean withReset, String reason) {
                if (withReset) {
                    reset();
                } else {
                    Sockets.closeAfterFlush(client.channel);
                    Sockets.closeAfterFlush(server.channel);
                }
            }
        }

        private final class Bytes extends Piece {

            private final ByteBuffer bytes;

            Bytes(ByteBuffer bytes) {
                this.bytes = bytes;
            }

            @Override
            public void deliver() {
                int size = bytes.remaining();
                other().channel.writeAndFlush(Unpooled.wrappedBuffer(bytes)).addListener(written -> arrived(size));
            }

            @Override
            public ByteBuffer bytes() {
                return bytes.asReadOnlyBuffer();
            }

            @Override
            public Packet with(ByteBuffer other) {
                return new Bytes(other);
            }

            @Override
            public void discard() {
                arrived(bytes.remaining());
            }
        }
    }
}
