package io.embeddedcluster.internal.host.live;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslHandler;
import javax.net.ssl.SSLException;

/**
 * Looks at the first byte of a connection. If it begins a TLS handshake, this handler inserts decryption into the pipeline, so that the
 * node gets plaintext. If the client begins without TLS although it must use TLS, the client gets the alert of a TLS server, and the
 * connection ends.
 *
 * <p>Plaintext cannot begin with this byte. Our protocols begin with a length of four bytes, and this length would be at least 352 MiB.
 *
 * <p>Threading: the machine's event loop.
 */
final class TlsDetector extends ChannelInboundHandlerAdapter {

    /** The name of the handler that encrypts. */
    static final String HANDLER = "tls";

    /** RFC 8446, section 5.1: the type of a handshake record. */
    private static final int HANDSHAKE_RECORD = 22;

    /** RFC 8446, section 6: a fatal alert. Observed: Kafka 4.4 sends internal_error. */
    private static final byte[] ALERT = {21, 3, 3, 0, 2, 2, 80};

    private final TlsPolicy policy;
    private final ServerCertificate certificate;

    TlsDetector(TlsPolicy policy, ServerCertificate certificate) {
        this.policy = policy;
        this.certificate = certificate;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof ByteBuf bytes && bytes.isReadable()) {
            boolean isTls = bytes.getByte(bytes.readerIndex()) == HANDSHAKE_RECORD;
            if (!isTls && policy != TlsPolicy.ACCEPTED) {
                bytes.release();
                context.writeAndFlush(Unpooled.wrappedBuffer(ALERT));
                context.fireExceptionCaught(
                        new DecoderException(new SSLException("the client sent plaintext, but this port needs TLS")));
                return;
            }
            if (isTls) {
                SslHandler tls = certificate.newHandler(policy);
                context.pipeline().addAfter(context.name(), HANDLER, tls);
                context.pipeline().addBefore(HANDLER, "tls-handshake", new TlsHandshake(tls));
            }
            context.pipeline().remove(this);
        }
        context.fireChannelRead(message);
    }
}
