package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.CertificateFaults;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.world.TrustedCertificate;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** TLS and plaintext on the port of a quorum node. */
@Tag("portable")
class TrustStoreTest {

    private static final byte[] WORD = {'r', 'u', 'o', 'k'};
    private static final byte[] ANSWER = {'i', 'm', 'o', 'k'};

    private final Cluster cluster = Cluster.builder()
            .brokers(0)
            .quorumConfig("client.portUnification", "true")
            .start();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void certificateStandsForTheLoopbackAddressAndComesFromTheAuthority() throws Exception {
        try (SSLSocket socket = connect(trusted())) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            socket.setSSLParameters(parameters);
            socket.getOutputStream().write(WORD);
            assertThat(socket.getInputStream().readNBytes(ANSWER.length)).isEqualTo(ANSWER);
        }
    }

    @Test
    void serverSendsItsWholeChainUpToTheCertificateInThePemFile() throws Exception {
        try (SSLSocket socket = connect(trusted());
                InputStream pem = Files.newInputStream(
                        Path.of(cluster.trustedCertificate().orElseThrow().pemPath()))) {
            Certificate authority = CertificateFactory.getInstance("X.509").generateCertificate(pem);
            assertThat(socket.getSession().getPeerCertificates()).hasSize(2).endsWith(authority);
        }
    }

    @Test
    void aClientWithoutTheCertificateIsRefusedAndPlaintextStillWorks() throws Exception {
        try (Socket plain = new Socket(InetAddress.getLoopbackAddress(), port())) {
            try (SSLSocket distrustful = connect(null)) {
                assertThatThrownBy(distrustful::startHandshake).isInstanceOf(SSLException.class);
            }
            plain.getOutputStream().write(WORD);
            assertThat(plain.getInputStream().readAllBytes()).isEqualTo(ANSWER);
        }
    }

    @Test
    void aRenewedCertificateReplacesAnExpiredOne() throws Exception {
        CertificateFaults certificate = cluster.faults().certificate(cluster.quorumNode(1));
        certificate.expired();
        try (SSLSocket socket = connect(trusted())) {
            assertThatThrownBy(socket::startHandshake).hasStackTraceContaining("validity check failed");
        }
        try (Fault renewed = certificate.renewed();
                SSLSocket socket = connect(trusted())) {
            socket.startHandshake();
            assertThat(renewed.timesFired()).isOne();
        }
    }

    @Test
    void trustStoreGoesWithItsCluster() {
        TrustedCertificate trustStore = cluster.trustedCertificate().orElseThrow();
        List<Path> files = List.of(Path.of(trustStore.path()), Path.of(trustStore.pemPath()));
        assertThat(files).allSatisfy(file -> assertThat(file).exists());
        cluster.close();
        assertThat(files).noneSatisfy(file -> assertThat(file).exists());
    }

    @Test
    void clusterWithoutTlsHasNoTrustStore() {
        try (Cluster plain = Cluster.builder().brokers(0).start()) {
            assertThat(plain.trustedCertificate()).isEmpty();
            assertThat(plain.zooKeeperProperties()).isEmpty();
        }
    }

    private KeyStore trusted() throws Exception {
        TrustedCertificate trustStore = cluster.trustedCertificate().orElseThrow();
        KeyStore trusted = KeyStore.getInstance(trustStore.type());
        try (InputStream in = Files.newInputStream(Path.of(trustStore.path()))) {
            trusted.load(in, trustStore.password().toCharArray());
        }
        return trusted;
    }

    /** Connects as a client that trusts these certificates, or Java's default ones if the key store is null. */
    private SSLSocket connect(KeyStore trusted) throws Exception {
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return (SSLSocket) context.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port());
    }

    private int port() {
        return Integer.parseInt(cluster.quorumNode(1).address().split(":", -1)[1]);
    }
}
