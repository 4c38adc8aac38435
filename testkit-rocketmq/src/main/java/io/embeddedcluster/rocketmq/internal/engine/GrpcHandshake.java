package io.embeddedcluster.rocketmq.internal.engine;

import io.embeddedcluster.internal.host.live.certificate.CertificateAuthority;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.function.Consumer;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;

/**
 * Speaks just enough TLS to give a gRPC client our advice. RocketMQ's client trusts each certificate, but demands HTTP/2 through ALPN. The
 * connection of any other client ends after its first message.
 *
 * <p>Threading: the event loop of the node.
 */
final class GrpcHandshake implements Consumer<ByteBuffer> {
    private static final String HTTP2 = "h2";

    private final SSLEngine engine;
    private final ByteBuffer goAway;
    private final Consumer<ByteBuffer> send;
    private final Runnable close;
    private ByteBuffer unread = ByteBuffer.allocate(0);

    GrpcHandshake(CertificateAuthority authority, ByteBuffer goAway, Consumer<ByteBuffer> send, Runnable close) {
        this.engine = context(authority.issue("localhost", false)).createSSLEngine();
        this.goAway = goAway;
        this.send = send;
        this.close = close;
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {HTTP2});
        engine.setSSLParameters(parameters);
        engine.setUseClientMode(false);
    }

    private static SSLContext context(CertificateAuthority.Issued issued) {
        try {
            KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, null);
            store.setKeyEntry("node", issued.key(), new char[0], new X509Certificate[] {issued.certificate()});
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, new char[0]);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), new TrustManager[0], null);
            return context;
        } catch (GeneralSecurityException | IOException problem) {
            throw new IllegalStateException("this JDK rejects its own certificate", problem);
        }
    }

    /** After the advice, the client ends the connection. If the node did, a failed write of the client could hide the advice. */
    @Override
    public void accept(ByteBuffer bytes) {
        if (!goAway.hasRemaining()) {
            return;
        }
        unread = ByteBuffer.allocate(unread.remaining() + bytes.remaining())
                .put(unread)
                .put(bytes)
                .flip();
        try {
            SSLEngineResult.Status status = SSLEngineResult.Status.OK;
            while (status == SSLEngineResult.Status.OK && goAway.hasRemaining()) {
                status = step();
            }
            if (goAway.hasRemaining() && status != SSLEngineResult.Status.BUFFER_UNDERFLOW) {
                close.run();
            }
        } catch (SSLException refused) {
            close.run();
        }
    }

    private SSLEngineResult.Status step() throws SSLException {
        for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
            task.run();
        }
        if ("".equals(engine.getHandshakeApplicationProtocol())) {
            return SSLEngineResult.Status.CLOSED;
        }
        if (engine.getHandshakeStatus() == SSLEngineResult.HandshakeStatus.NEED_WRAP) {
            return write(ByteBuffer.allocate(0));
        }
        SSLEngineResult result =
                engine.unwrap(unread, ByteBuffer.allocate(engine.getSession().getApplicationBufferSize()));
        return result.bytesProduced() > 0 ? write(goAway) : result.getStatus();
    }

    private SSLEngineResult.Status write(ByteBuffer plain) throws SSLException {
        ByteBuffer packet = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        SSLEngineResult result = engine.wrap(plain, packet);
        send.accept(packet.flip());
        return result.getStatus();
    }
}
