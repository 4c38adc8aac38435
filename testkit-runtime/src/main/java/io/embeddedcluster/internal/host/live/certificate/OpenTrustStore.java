package io.embeddedcluster.internal.host.live.certificate;

import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;

/**
 * Encodes a PKCS12 trust store that no password protects, like the file {@code cacerts} of newer JDKs. JDK 17 reads such a store, but cannot
 * write it. With a password, the writer and each client would first compute 20,000 digests.
 *
 * @spec https://www.rfc-editor.org/rfc/rfc7292 RFC 7292: PKCS #12, section 4
 */
final class OpenTrustStore {

    private static final int VERSION = 3;
    private static final byte[] DATA = Der.identifier(1, 2, 840, 113549, 1, 7, 1);
    private static final byte[] CERTIFICATE_BAG = Der.identifier(1, 2, 840, 113549, 1, 12, 10, 1, 3);
    private static final byte[] X509_CERTIFICATE = Der.identifier(1, 2, 840, 113549, 1, 9, 22, 1);
    private static final byte[] FRIENDLY_NAME = Der.identifier(1, 2, 840, 113549, 1, 9, 20);

    /** The JDK trusts only certificates that have this attribute. */
    private static final byte[] TRUSTED_USAGE = Der.identifier(2, 16, 840, 1, 113894, 746875, 1, 1);

    private static final byte[] ANY_USAGE = Der.identifier(2, 5, 29, 37, 0);

    private OpenTrustStore() {}

    static byte[] of(String alias, X509Certificate trusted) throws CertificateEncodingException {
        byte[] bag = Der.sequence(
                CERTIFICATE_BAG,
                Der.explicit(0, content(X509_CERTIFICATE, trusted.getEncoded())),
                Der.set(
                        Der.sequence(TRUSTED_USAGE, Der.set(ANY_USAGE)),
                        Der.sequence(FRIENDLY_NAME, Der.set(Der.wideText(alias)))));
        byte[] safe = content(DATA, Der.sequence(bag));
        return Der.sequence(Der.integer(VERSION), content(DATA, Der.sequence(safe)));
    }

    private static byte[] content(byte[] type, byte[] bytes) {
        return Der.sequence(type, Der.explicit(0, Der.octets(bytes)));
    }
}
