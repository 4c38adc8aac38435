package io.embeddedcluster.internal.host.live;

import io.embeddedcluster.internal.host.live.certificate.CertificateAuthority;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** A certificate that nodes show to their clients. Threading: any thread. */
public final class ServerCertificate {

    private final SSLContext context;
    private final AtomicLong timesShown = new AtomicLong();

    /** Takes keys that the testkit has not made. */
    public ServerCertificate(SSLContext context) {
        this.context = context;
    }

    private ServerCertificate(CertificateAuthority ofCluster, ServerKeys keys) {
        // Netty's builder would take 0.2 s in a new JVM: it reads all certificates that the JDK trusts, and encrypts
        // the key in a PKCS12 store.
        try {
            context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {keys}, trustInClients(ofCluster), null);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("this JDK rejects its own certificate", e);
        }
    }

    private static TrustManager[] trustInClients(CertificateAuthority authority)
            throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setCertificateEntry("authority", authority.certificate());
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        return trust.getTrustManagers();
    }

    /** Returns a valid certificate, with a new key. */
    public static ServerCertificate valid(CertificateAuthority authority) {
        return ofHost(authority, CertificateAuthority.LOCAL_HOST);
    }

    /** Returns a certificate that is no longer valid. */
    public static ServerCertificate expired(CertificateAuthority authority) {
        return new ServerCertificate(authority, new ServerKeys(authority, CertificateAuthority.LOCAL_HOST, true));
    }

    /** Returns the certificate of another host. */
    public static ServerCertificate ofHost(CertificateAuthority authority, String host) {
        return new ServerCertificate(authority, new ServerKeys(authority, host, false));
    }

    /** Returns a certificate whose issuer clients do not know. The node still trusts the clients of this authority. */
    public static ServerCertificate ofUnknownIssuer(CertificateAuthority authority) {
        return new ServerCertificate(
                authority, new ServerKeys(CertificateAuthority.unknown(), CertificateAuthority.LOCAL_HOST, false));
    }

    SslHandler newHandler(TlsPolicy policy) {
        return new SslHandler(newEngine(policy));
    }

    SSLEngine newEngine(TlsPolicy policy) {
        timesShown.incrementAndGet();
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(false);
        if (policy == TlsPolicy.CERTIFICATE_REQUIRED) {
            engine.setNeedClientAuth(true);
        } else if (policy == TlsPolicy.CERTIFICATE_REQUESTED) {
            engine.setWantClientAuth(true);
        }
        return engine;
    }

    /** {@return how many clients have begun a TLS handshake with it} */
    public long timesShown() {
        return timesShown.get();
    }
}
