package io.embeddedcluster.internal.host.live;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.ServerSocketChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** Configures the sockets of proxies. They read no data until both sides are connected. */
final class RelaySockets {

    private RelaySockets() {}

    /** {@return a bootstrap that opens a port and passes on each new client} */
    static ServerBootstrap accepting(EventLoop loop, Consumer<SocketChannel> accepted) {
        return new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .childOption(ChannelOption.AUTO_READ, false)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.ALLOCATOR, HeapBuffers.SHARED)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel client) {
                        accepted.accept(client);
                    }
                });
    }

    /**
     * Opens a free port of 127.0.0.1, and passes on each new client. Threading: any thread except event loops.
     *
     * @throws UncheckedIOException if no port can be opened
     */
    static ServerSocketChannel openFreePort(EventLoop loop, Consumer<SocketChannel> accepted) {
        ChannelFuture bound =
                accepting(loop, accepted).bind(HostPort.LOOPBACK, 0).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new UncheckedIOException(
                    "cannot open a port of " + HostPort.LOOPBACK, new IOException(bound.cause()));
        }
        return (ServerSocketChannel) bound.channel();
    }

    /** Sends a last text, and drops all input. The client closes the socket, because a close with unread input could destroy the text. */
    static void endWith(SocketChannel client, String text) {
        client.pipeline().addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelActive(ChannelHandlerContext context) {
                client.config().setAutoRead(true);
                client.writeAndFlush(Unpooled.copiedBuffer(text, StandardCharsets.UTF_8))
                        .addListener(written -> client.shutdownOutput());
            }

            @Override
            public void exceptionCaught(ChannelHandlerContext context, Throwable isReset) {
                client.close();
            }
        });
    }

    /** {@return a bootstrap that connects to the upstream server} */
    static Bootstrap connecting(EventLoop loop) {
        return new Bootstrap()
                .group(loop)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.AUTO_READ, false)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.ALLOCATOR, HeapBuffers.SHARED)
                .handler(new ChannelInboundHandlerAdapter());
    }
}
