package io.embeddedcluster.internal.fault;

import io.embeddedcluster.fault.CertificateFaults;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.engine.CertificateFlaw;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.journal.FaultStep;

/** Gives one node wrong or renewed certificates. Threading: any thread but an event loop. */
record CertificateInjector(Engine engine, ActiveFaults active, String node) implements CertificateFaults {

    @Override
    public Fault expired() {
        return show("is expired", new CertificateFlaw.Expired());
    }

    @Override
    public Fault ofHost(String host) {
        if (host.isBlank()) {
            throw new IllegalArgumentException("host: \"" + host + "\" (expected: a name, as in kafka.example.com)");
        }
        return show("belongs to " + host, new CertificateFlaw.OtherHost(host));
    }

    @Override
    public Fault ofUnknownIssuer() {
        return show("is of an unknown issuer", new CertificateFlaw.UnknownIssuer());
    }

    @Override
    public Fault renewed() {
        String description = "certificate of " + node + " is renewed";
        active.require(NodeCapability.CERTIFICATE_FAULTS, description);
        return active.add(
                description, FaultStep.Effect.UNSEEN, engine.certificates().renew(node));
    }

    private Fault show(String what, CertificateFlaw flaw) {
        String description = "certificate of " + node + " " + what;
        active.require(NodeCapability.CERTIFICATE_FAULTS, description);
        return active.add(
                description, FaultStep.Effect.UNSEEN, engine.certificates().show(node, flaw));
    }
}
