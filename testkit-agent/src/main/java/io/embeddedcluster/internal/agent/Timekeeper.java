package io.embeddedcluster.internal.agent;

import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** The thread that moves the clock to the next deadline whenever all other threads wait. Threading: any thread can call the methods. */
final class Timekeeper {

    /** Jumps come in series. So for some looks after a jump, the timekeeper looks again as soon as the busy thread waits. */
    private static final int EAGER_LOOKS = 24;

    private static final long BETWEEN_EAGER_LOOKS_NANOS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final long BETWEEN_LOOKS_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long WITHOUT_JUMPS_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** The timekeeper looks for the reason if the clock has not jumped for this real time. */
    private static final long LONG_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    final Thread thread = new Thread(this::run, "embedded-cluster-timekeeper");
    private final AtomicReference<String> obstacle = new AtomicReference<>("");
    private final UnseenWaits unseenWaits = new UnseenWaits();
    private final Queue<Runnable> dueAtTick = new ConcurrentLinkedQueue<>();
    private volatile String defect = "";
    private volatile boolean isAllowed;

    /** Whether the clock has long stood still for a process or for an unseen wait, and has not jumped since. */
    private volatile boolean waitsForOutside;

    private volatile LongSupplier leastJumpNanos = () -> 0;
    private volatile BooleanSupplier needsRealTime = () -> false;
    private int eagerCount;
    private long tickRealNanos = System.nanoTime();
    private long calmSinceRealNanos = System.nanoTime();

    void start() {
        thread.setDaemon(true);
        thread.start();
    }

    void allow(boolean jumps) {
        isAllowed = jumps;
        LockSupport.unpark(thread);
    }

    void keepRealTimeWhile(BooleanSupplier condition) {
        needsRealTime = condition;
    }

    private boolean mayJump() {
        return isAllowed && defect.isEmpty() && !needsRealTime.getAsBoolean();
    }

    // Reference exploration#the-clock-of-a-worker: While the clock skips idle time, the timers of your application can
    // fire up to 100 ms late.
    void jumpAtLeast(LongSupplier nanos) {
        leastJumpNanos = nanos;
    }

    /** Ends all jumps for good. */
    void giveUp(String reason) {
        defect = reason;
    }

    String takeObstacle() {
        return defect.isEmpty() ? obstacle.getAndSet("") : defect;
    }

    // Reference exploration#the-clock-of-a-worker: A [fault that lasts for minutes](faults-by-name.md#long-faults)
    // would take too long in real time. So if something keeps the clock from jumping during such a fault, the testkit
    // ends the run without a result.
    boolean isHeldUp() {
        return !mayJump() || waitsForOutside;
    }

    void runAtNextTick(Runnable task) {
        dueAtTick.add(task);
    }

    private void run() {
        while (true) {
            try {
                tick();
                LockSupport.parkNanos(look());
            } catch (RuntimeException | LinkageError problem) {
                giveUp("the agent has failed with " + problem);
                LockSupport.parkNanos(WITHOUT_JUMPS_NANOS);
            }
            // An application can interrupt all threads of the JVM.
            boolean unusedInterrupted = Thread.interrupted();
        }
    }

    private void tick() {
        if (System.nanoTime() - tickRealNanos >= TICK_NANOS) {
            tickRealNanos = System.nanoTime();
            for (int count = dueAtTick.size(); count > 0; count--) {
                dueAtTick.remove().run();
            }
        }
    }

    // Reference exploration#the-clock-of-a-worker: The jumps of the clock can make a correct application fail, because
    // other processes, calls through reflection and native code still read the real clock. The clock can also jump
    // while an answer over UDP is on its way, or while another process pauses in the middle of an answer. So the
    // testkit usually [repeats a bug with the real clock](#the-run-that-shows-a-bug) before it reports the bug. A jump
    // can cause a wrong report only if the clock must jump in this repeat too.
    /** {@return the real time until the next look} */
    private long look() {
        Standstill standstill = new Standstill();
        if (!mayJump()) {
            beginCalm();
            return WITHOUT_JUMPS_NANOS;
        }
        if (standstill.lastsUntilDeadline() && mayJump()) {
            SkippingClock.jumpTo(standstill.deadlineNanos(leastJumpNanos.getAsLong()));
            eagerCount = EAGER_LOOKS;
            waitsForOutside = false;
            beginCalm();
            return 0;
        }
        if (System.nanoTime() - calmSinceRealNanos > LONG_NANOS) {
            Optional<String> found = findObstacle();
            found.ifPresent(obstacle::set);
            waitsForOutside =
                    found.isPresent() || (standstill.busyThread().isEmpty() && Endpoint.doesOtherProcessOweAnswer());
            beginCalm();
        }
        if (eagerCount == 0) {
            return BETWEEN_LOOKS_NANOS;
        }
        eagerCount--;
        standstill.busyThread().ifPresent(busy -> busy.observe(thread));
        return standstill.isOutdated() ? 0 : BETWEEN_EAGER_LOOKS_NANOS;
    }

    private void beginCalm() {
        calmSinceRealNanos = System.nanoTime();
    }

    private Optional<String> findObstacle() {
        return ChildProcesses.isAnyRunning() ? Optional.of("a child process has run") : unseenWaits.look();
    }
}
