package io.embeddedcluster.internal.host.live.certificate;

import io.embeddedcluster.world.TrustedCertificate;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;

/**
 * Two temporary files with the certificate that TLS clients must trust: a Java key store, and a PEM file for other clients. {@link #close}
 * deletes them.
 */
public final class TrustStoreFile implements AutoCloseable {

    /** The format of the Java key store. */
    public static final String TYPE = "PKCS12";

    /** For clients that demand a password. The Java key store contains nothing secret, and opens with any password. */
    public static final String PASSWORD = "changeit";

    private final CertificateAuthority issuer;
    private final Path path;
    private final Path pemPath;

    private TrustStoreFile(CertificateAuthority issuer, Path path, Path pemPath) {
        this.issuer = issuer;
        this.path = path;
        this.pemPath = pemPath;
    }

    /** Writes both files into the directory for temporary files. */
    public static TrustStoreFile write(CertificateAuthority issuer) {
        try {
            X509Certificate authority = issuer.certificate();
            Path path = temporaryFile(".p12");
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setCertificateEntry("embedded-cluster-ca", authority);
            try (OutputStream file = Files.newOutputStream(path)) {
                store.store(file, null); // with a password, the writer and each client would compute 20,000 digests
            }
            Path pemPath = temporaryFile(".pem");
            Files.writeString(pemPath, Der.pem("CERTIFICATE", authority.getEncoded()));
            return new TrustStoreFile(issuer, path, pemPath);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK cannot write a trust store", e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path temporaryFile(String suffix) throws IOException {
        Path path = Files.createTempFile("embedded-cluster-trust", suffix);
        path.toFile().deleteOnExit();
        return path;
    }

    /** {@return the authority whose certificate the files have} */
    public CertificateAuthority issuer() {
        return issuer;
    }

    /** {@return both files, as a client needs them} */
    public TrustedCertificate certificate() {
        return new TrustedCertificate(path.toString(), PASSWORD, TYPE, pemPath.toString());
    }

    @Override
    public void close() {
        try {
            Files.deleteIfExists(path);
            Files.deleteIfExists(pemPath);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
