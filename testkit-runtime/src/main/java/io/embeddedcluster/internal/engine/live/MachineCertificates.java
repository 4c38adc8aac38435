package io.embeddedcluster.internal.engine.live;

import io.embeddedcluster.internal.engine.CertificateFlaw;
import io.embeddedcluster.internal.engine.Certificates;
import io.embeddedcluster.internal.engine.InjectedFault;
import io.embeddedcluster.internal.host.live.ServerCertificate;
import javax.net.ssl.SSLContext;

/** The certificates of the machines that the nodes of a cluster run on. Threading: any thread but an event loop. */
final class MachineCertificates implements Certificates {

    private final LiveNodes live;

    MachineCertificates(LiveNodes live) {
        this.live = live;
    }

    @Override
    public InjectedFault show(String node, CertificateFlaw flaw) {
        return show(slotWithTls(node), certificate(flaw));
    }

    @Override
    public InjectedFault renew(String node) {
        return show(slotWithTls(node), ServerCertificate.valid(live.authority()));
    }

    @Override
    public void use(String node, SSLContext keys) {
        slotWithTls(node).show(new ServerCertificate(keys));
    }

    private NodeSlot<?> slotWithTls(String node) {
        NodeSlot<?> slot = live.slot(node);
        if (!slot.hasCertificate()) {
            throw new IllegalStateException(node
                    + " has no certificate, because its clients do not use TLS (expected: security SSL or SASL_SSL)");
        }
        return slot;
    }

    private static InjectedFault show(NodeSlot<?> slot, ServerCertificate certificate) {
        slot.show(certificate);
        return InjectedFault.of(certificate::timesShown, () -> slot.withdraw(certificate));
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
