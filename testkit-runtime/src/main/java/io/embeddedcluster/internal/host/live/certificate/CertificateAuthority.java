package io.embeddedcluster.internal.host.live.certificate;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.RSAKeyGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import javax.security.auth.x500.X500Principal;

/**
 * Issues TLS certificates for the servers of one cluster, and for their clients.
 *
 * <p>The JDK has no public API that creates certificates. Not modelled: revocation. Threading: any thread.
 *
 * @spec https://www.rfc-editor.org/rfc/rfc5280 RFC 5280: X.509 Public Key Infrastructure Certificate
 */
public final class CertificateAuthority {

    /** This machine. */
    public static final String LOCAL_HOST = "localhost";

    private static final String NO_CERTIFICATES = "this JDK cannot make EC certificates";
    private static final int VERSION_3 = 2;
    private static final Duration MARGIN = Duration.ofDays(1);
    private static final Duration LIFE = Duration.ofDays(365);

    // RFC 5758: ecdsa-with-SHA256
    private static final byte[] ECDSA_WITH_SHA256 = Der.sequence(Der.identifier(1, 2, 840, 10045, 4, 3, 2));
    private static final byte[] COMMON_NAME = Der.identifier(2, 5, 4, 3);
    private static final byte[] SUBJECT_ALTERNATIVE_NAME = Der.identifier(2, 5, 29, 17);
    private static final byte[] BASIC_CONSTRAINTS = Der.identifier(2, 5, 29, 19);
    private static final byte[] KEY_USAGE = Der.identifier(2, 5, 29, 15);
    private static final byte[] SUBJECT_KEY_IDENTIFIER = Der.identifier(2, 5, 29, 14);
    private static final byte[] AUTHORITY_KEY_IDENTIFIER = Der.identifier(2, 5, 29, 35);
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    private final byte[] name;
    private final AtomicLong serials = new AtomicLong();
    private final PrivateKey key;
    private final byte[] keyIdentifier;
    private final X509Certificate certificate;

    private CertificateAuthority(String commonName) {

        try {
            KeyPair keys = keys();
            key = keys.getPrivate();
            keyIdentifier = digest(keys.getPublic());
            // Clients select certificates by the name of the issuer, so each authority has a name of its own.
            name = name(commonName + " " + HexFormat.of().formatHex(keyIdentifier, 0, Integer.BYTES));
            // RFC 5280, 4.2.1: strict clients require these extensions. The two bits allow signing certificates and
            // revocation lists.
            byte[] extensions = Der.sequence(
                    criticalExtension(BASIC_CONSTRAINTS, Der.sequence(Der.yes())),
                    criticalExtension(KEY_USAGE, Der.bits(1, (byte) 0b0000_0110)),
                    extension(SUBJECT_KEY_IDENTIFIER, Der.octets(keyIdentifier)));
            certificate = certificate(name, keys.getPublic(), extensions, now().plus(LIFE));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(NO_CERTIFICATES, e);
        }
    }

    /** {@return a new authority for the nodes and clients of one cluster} */
    public static CertificateAuthority ofCluster() {
        return new CertificateAuthority("Embedded Cluster Testkit CA");
    }

    /** Returns a new authority that neither clients nor nodes trust. */
    public static CertificateAuthority unknown() {
        return new CertificateAuthority("Unknown CA");
    }

    /**
     * A certificate of a server or a client, with its key.
     *
     * @param issuer the certificate of the authority
     */
    public record Issued(PrivateKey key, X509Certificate certificate, X509Certificate issuer) {}

    /**
     * Issues the certificate of a server.
     *
     * @param host the only host that may use it; {@link #LOCAL_HOST} for each name and address of this machine
     * @param isExpired whether the certificate is no longer valid
     */
    public Issued issue(String host, boolean isExpired) {
        return issue(host, isExpired, keys());
    }

    /** Issues the same with an RSA key, for clients that have only cipher suites with RSA. */
    public Issued issueWithRsa(String host, boolean isExpired) {
        return issue(host, isExpired, Rsa.KEYS);
    }

    private Issued issue(String host, boolean isExpired, KeyPair owner) {
        List<byte[]> names = new ArrayList<>(List.of(Der.implicit(DNS_NAME, host.getBytes(StandardCharsets.US_ASCII))));
        if (host.equals(LOCAL_HOST)) {
            names.add(Der.implicit(IP_ADDRESS, new byte[] {127, 0, 0, 1}));
            names.add(Der.implicit(IP_ADDRESS, ipv6Loopback()));
        }
        byte[] hosts = extension(SUBJECT_ALTERNATIVE_NAME, Der.sequence(names.toArray(byte[][]::new)));
        return issue(name(host), Der.sequence(issuerExtension(), hosts), isExpired, owner);
    }

    /** Issues the certificate of a client with this name. */
    public Issued issueToClient(X500Principal subject, boolean isExpired) {
        return issue(subject.getEncoded(), Der.sequence(issuerExtension()), isExpired, keys());
    }

    private byte[] issuerExtension() {
        return extension(AUTHORITY_KEY_IDENTIFIER, Der.sequence(Der.implicit(0, keyIdentifier)));
    }

    private Issued issue(byte[] subject, byte[] extensions, boolean isExpired, KeyPair owner) {
        try {
            Instant end = isExpired ? now().minus(MARGIN) : now().plus(LIFE);
            return new Issued(
                    owner.getPrivate(), certificate(subject, owner.getPublic(), extensions, end), certificate);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(NO_CERTIFICATES, e);
        }
    }

    private static Instant now() {
        return Instant.ofEpochMilli(System.currentTimeMillis());
    }

    private static byte[] ipv6Loopback() {
        byte[] address = new byte[16];
        address[15] = 1;
        return address;
    }

    private static KeyPair keys() {
        return keys("EC", new ECGenParameterSpec("secp256r1"));
    }

    private static KeyPair keys(String algorithm, AlgorithmParameterSpec parameters) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
            generator.initialize(parameters);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK cannot make " + algorithm + " keys", e);
        }
    }

    // RFC 7093, section 2: any digest of the key is allowed.
    private static byte[] digest(PublicKey key) throws GeneralSecurityException {
        return MessageDigest.getInstance("SHA-256").digest(key.getEncoded());
    }

    private static byte[] extension(byte[] identifier, byte[] contents) {
        return Der.sequence(identifier, Der.octets(contents));
    }

    private static byte[] criticalExtension(byte[] identifier, byte[] contents) {
        return Der.sequence(identifier, Der.yes(), Der.octets(contents));
    }

    private X509Certificate certificate(byte[] subject, PublicKey owner, byte[] extensions, Instant end)
            throws GeneralSecurityException {
        byte[] toBeSigned = Der.sequence(
                Der.explicit(0, Der.integer(VERSION_3)),
                Der.integer(serials.incrementAndGet()),
                ECDSA_WITH_SHA256,
                name,
                Der.sequence(Der.time(end.minus(LIFE).minus(MARGIN)), Der.time(end)),
                subject,
                owner.getEncoded(),
                Der.explicit(3, extensions));
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(key);
        signature.update(toBeSigned);
        byte[] signed = Der.sequence(toBeSigned, ECDSA_WITH_SHA256, Der.bits(0, signature.sign()));
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(signed));
    }

    private static byte[] name(String commonName) {
        return Der.sequence(Der.set(Der.sequence(COMMON_NAME, Der.text(commonName))));
    }

    /** {@return the certificate that clients must trust} */
    public X509Certificate certificate() {
        return certificate;
    }

    /** Such a key takes some tenths of a second. So a JVM makes only one, when a client first needs it. */
    private static final class Rsa {
        private static final KeyPair KEYS = keys("RSA", new RSAKeyGenParameterSpec(2_048, RSAKeyGenParameterSpec.F4));
    }
}
