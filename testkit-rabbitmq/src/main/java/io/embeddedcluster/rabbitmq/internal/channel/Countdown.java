package io.embeddedcluster.rabbitmq.internal.channel;

/** Runs a step when some other steps have ended. */
public final class Countdown {

    private final Runnable whenAllEnded;
    private int openCount = 1;

    /** Begins without steps. */
    public Countdown(Runnable whenAllEnded) {
        this.whenAllEnded = whenAllEnded;
    }

    /** {@return the action that one more step must run once, at its end} */
    public Runnable add() {
        openCount++;
        return this::countDown;
    }

    /** Says that no more steps follow. */
    public void start() {
        countDown();
    }

    private void countDown() {
        if (--openCount == 0) {
            whenAllEnded.run();
        }
    }
}
