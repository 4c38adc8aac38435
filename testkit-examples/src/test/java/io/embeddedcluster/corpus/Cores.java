package io.embeddedcluster.corpus;

import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** Lets one exploration search at a time, so that each search has all cores. A run in real time mostly waits, so the next search begins beside it. */
final class Cores {

    private static final ReentrantLock LOCK = new ReentrantLock(true);

    private Cores() {}

    /** Waits for the earlier searches, which end by their own deadlines. */
    @SuppressWarnings("LockNotBeforeTry") // the exploration can release the lock earlier
    static <T> T use(Supplier<T> exploration) {
        LOCK.lock();
        try {
            return exploration.get();
        } finally {
            release();
        }
    }

    static void release() {
        if (LOCK.isHeldByCurrentThread()) {
            LOCK.unlock();
        }
    }
}
