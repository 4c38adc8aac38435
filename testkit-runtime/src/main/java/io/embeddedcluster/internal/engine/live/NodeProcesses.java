package io.embeddedcluster.internal.engine.live;

import io.embeddedcluster.internal.engine.CrashFault;
import io.embeddedcluster.internal.engine.InjectedFault;
import io.embeddedcluster.internal.engine.Processes;
import io.embeddedcluster.internal.host.live.Slowdown;
import io.embeddedcluster.internal.journal.FaultStep;
import java.util.List;
import java.util.Set;

/** The processes of the nodes of a cluster. A process is one run of a node on its machine. Threading: any thread but an event loop. */
final class NodeProcesses implements Processes {

    private final LiveNodes live;

    NodeProcesses(LiveNodes live) {
        this.live = live;
    }

    /** Ends the node inside the call that writes the journal entry. */
    @Override
    public InjectedFault crash(Set<String> nodes, String description, CrashFault fault) {
        Trigger trigger = new Trigger(fault.firing(), live.faultRandom(description + fault.firing().stream()));
        Runnable removal = live.journal().watchNodes(event -> {
            if (nodes.contains(event.node()) && fault.moment().test(event) && trigger.fires()) {
                live.journal().record(event.node(), new FaultStep.Firing(description, description));
                throw live.slot(event.node()).endNow(fault.losesPower(), description);
            }
        });
        return trigger.fault(() -> {
            removal.run();
            nodes.forEach(node -> live.slot(node).settle());
        });
    }

    @Override
    public InjectedFault slowDown(Set<String> nodes, double factor) {
        List<Slowdown> slow = live.slots().stream()
                .filter(slot -> nodes.contains(slot.name().value()))
                .map(slot -> slot.machine().slowDown(factor))
                .toList();
        return InjectedFault.of(
                () -> slow.stream().mapToLong(Slowdown::restCount).sum(), () -> slow.forEach(Slowdown::end));
    }
}
