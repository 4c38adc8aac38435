package io.embeddedcluster.internal.host.live;

import io.embeddedcluster.internal.host.Network;
import io.embeddedcluster.internal.host.NodeName;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ServerSocketChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.flow.FlowControlHandler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * A port of 127.0.0.1 for programs outside of this JVM that belong to nodes. The first bytes of a connection decide which node gets the
 * connection; see {@link Network#listen(int, Network.StreamAcceptor)}. The port is open as long as the cluster. It resets a connection
 * whose node is down.
 *
 * <p>Threading: opened on any thread except event loops; all else on the event loop of the cluster.
 */
public final class ProgramPort {

    /** A connection must show its node within this many bytes. */
    private static final int MOST_FIRST_BYTES = 64 * 1024;

    /** Finds the node that a connection belongs to. */
    @FunctionalInterface
    public interface Owners {

        /**
         * Returns the node, or empty if more bytes must arrive first.
         *
         * @throws IllegalArgumentException if the connection belongs to no node; this is a defect of the cluster
         */
        Optional<NodeName> of(ByteBuffer firstBytes);

        /** {@return the answer to a greeting, if the program names its node only after this answer; no node gets the greeting} */
        default Optional<ByteBuffer> answerToGreeting(ByteBuffer firstBytes) {
            return Optional.empty();
        }
    }

    private final LiveCluster cluster;
    private final Owners owners;

    private ProgramPort(LiveCluster cluster, Owners owners) {
        this.cluster = cluster;
        this.owners = owners;
    }

    /**
     * Opens a free port, and returns its number.
     *
     * @param sockets receives the port and its connections, so that the cluster can close them
     * @throws UncheckedIOException if no port can be opened
     */
    static int open(LiveCluster cluster, Sockets sockets, Owners owners) {
        ProgramPort port = new ProgramPort(cluster, owners);
        ServerSocketChannel listener = RelaySockets.openFreePort(cluster.loop(), program -> {
            sockets.add(program);
            program.pipeline().addLast(port.new FirstBytes(program));
            program.config().setAutoRead(true);
        });
        cluster.loop().execute(() -> sockets.add(listener));
        return listener.localAddress().getPort();
    }

    /** Collects the first bytes of a connection, and then gives the connection and these bytes to its node. */
    private final class FirstBytes extends ByteToMessageDecoder {

        private final SocketChannel program;

        FirstBytes(SocketChannel program) {
            this.program = program;
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf bytes, List<Object> unused) {
            if (!program.isActive()) {
                return;
            }
            Optional<ByteBuffer> answer =
                    owners.answerToGreeting(bytes.nioBuffer().asReadOnlyBuffer());
            if (answer.isPresent()) {
                bytes.skipBytes(bytes.readableBytes());
                program.writeAndFlush(Unpooled.wrappedBuffer(answer.get()));
                return;
            }
            Optional<NodeName> owner = owners.of(bytes.nioBuffer().asReadOnlyBuffer());
            if (owner.isPresent()) {
                handOver(context, cluster.machine(owner.get()));
            } else if (bytes.readableBytes() > MOST_FIRST_BYTES) {
                throw new IllegalArgumentException(
                        "a program has not named its node within " + MOST_FIRST_BYTES + " bytes");
            }
        }

        private void handOver(ChannelHandlerContext context, LiveMachine machine) {
            LiveHost host = machine.host();
            Network.StreamAcceptor acceptor = host == null
                    ? null
                    : host.network().acceptorOfPrograms(program.localAddress().getPort());
            if (host == null || acceptor == null) {
                Sockets.reset(program);
                return;
            }
            machine.sockets().add(program);
            // The node may stop reading when it gets the connection. Then the first bytes must wait, too.
            context.pipeline().addLast(new FlowControlHandler(), TcpStream.ofProgram(machine, host, program, acceptor));
            context.fireChannelActive();
            context.pipeline().remove(this);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable problem) {
            if (!(problem instanceof IOException)) {
                cluster.defect("port " + program.localAddress().getPort(), problem);
            }
            context.close();
        }
    }
}
