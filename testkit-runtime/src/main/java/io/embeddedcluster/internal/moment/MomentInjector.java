package io.embeddedcluster.internal.moment;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.fault.ActiveFaults;
import io.embeddedcluster.internal.journal.Vocabularies;
import io.embeddedcluster.world.MomentFaults;
import java.util.function.Supplier;

/**
 * Lets a test inject a fault at a moment.
 *
 * @param chain the faults of the first member of the world
 * @param threads shows the threads behind the calls, and returns a function that ends this
 */
public record MomentInjector(Moments moments, ActiveFaults chain, Supplier<Runnable> threads, String moment, int call)
        implements MomentFaults {

    /** Checks the number. */
    public MomentInjector {
        if (call < 1) {
            throw new IllegalArgumentException("onCall: " + call + " (expected: at least 1)");
        }
    }

    /** Selects the first occurrence of a moment. */
    public static MomentFaults at(Moments moments, String moment, Supplier<Runnable> threads) {
        if (!moment.matches("[A-Z][A-Z0-9_.-]*( .+)?")) {
            throw new IllegalArgumentException(
                    "moment: \"" + moment + "\" (expected: a name such as PRODUCE of topic orders by shipper)");
        }
        ActiveFaults chain = moments.members().get(0).active().beginChain("the moment " + moment, "inject(fault)");
        return new MomentInjector(moments, chain, threads, moment, 1);
    }

    @Override
    public MomentFaults onCall(int number) {
        MomentFaults ofCall = new MomentInjector(moments, chain, threads, moment, number);
        chain.demandLastCall();
        return ofCall;
    }

    // Reference faults-by-name#faults-by-name: If the request or event that a fault waits for never occurs, [the test
    // fails](../../testkit-runtime/src/main/java/io/embeddedcluster/fault/Fault.java), and lists the requests and
    // events that have occurred.
    @Override
    public Fault inject(String fault) {
        chain.endChain();
        ArmedFault.Aim aim = new ArmedFault.Aim(moment, call, fault);
        ArmedFault armed = new ArmedFault(moments, aim);
        if (!armed.knownFaultTypes().contains(fault)
                && Vocabularies.all().stream()
                        .noneMatch(system -> system.faultsOfLinks().contains(fault))) {
            throw new IllegalArgumentException("fault: " + fault
                    + " (expected: one that these servers and their engines have: " + armed.knownFaultTypes() + ")");
        }
        boolean needsAgent = StalledThread.needsAgent(aim)
                || LateInput.is(aim)
                || MomentNames.methodOf(moment).isPresent();
        Runnable endOfThreads = needsAgent && moments.callers().threads().isEmpty() ? threads.get() : () -> {};
        SeenMoments seen = new SeenMoments(aim);
        Runnable removal = moments.listen(seen);
        Runnable endOfSends = LateInput.showSends(aim, seen, moments);
        // Such a fault fails no test, because a correction can remove its target, such as the lifetime of a key.
        armed.whenWithoutTarget(() -> chain.unfired().printNow("A fault had nothing to act on: " + aim));
        Fault injected = armed.arm();
        chain.noteAtMoment(injected);
        chain.explain(injected, seen::explain, () -> {
            removal.run();
            endOfSends.run();
            endOfThreads.run();
        });
        return injected;
    }
}
