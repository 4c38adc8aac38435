package io.embeddedcluster.internal.engine.live;

import io.embeddedcluster.internal.engine.NodeControl;

/** Controls the node in one slot. Threading: any thread but an event loop. */
public class SlotControl implements NodeControl {

    private final int id;
    private final NodeSlot<?> slot;

    /**
     * Makes the control for the node in this slot.
     *
     * @param id the id of the node among the nodes of its kind
     */
    public SlotControl(int id, NodeSlot<?> slot) {
        this.id = id;
        this.slot = slot;
    }

    @Override
    public final int id() {
        return id;
    }

    @Override
    public final String name() {
        return slot.name().value();
    }

    @Override
    public final String address() {
        return slot.address().getHostString() + ":" + slot.address().getPort();
    }

    @Override
    public final boolean isRunning() {
        return slot.isRunning();
    }

    @Override
    public final boolean isPaused() {
        return slot.isPaused();
    }

    @Override
    public final void start() {
        slot.start();
    }

    @Override
    public final void kill() {
        slot.kill();
    }

    @Override
    public final void powerLoss() {
        slot.powerLoss();
    }

    @Override
    public final void vanish() {
        slot.vanish();
    }

    @Override
    public final void shutdown() {
        slot.shutdown();
    }

    @Override
    public final void pause() {
        slot.pause();
    }

    @Override
    public final void resume() {
        slot.resume();
    }

    @Override
    public void wipe() {
        slot.wipe();
    }
}
