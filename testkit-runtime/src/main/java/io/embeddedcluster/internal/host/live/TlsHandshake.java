package io.embeddedcluster.internal.host.live;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;

/**
 * Stands between the socket and the decryption until the TLS handshake of a client has ended. After a success, the stream learns the name
 * in the client's certificate. After a failure, the socket stays open for a moment.
 *
 * <p>With TLS 1.3, a client sends its first request before the node has checked its certificate. If the socket were closed at once, this
 * request would cause a reset, and the client might never read the alert that gives the reason.
 *
 * <p>Threading: the machine's event loop.
 */
final class TlsHandshake extends ChannelDuplexHandler {

    /** Kafka waits as long by default. */
    private static final long CLOSE_DELAY_MILLIS = 100;

    private final SslHandler tls;

    TlsHandshake(SslHandler tls) {
        this.tls = tls;
    }

    /** Returns why a handshake has failed, as a sentence for the journal. */
    static String reason(SSLException failure) {
        String message = String.valueOf(failure.getMessage());
        if (isCausedBy(failure, CertificateExpiredException.class)) {
            return "the certificate of the client is expired";
        }
        if (isCausedBy(failure, CertificateException.class)) {
            return "the node does not trust the certificate of the client: " + message;
        }
        // The JDK has no types for these two failures.
        if (message.matches(".*Empty \\w+ certificate chain")) {
            return "the client showed no certificate: it has none, or none from an issuer that the node trusts";
        }
        if (message.matches(".*Received fatal alert: (\\w*certificate\\w*|unknown_ca)")) {
            return "the client does not accept the certificate of the node: " + message;
        }
        return message;
    }

    private static boolean isCausedBy(Throwable failure, Class<?> type) {
        Throwable cause = failure.getCause();
        return cause != null && (type.isInstance(cause) || isCausedBy(cause, type));
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        tls.handshakeFuture().addListener(ended -> {
            if (ended.isSuccess()) {
                context.pipeline().get(TcpStream.class).certify(certificateName());
                context.pipeline().remove(this);
            }
        });
    }

    private Optional<String> certificateName() {
        try {
            return Optional.of(tls.engine().getSession().getPeerPrincipal().getName());
        } catch (SSLPeerUnverifiedException withoutCertificate) {
            return Optional.empty();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (hasFailed()) {
            ReferenceCountUtil.release(message);
        } else {
            context.fireChannelRead(message);
        }
    }

    @Override
    public void close(ChannelHandlerContext context, ChannelPromise closed) {
        if (hasFailed()) {
            context.executor().schedule(() -> context.close(closed), CLOSE_DELAY_MILLIS, TimeUnit.MILLISECONDS);
        } else {
            context.close(closed);
        }
    }

    private boolean hasFailed() {
        return tls.handshakeFuture().cause() instanceof SSLException;
    }
}
