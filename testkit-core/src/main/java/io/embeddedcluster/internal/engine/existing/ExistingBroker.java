package io.embeddedcluster.internal.engine.existing;

import io.embeddedcluster.internal.engine.NodeControl;

/** A broker that the testkit has not started, and so cannot stop or disturb. Threading: immutable. */
record ExistingBroker(int id, String address) implements NodeControl {

    @Override
    public String name() {
        return "broker-" + id;
    }

    @Override
    public boolean isRunning() {
        return true;
    }

    @Override
    public boolean isPaused() {
        return false;
    }

    @Override
    public void start() {
        throw notOurs();
    }

    @Override
    public void kill() {
        throw notOurs();
    }

    @Override
    public void powerLoss() {
        throw notOurs();
    }

    @Override
    public void vanish() {
        throw notOurs();
    }

    @Override
    public void shutdown() {
        throw notOurs();
    }

    @Override
    public void pause() {
        throw notOurs();
    }

    @Override
    public void resume() {
        throw notOurs();
    }

    @Override
    public void wipe() {
        throw notOurs();
    }

    private UnsupportedOperationException notOurs() {
        return new UnsupportedOperationException(name() + " belongs to a cluster that the testkit has not started");
    }
}
