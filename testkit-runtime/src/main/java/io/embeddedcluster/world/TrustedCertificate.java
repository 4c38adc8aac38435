package io.embeddedcluster.world;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * The certificate that clients must trust to use TLS, in two files that exist as long as the cluster.
 *
 * @param path the path of a Java trust store
 * @param password the password of the trust store
 * @param type the type of the trust store, {@code PKCS12}
 * @param pemPath the path of a PEM file with the same certificate, for clients that are not written in Java
 */
public record TrustedCertificate(String path, String password, String type, String pemPath) {

    /**
     * Returns a new context that trusts only this certificate.
     *
     * @throws UncheckedIOException if the cluster is closed
     */
    public SSLContext sslContext() {
        try (InputStream file = Files.newInputStream(Path.of(path))) {
            KeyStore store = KeyStore.getInstance(type);
            store.load(file, password.toCharArray());
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK cannot read the trust store " + path, e);
        }
    }
}
