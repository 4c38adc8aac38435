package io.embeddedcluster.internal.host.live;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.ServerSocketChannel;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A proxy on the loopback address that changes the data in both directions. If it cannot connect to the upstream address, it disconnects
 * the client.
 *
 * <p>Threading: any thread except event loops, one at a time. The translator of a connection runs on one event loop.
 */
public final class TranslatedPort implements AutoCloseable {

    private final EventLoops loops = EventLoops.join();
    private final ChannelGroup sockets = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
    private final InetSocketAddress upstream;
    private final Supplier<? extends Translator> translators;
    private final Consumer<Throwable> problems;
    private final int port;

    /** Changes the data of one connection. If it throws, the connection is closed. */
    public interface Translator {

        /** {@return what to send to the upstream server in place of these bytes, in order} */
        List<ByteBuffer> fromClient(ByteBuffer bytes);

        /** {@return what to send to the client in place of these bytes, in order} */
        List<ByteBuffer> fromUpstream(ByteBuffer bytes);
    }

    /**
     * Opens a free port.
     *
     * @param upstream the address to connect to, as {@code host:port}
     * @param translators creates one translator for each connection
     * @param problems gets each exception of a translator, after which the connection closes
     * @throws UncheckedIOException if no port can be opened
     */
    public TranslatedPort(String upstream, Supplier<? extends Translator> translators, Consumer<Throwable> problems) {
        this.problems = problems;
        this.upstream = HostPort.parse(upstream).resolve();
        this.translators = translators;
        try {
            ServerSocketChannel listener = RelaySockets.openFreePort(loops.next(), client -> {
                sockets.add(client);
                connect(client);
            });
            sockets.add(listener);
            port = listener.localAddress().getPort();
        } catch (UncheckedIOException e) {
            loops.leave();
            throw e;
        }
    }

    /** {@return the port} */
    public int port() {
        return port;
    }

    private void connect(Channel client) {
        RelaySockets.connecting(client.eventLoop()).connect(upstream).addListener((ChannelFutureListener) attempt -> {
            if (attempt.isSuccess()) {
                sockets.add(attempt.channel());
                join(client, attempt.channel());
            } else {
                client.close();
            }
        });
    }

    private void join(Channel client, Channel server) {
        try {
            Translator translator = translators.get();
            client.pipeline().addLast(new End(server, translator::fromClient));
            server.pipeline().addLast(new End(client, translator::fromUpstream));
        } catch (RuntimeException | Error problem) {
            problems.accept(problem);
            client.close();
            server.close();
            return;
        }
        client.config().setAutoRead(true);
        server.config().setAutoRead(true);
    }

    /** Closes the port and all its connections. */
    @Override
    public void close() {
        sockets.close().awaitUninterruptibly();
        loops.leave();
    }

    /** One of the two sockets of a connection. It stops reading while the other socket cannot send. */
    private final class End extends ChannelInboundHandlerAdapter {

        private final Channel other;
        private final Function<ByteBuffer, List<ByteBuffer>> translation;

        End(Channel other, Function<ByteBuffer, List<ByteBuffer>> translation) {
            this.other = other;
            this.translation = translation;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            for (ByteBuffer piece : translation.apply(HeapBuffers.take(message))) {
                other.write(Unpooled.wrappedBuffer(piece));
            }
            other.flush();
            context.channel().config().setAutoRead(other.isWritable());
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext context) {
            other.config().setAutoRead(context.channel().isWritable());
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            Sockets.closeAfterFlush(other);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            if (!(cause instanceof IOException)) {
                problems.accept(cause);
            }
            context.close();
        }
    }
}
