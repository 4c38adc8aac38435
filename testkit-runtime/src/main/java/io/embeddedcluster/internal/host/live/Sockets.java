package io.embeddedcluster.internal.host.live;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.nio.AbstractNioChannel;
import io.netty.handler.codec.DecoderException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The open TCP sockets of one machine. Threading: the machine's event loop. */
final class Sockets {

    private final Set<Channel> open = new LinkedHashSet<>();

    void add(Channel channel) {
        open.add(channel);
        channel.closeFuture().addListener(closed -> open.remove(channel));
    }

    /** Enables or disables reading on all sockets. */
    void reading(boolean enabled) {
        for (Channel channel : open) {
            channel.config().setAutoRead(enabled);
        }
    }

    /** Closes all sockets, and then runs the callback. */
    void closeAll(Runnable closed) {
        List<Channel> remaining = new ArrayList<>(open);
        if (remaining.isEmpty()) {
            closed.run();
            return;
        }
        int[] left = {remaining.size()};
        for (Channel channel : remaining) {
            channel.close().addListener(done -> {
                left[0]--;
                if (left[0] == 0) {
                    closed.run();
                }
            });
        }
    }

    /** Closes a socket after all written data is sent. */
    static void closeAfterFlush(Channel channel) {
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }

    /** {@return whether the operating system has data for a socket that is about to be closed} Java would send FIN in spite of such data. */
    static boolean hasUnreadData(Channel channel) {
        try {
            SocketChannel socket = (SocketChannel) ((AbstractNioChannel.NioUnsafe) channel.unsafe()).ch();
            return socket.isConnected() && socket.read(ByteBuffer.allocate(1)) > 0;
        } catch (IOException peerHasLeft) {
            return false;
        }
    }

    /** Does the same as the operating system of a killed process, which sends no closing message of TLS. */
    static void closeWithoutGoodbye(Channel channel) {
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> closeBelowTls(channel));
    }

    private static void closeBelowTls(Channel channel) {
        ChannelHandlerContext tls = channel.pipeline().context(TlsDetector.HANDLER);
        if (tls == null) {
            channel.close();
        } else {
            tls.close();
        }
    }

    /** Resets a connection, so that the other end is notified at once. */
    static void reset(Channel channel) {
        try {
            // With a linger time of zero, the socket sends RST and not FIN.
            channel.config().setOption(ChannelOption.SO_LINGER, 0);
        } catch (ChannelException e) {
            // The client has already closed the connection, but the event for this has not arrived yet.
            assert !channel.isActive() : e;
        }
        closeBelowTls(channel);
    }

    /** {@return the settings with which a socket connects} */
    static Bootstrap connecting(Channel channel, EventLoop loop, ChannelHandler handler) {
        return new Bootstrap()
                .group(loop)
                .channelFactory(() -> channel)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.ALLOCATOR, HeapBuffers.SHARED)
                .handler(handler);
    }

    static String text(InetSocketAddress address) {
        return address.getAddress().getHostAddress() + ":" + address.getPort();
    }

    /** {@return whether an exception in a pipeline comes from the network, or from bytes that are no TLS} Each other exception is a defect. */
    static boolean isCausedByPeer(Throwable problem) {
        return problem instanceof IOException || problem instanceof DecoderException;
    }
}
