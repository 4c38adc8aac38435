package io.embeddedcluster.internal.host.live;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import java.util.concurrent.Executor;

/**
 * A connection that the other side has forgotten, because its machine has vanished, or because of a fault of the network. The peer gets no data
 * any more. When the silence is over, its data is answered with a reset. So a peer that only waits for data never learns of the loss.
 *
 * <p>Threading: the event loop on which the data of the peer arrives.
 */
final class ForgottenConnection extends ChannelInboundHandlerAdapter {

    private final Runnable reset;
    private boolean isSilenceOver;
    private boolean hasPeerSent;

    /** @param afterSilence runs a task when the silence is over */
    ForgottenConnection(Executor afterSilence, Runnable reset) {
        this.reset = reset;
        afterSilence.execute(() -> {
            isSilenceOver = true;
            answer();
        });
    }

    static void takeOver(Channel channel, Silence silence, Runnable reset) {
        channel.pipeline().addFirst(new ForgottenConnection(silence::whenOver, reset));
        channel.config().setAutoRead(true);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ReferenceCountUtil.release(message);
        onSent();
    }

    void onSent() {
        hasPeerSent = true;
        answer();
    }

    private void answer() {
        if (isSilenceOver && hasPeerSent) {
            reset.run();
        }
    }
}
