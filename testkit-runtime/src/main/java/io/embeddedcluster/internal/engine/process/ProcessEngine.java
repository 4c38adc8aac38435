package io.embeddedcluster.internal.engine.process;

import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.NodeCapability;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** An engine that runs the processes of a real server in {@link ProcessNodes}, for a system that also has the engine {@code embedded}. */
public interface ProcessEngine extends Engine {

    /** {@return what the testkit can do to any process behind a node on this machine, and these further capabilities} */
    static Set<Capability> capabilitiesWith(Capability... further) {
        Set<Capability> capabilities = new HashSet<>(List.of(
                NodeCapability.KILL,
                NodeCapability.SHUTDOWN,
                NodeCapability.RESTART,
                NodeCapability.LINK_FAULTS,
                NodeCapability.REQUEST_FAULTS,
                NodeCapability.CERTIFICATE_FAULTS,
                NodeCapability.CHECK));
        if (PauseSignals.areAvailable()) {
            capabilities.add(NodeCapability.PAUSE);
        }
        capabilities.addAll(List.of(further));
        return capabilities;
    }

    /** Only Kafka has an annotation that skips a test, so the message names only the engine. */
    @Override
    default void require(Capability capability, String what) {
        if (!capabilities().contains(capability)) {
            throw unsupported(what);
        }
    }

    /** {@return the refusal of an action that needs the servers of the testkit} */
    default UnsupportedOperationException unsupported(String what) {
        return new UnsupportedOperationException(
                what + " is not supported by engine " + name() + " (expected: engine embedded)");
    }
}
