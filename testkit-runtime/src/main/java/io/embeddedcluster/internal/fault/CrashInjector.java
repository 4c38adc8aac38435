package io.embeddedcluster.internal.fault;

import io.embeddedcluster.fault.CrashPoints;
import io.embeddedcluster.fault.Event;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.CrashFault;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.Firing;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.journal.FaultStep;
import java.util.Set;

/**
 * Ends nodes at selected moments of their work. Immutable. Threading: any thread but an event loop.
 *
 * @param nodes the names of the nodes
 * @param event the event at which a node crashes; the node itself must write the journal entry of the event
 */
public record CrashInjector(Engine engine, ActiveFaults active, Set<String> nodes, Event event, Firing firing)
        implements CrashPoints {

    private CrashPoints with(Firing value) {
        active.demandLastCall();
        return new CrashInjector(engine, active, nodes, event, value);
    }

    @Override
    public CrashPoints times(int count) {
        return with(firing.times(count));
    }

    @Override
    public CrashPoints onCall(int number) {
        return with(firing.onCall(number));
    }

    @Override
    public CrashPoints withProbability(double probability) {
        return with(firing.withProbability(probability));
    }

    @Override
    public Fault crash() {
        return end("crash", NodeCapability.KILL, false);
    }

    @Override
    public Fault losePower() {
        return end("loss of power", NodeCapability.POWER_LOSS, true);
    }

    private Fault end(String what, Capability capability, boolean losesPower) {
        String description = what + " of " + nodes + " at " + event + firing;
        active.require(NodeCapability.EVENTS, description);
        active.require(capability, description);
        CrashFault fault = new CrashFault(event.matches(), firing, losesPower);
        return active.add(
                description, FaultStep.Effect.FIRINGS, engine.processes().crash(nodes, description, fault));
    }
}
