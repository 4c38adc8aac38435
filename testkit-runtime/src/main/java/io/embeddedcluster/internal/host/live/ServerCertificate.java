package io.embeddedcluster.internal.host.live;

import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** A certificate that nodes show to their clients. Threading: any thread. */
public final class ServerCertificate {

    private static final char[] NO_PASSWORD = {};

    private final SSLContext context;
    private final AtomicLong timesShown = new AtomicLong();

    private ServerCertificate(CertificateAuthority.Issued issued) {
        // Netty's builder would take 0.2 s in a new JVM: it reads all certificates that the JDK trusts, and encrypts
        // the key in a PKCS12 store.
        try {
            KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, null);
            store.setKeyEntry(
                    "server", issued.key(), NO_PASSWORD, new Certificate[] {issued.certificate(), issued.issuer()});
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, NO_PASSWORD);
            context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), trustInClients(), null);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("this JDK rejects its own certificate", e);
        }
    }

    private static TrustManager[] trustInClients() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setCertificateEntry("authority", CertificateAuthority.shared().certificate());
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        return trust.getTrustManagers();
    }

    /** {@return the certificate of all nodes of this JVM without a fault} */
    static ServerCertificate valid() {
        return Valid.SHARED;
    }

    /** Returns another valid certificate, with a new key. */
    public static ServerCertificate renewed() {
        return ofThisMachine(false);
    }

    /** Returns a certificate that is no longer valid. */
    public static ServerCertificate expired() {
        return ofThisMachine(true);
    }

    /** Returns the certificate of another host. */
    public static ServerCertificate ofHost(String host) {
        return new ServerCertificate(CertificateAuthority.shared().issue(host, false));
    }

    /** Returns a certificate whose issuer clients do not know. */
    public static ServerCertificate ofUnknownIssuer() {
        return new ServerCertificate(CertificateAuthority.unknown().issue(CertificateAuthority.LOCAL_HOST, false));
    }

    private static ServerCertificate ofThisMachine(boolean isExpired) {
        return new ServerCertificate(CertificateAuthority.shared().issue(CertificateAuthority.LOCAL_HOST, isExpired));
    }

    SslHandler newHandler(TlsPolicy policy) {
        timesShown.incrementAndGet();
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(false);
        if (policy == TlsPolicy.CERTIFICATE_REQUIRED) {
            engine.setNeedClientAuth(true);
        } else if (policy == TlsPolicy.CERTIFICATE_REQUESTED) {
            engine.setWantClientAuth(true);
        }
        return new SslHandler(engine);
    }

    /** {@return how many clients have begun a TLS handshake with it} */
    public long timesShown() {
        return timesShown.get();
    }

    /** Created once per JVM, when a node first needs TLS. */
    private static final class Valid {

        private static final ServerCertificate SHARED = ofThisMachine(false);
    }
}
