package io.embeddedcluster.internal.junit.chaos;

import java.time.Duration;
import java.util.Timer;
import java.util.TimerTask;

/** Interrupts the thread that has created it after some time, unless this thread closes the alarm earlier. */
final class Alarm extends TimerTask implements AutoCloseable {

    private final Thread thread = Thread.currentThread();
    private final Timer timer = new Timer("embedded-cluster-shrinking", true);
    private boolean isClosed;
    private boolean hasRung;

    private Alarm() {}

    static Alarm after(Duration time) {
        Alarm alarm = new Alarm();
        alarm.timer.schedule(alarm, Math.max(0, time.toMillis()) + 1);
        return alarm;
    }

    @Override
    public synchronized void run() {
        if (!isClosed) {
            hasRung = true;
            thread.interrupt();
        }
    }

    /** Takes back the interrupt, so that the thread can close the clients and the cluster. */
    @Override
    public synchronized void close() {
        isClosed = true;
        timer.cancel();
        if (hasRung) {
            boolean unusedInterrupted = Thread.interrupted();
        }
    }
}
