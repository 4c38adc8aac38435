package io.embeddedcluster.internal.engine.live;

import io.embeddedcluster.internal.engine.CertificateFlaw;
import io.embeddedcluster.internal.engine.Certificates;
import io.embeddedcluster.internal.engine.Disturbance;
import io.embeddedcluster.internal.host.live.ServerCertificate;

/** The certificates of the machines that the nodes of a cluster run on. Threading: any thread but an event loop. */
final class MachineCertificates implements Certificates {

    private final LiveNodes live;

    MachineCertificates(LiveNodes live) {
        this.live = live;
    }

    @Override
    public Disturbance show(String node, CertificateFlaw flaw) {
        return show(slotWithTls(node), certificate(flaw));
    }

    @Override
    public Disturbance renew(String node) {
        return show(slotWithTls(node), ServerCertificate.valid(live.authority()));
    }

    private NodeSlot<?> slotWithTls(String node) {
        NodeSlot<?> slot = live.slot(node);
        if (!slot.hasCertificate()) {
            throw new IllegalStateException(node
                    + " has no certificate, because its clients do not use TLS (expected: security SSL or SASL_SSL)");
        }
        return slot;
    }

    private static Disturbance show(NodeSlot<?> slot, ServerCertificate certificate) {
        slot.show(certificate);
        return Disturbance.of(certificate::timesShown, () -> slot.withdraw(certificate));
    }

    private ServerCertificate certificate(CertificateFlaw flaw) {
        if (flaw instanceof CertificateFlaw.OtherHost other) {
            return ServerCertificate.ofHost(live.authority(), other.host());
        }
        return flaw instanceof CertificateFlaw.Expired
                ? ServerCertificate.expired(live.authority())
                : ServerCertificate.ofUnknownIssuer(live.authority());
    }
}
