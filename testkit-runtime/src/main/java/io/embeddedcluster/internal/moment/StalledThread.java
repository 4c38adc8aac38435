package io.embeddedcluster.internal.moment;

import static io.embeddedcluster.internal.catalog.FaultType.Trait.HOLDS_TEST;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.LASTS_LONG;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.NEEDS_NO_RECONNECT;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.SPARES_INPUT;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.STALLS_THREAD;

import io.embeddedcluster.internal.catalog.FaultContext;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.LongFaults;
import io.embeddedcluster.internal.catalog.SystemTraffic;
import java.time.Duration;
import java.util.function.Predicate;

/**
 * Lets one thread stand still just before a write, while the rest of the application goes on. The thread waits at its {@link CallingThreads.Place}.
 * The thread must not meet its own timeout, so this place is its effect, its call of the client, or the read of its own socket.
 * A plain test that injects this fault loads the agent for it.
 */
final class StalledThread {

    private static final String NAME = "stall-thread";

    // Reference faults-by-name#a-stalled-thread: A lock with a lease of more than 90 s does not expire during the
    // fault. To test its expiry, configure a shorter lease for the test.
    /** Longer than the usual leases. All other threads work meanwhile, so each further minute would cost the time of several other cases. */
    private static final Duration LENGTH = LongFaults.ABSENCE;

    /** The thread reads again so long after its write has gone on. Its read timeout is over by then, so the answer must be there. */
    private static final Duration ANSWER = Duration.ofSeconds(1);

    private StalledThread() {}

    // Reference faults-by-name#a-stalled-thread: While the thread stands still, other threads go on sending heartbeats
    // and renewing locks. The thread stops before its call begins, so no timeout of this call runs out. The write
    // arrives late, and succeeds.
    /** {@return the fault at an effect or at the call of a client, which the calling thread itself announces} */
    static FaultType onCallingThread() {
        return faultType(Predicate.not(FaultType.START::equals)).does(context -> context.sleep(LENGTH));
    }

    /** {@return the fault at a write that waits at its server} */
    static FaultType atServer(Moments moments, SystemTraffic traffic) {
        return faultType(api -> traffic.role(api).isWrite())
                .does(context -> holdReader(context, moments.callers().threads().orElseThrow()));
    }

    // Reference faults-by-name#long-faults: `stall-thread` | [one thread of the application stands
    // still](#a-stalled-thread) for 90 s, just before it writes or reports an [effect](../checks.md#effects)
    private static FaultType faultType(Predicate<String> apis) {
        String story =
                "the calling thread stood still for " + LongFaults.words(LENGTH) + ", while all other threads went on";
        return FaultType.before(NAME, 5, story, apis)
                .with(STALLS_THREAD, LASTS_LONG, HOLDS_TEST, NEEDS_NO_RECONNECT, SPARES_INPUT);
    }

    /** Another thread of the client can close the connection at a timeout. The run then shows no stall. */
    private static void holdReader(FaultContext context, CallingThreads threads) {
        Runnable goOn = threads.stopReader(context.request());
        try {
            context.sleepWhileConnected(LENGTH);
            context.reportTarget(!context.isDisconnected());
            context.release();
            context.sleep(ANSWER);
        } finally {
            goOn.run();
        }
    }

    // Reference faults-by-name#a-stalled-thread: To stall a request in an ordinary test, the testkit loads its [Java
    // agent](operating-systems.md#the-agent-in-the-jvm-of-the-test), which sees the threads of all tests. So do not run
    // this test in parallel with other tests.
    /** {@return whether a fault must stop the thread of a request} */
    static boolean needsAgent(ArmedFault.Aim aim) {
        return aim.fault().equals(NAME) && !aim.moment().startsWith(FaultType.EFFECT);
    }

    // Reference faults-by-name#a-stalled-thread: The fault can stall a [report of work to the
    // testkit](../checks.md#effects), a JDBC statement, a command of Jedis or Lettuce, and a send to Kafka, RabbitMQ,
    // JMS or RocketMQ. It never stalls calls of Redisson and ZooKeeper, the thread of the test, or the event loops of
    // Netty.
    // Reference faults-by-name#a-stalled-thread: An exploration tries the fault only if at least two threads of the
    // application use a client or [report work to the testkit](../checks.md#effects). The fault never stalls a
    // `COMMIT`.
    /** {@return whether an occurrence counts for the fault} A write that has counted at its call must not count again at its server. */
    static boolean countsAt(Moments moments, Occurrence write) {
        return moments.callers()
                .threads()
                .map(threads -> threads.placeOf(write) == CallingThreads.Place.OCCURRENCE)
                .orElse(!write.hasNode());
    }

    /** Shows a listener the calls of clients that lead to the moment of a stall, and returns a function that ends this. */
    static Runnable showCalls(ArmedFault.Aim aim, Moments.Listener listener, Moments moments) {
        AimedCalls calls = new AimedCalls(moments, aim.moment());
        return moments.callers()
                .threads()
                .filter(any -> aim.fault().equals(NAME))
                .map(threads ->
                        threads.showCalls(names -> calls.occurrence(names).ifPresent(listener::at)))
                .orElse(() -> {});
    }
}
