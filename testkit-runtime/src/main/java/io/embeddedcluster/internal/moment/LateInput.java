package io.embeddedcluster.internal.moment;

import static io.embeddedcluster.internal.catalog.FaultType.Trait.LEAVES_NO_TRACE;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.NEEDS_NO_RECONNECT;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.STALLS_THREAD;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.SUITS_START;

import io.embeddedcluster.internal.catalog.FaultContext;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.engine.Polling;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Holds the thread of the test before one of its sends, until another fault has struck. A test usually sends all its messages at once. It then cannot
 * show whether the application still takes new messages after a fault. Only the agent sees the sends.
 */
public final class LateInput {
    private static final String NAME = "late-input";

    /** Its calls are the messages that the thread of the test sends, to any topic or queue. */
    private static final String MOMENT = "INPUT";

    /** A consumer can need this time to join its group, to work, and to commit. */
    private static final Duration WAIT_FOR_FAULT = Duration.ofSeconds(15);

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(100);

    private LateInput() {}

    /** {@return the fault before one send of the test} */
    public static ArmedFault.Aim before(int call) {
        return new ArmedFault.Aim(MOMENT, call, NAME);
    }

    /** {@return whether an aim has this fault} */
    public static boolean is(ArmedFault.Aim aim) {
        return aim.fault().equals(NAME);
    }

    /** {@return whether the name of this fault has this text} */
    public static boolean hasInName(String part) {
        return NAME.contains(part);
    }

    // Reference faults-by-name#late-input: when the thread of the test sends a message (the [moment](#moments) `INPUT`)
    // | `late-input` | the testkit delays this send until the other fault of the run has fired. It waits at most 15 s,
    // or 20 s with RabbitMQ or JMS. In an ordinary test, `late-input` loads the testkit's [Java
    // agent](operating-systems.md#the-agent-in-the-jvm-of-the-test) to see the sends
    // Reference faults-by-name#late-input: An exploration adds `late-input` only if the test sends at least two
    // messages from its own thread. The exploration must also run in its [default mode](exploration.md#slower-modes).
    // Reference faults-by-name#late-input: If the delay alone makes the test fail, the exploration stops trying
    // `late-input`. If an outage or a restart breaks the delayed send, the exploration no longer combines `late-input`
    // with such faults.
    static FaultType faultType(Moments moments) {
        return FaultType.before(NAME, 9, "the test stood still until another fault had struck", MOMENT::equals)
                .with(LEAVES_NO_TRACE, NEEDS_NO_RECONNECT, SUITS_START)
                .does(context -> awaitOtherFault(context, moments));
    }

    private static void awaitOtherFault(FaultContext context, Moments moments) {
        Optional<ArmedFault> struck = Polling.askEvery(
                BETWEEN_LOOKS,
                "another fault has struck",
                WAIT_FOR_FAULT.plus(moments.reconnectPause()),
                () -> moments.armedFaults()
                        .filter(fault -> fault.hit()
                                .filter(hit -> !hit.fault().equals(NAME))
                                .isPresent())
                        .findFirst(),
                Optional::isPresent);
        context.reportTarget(struck.isPresent());
        struck.filter(fault -> !sparesSender(fault.hit().orElseThrow())).ifPresent(ArmedFault::awaitEnd);
    }

    // Reference faults-by-name#late-input: `late-input` holds back the test's last message until the other fault fires.
    // That fault could break the send, so the test usually also waits until the servers have recovered. The test sends
    // at once if the fault only delays or loses a request, or stalls a thread.
    /** The message can arrive while such a fault lasts. Each other fault could break the send. */
    private static boolean sparesSender(Hit hit) {
        return hit.has(LEAVES_NO_TRACE) || hit.has(STALLS_THREAD);
    }

    /** Shows a listener the sends of the present thread if the aim has this fault, and returns a function that ends this. */
    static Runnable showSends(ArmedFault.Aim aim, Moments.Listener listener, Moments moments) {
        return is(aim) ? beforeEachSend(moments, () -> listener.besideWork(occurrence(moments))) : () -> {};
    }

    private static Occurrence occurrence(Moments moments) {
        EdgeRequest none = new EdgeRequest(MOMENT, "", "", 0, new TreeSet<>(), false);
        return new Occurrence(
                moments.members().getFirst(), "", none, RequestRole.STARTS, FaultType.Side.BEFORE, Optional.empty());
    }

    /** Runs a task on the present thread before each of its sends, and returns a function that ends this. */
    public static Runnable beforeEachSend(Moments moments, Runnable task) {
        Thread test = Thread.currentThread();
        return moments.callers()
                .threads()
                .map(threads -> threads.showCallsOfTest(names -> {
                    if (Thread.currentThread().equals(test) && isSend(names, moments)) {
                        task.run();
                    }
                }))
                .orElse(() -> {});
    }

    private static boolean isSend(Set<String> names, Moments moments) {
        return moments.members().stream()
                .anyMatch(member ->
                        names.stream().anyMatch(name -> member.traffic().role(name) == RequestRole.SENDS));
    }
}
