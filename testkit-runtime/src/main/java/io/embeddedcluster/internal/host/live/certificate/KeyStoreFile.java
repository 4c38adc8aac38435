package io.embeddedcluster.internal.host.live.certificate;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;

/** Three temporary files with a certificate and its key: a Java key store, and two PEM files. {@link #close} deletes them. */
public final class KeyStoreFile implements AutoCloseable {

    /** The format of the Java key store, and Kafka's default. */
    public static final String TYPE = "JKS";

    private final Path path = temporaryFile(".jks");
    private final Path pemPath = temporaryFile(".pem");
    private final Path keyPemPath = temporaryFile(".key");

    private KeyStoreFile() throws IOException {}

    /**
     * Writes the files into the directory for temporary files.
     *
     * @param password protects the Java key store and its key; the PEM file of the key has no password
     */
    public static KeyStoreFile write(CertificateAuthority.Issued issued, String password) {
        try {
            KeyStore store = KeyStore.getInstance(TYPE);
            store.load(null, null);
            Certificate[] chain = {issued.certificate(), issued.issuer()};
            store.setKeyEntry("key", issued.key(), password.toCharArray(), chain);
            KeyStoreFile files = new KeyStoreFile();
            try (OutputStream out = Files.newOutputStream(files.path)) {
                store.store(out, password.toCharArray());
            }
            Files.writeString(
                    files.pemPath, Der.pem("CERTIFICATE", issued.certificate().getEncoded()));
            Files.writeString(
                    files.keyPemPath, Der.pem("PRIVATE KEY", issued.key().getEncoded()));
            return files;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK cannot write a key store", e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path temporaryFile(String suffix) throws IOException {
        Path path = Files.createTempFile("embedded-cluster-certificate", suffix);
        path.toFile().deleteOnExit();
        return path;
    }

    /** {@return the path of the Java key store} */
    public String path() {
        return path.toString();
    }

    /** {@return the path of the PEM file with the certificate} */
    public String pemPath() {
        return pemPath.toString();
    }

    /** {@return the path of the PEM file with the key} */
    public String keyPemPath() {
        return keyPemPath.toString();
    }

    @Override
    public void close() {
        try {
            Files.deleteIfExists(path);
            Files.deleteIfExists(pemPath);
            Files.deleteIfExists(keyPemPath);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
