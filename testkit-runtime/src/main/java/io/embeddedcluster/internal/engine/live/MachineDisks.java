package io.embeddedcluster.internal.engine.live;

import io.embeddedcluster.internal.engine.DiskFault;
import io.embeddedcluster.internal.engine.Disks;
import io.embeddedcluster.internal.engine.InjectedFault;
import io.embeddedcluster.internal.host.DiskRule;
import io.embeddedcluster.internal.host.DiskRule.Effect;
import io.embeddedcluster.internal.journal.FaultStep;
import io.embeddedcluster.internal.journal.RecordedEntry;

/** The disks of the machines that the nodes of a cluster run on. Threading: any thread but an event loop. */
final class MachineDisks implements Disks {

    private final LiveNodes live;

    MachineDisks(LiveNodes live) {
        this.live = live;
    }

    @Override
    public InjectedFault disturb(String node, String description, DiskFault fault) {
        NodeSlot<?> slot = live.slot(node);
        Trigger trigger = new Trigger(fault.firing(), live.faultRandom(description + fault.firing().stream()));
        Effect effect = effect(fault.kind(), slot.diskPolicy().failedSyncEndsNode());
        DiskRule rule = new DiskRule(
                effect,
                fault.files(),
                fault.time(),
                effect.endsRun() ? () -> trigger.fires() && end(slot, description) : trigger::fires,
                live.faultRandom("parts: " + description + fault.firing().stream()));
        if (effect == Effect.SKIP_SYNC) {
            live.journal().recordByTest(node, RecordedEntry.LYING_DISK, "");
        }
        Runnable removal = slot.disk().install(rule);
        return trigger.fault(() -> {
            removal.run();
            if (effect.endsRun()) {
                slot.settle();
            }
        });
    }

    private boolean end(NodeSlot<?> slot, String description) {
        live.journal().record(slot.name().value(), new FaultStep.Firing(description, description));
        throw slot.endNow(false, description);
    }

    private static Effect effect(DiskFault.Kind kind, boolean failedSyncEndsNode) {
        return switch (kind) {
            case FULL -> Effect.REFUSE_WRITE;
            case SYNC_FAILS -> failedSyncEndsNode ? Effect.END_BEFORE_SYNC : Effect.FAIL_SYNC;
            case SYNC_LIES -> Effect.SKIP_SYNC;
            case SYNC_TAKES -> Effect.DELAY_SYNC;
            case TEARS -> Effect.TEAR;
            case READ_FAILS -> Effect.END_AT_READ;
            case FLIPS_BIT -> Effect.FLIP_BIT;
            case MISDIRECTS -> Effect.MISDIRECT;
            case CRASH_AT_WRITE -> Effect.END_AT_WRITE;
            case CRASH_BEFORE_SYNC -> Effect.END_BEFORE_SYNC;
            case CRASH_AFTER_SYNC -> Effect.END_AFTER_SYNC;
        };
    }
}
