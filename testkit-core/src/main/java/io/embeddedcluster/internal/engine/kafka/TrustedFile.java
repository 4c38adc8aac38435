package io.embeddedcluster.internal.engine.kafka;

import io.embeddedcluster.internal.host.live.certificate.TrustStoreFile;

/**
 * A trust store with the certificate that clients must trust.
 *
 * @param path the path of the file
 * @param password the password of the file
 * @param type the type of the file, as in {@code PKCS12}
 * @param pemPath the path of another file with the same certificate, in PEM format
 */
public record TrustedFile(String path, String password, String type, String pemPath) {

    /** {@return the description of these files} */
    public static TrustedFile of(TrustStoreFile file) {
        return new TrustedFile(file.path(), TrustStoreFile.PASSWORD, TrustStoreFile.TYPE, file.pemPath());
    }
}
