package io.embeddedcluster.internal.host.live;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;

/**
 * A TCP connection whose machine has vanished. The peer gets no data any more. When the machine is back, it does not know the connection, and
 * answers data with a reset. So a peer that only waits for data never learns of the loss.
 *
 * <p>Threading: the machine's event loop.
 */
final class ForgottenConnection extends ChannelInboundHandlerAdapter {

    private final Runnable reset;
    private boolean isMachineBack;
    private boolean hasPeerSent;

    private ForgottenConnection(Runnable reset) {
        this.reset = reset;
    }

    static void takeOver(Channel channel, Silence silence, Runnable reset) {
        ForgottenConnection connection = new ForgottenConnection(reset);
        channel.pipeline().addFirst(connection);
        channel.config().setAutoRead(true);
        silence.whenOver(() -> {
            connection.isMachineBack = true;
            connection.answer();
        });
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ReferenceCountUtil.release(message);
        hasPeerSent = true;
        answer();
    }

    private void answer() {
        if (isMachineBack && hasPeerSent) {
            reset.run();
        }
    }
}
