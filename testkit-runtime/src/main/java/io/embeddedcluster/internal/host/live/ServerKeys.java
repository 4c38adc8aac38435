package io.embeddedcluster.internal.host.live;

import io.embeddedcluster.internal.host.live.certificate.CertificateAuthority;
import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/** The certificates of one server for each type of key. Each certificate is issued when a client first needs it. Threading: any thread. */
final class ServerKeys extends X509ExtendedKeyManager {

    private static final String EC = "EC";
    private static final String RSA = "RSA";

    private final CertificateAuthority issuer;
    private final String host;
    private final boolean isExpired;
    private final Map<String, CertificateAuthority.Issued> byType = new ConcurrentHashMap<>();

    ServerKeys(CertificateAuthority issuer, String host, boolean isExpired) {
        this.issuer = issuer;
        this.host = host;
        this.isExpired = isExpired;
        issued(EC); // nearly all clients take this one, and should not wait for it on an event loop
    }

    private CertificateAuthority.Issued issued(String type) {
        return byType.computeIfAbsent(
                type, any -> type.equals(RSA) ? issuer.issueWithRsa(host, isExpired) : issuer.issue(host, isExpired));
    }

    /** The alias of a certificate is the type of its key. */
    @Override
    public @Nullable String chooseEngineServerAlias(String keyType, Principal[] issuers, SSLEngine engine) {
        return keyType.equals(EC) || keyType.equals(RSA) ? keyType : null;
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return new X509Certificate[] {issued(alias).certificate(), issued(alias).issuer()};
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return issued(alias).key();
    }

    // A server engine calls none of the other methods.

    @Override
    public String @Nullable [] getServerAliases(String keyType, Principal[] issuers) {
        return null;
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
        return null;
    }

    @Override
    public String @Nullable [] getClientAliases(String keyType, Principal[] issuers) {
        return null;
    }

    @Override
    public @Nullable String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
        return null;
    }
}
