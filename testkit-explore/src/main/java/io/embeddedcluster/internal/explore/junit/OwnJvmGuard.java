package io.embeddedcluster.internal.explore.junit;

import io.embeddedcluster.internal.explore.plan.PlanException;
import io.embeddedcluster.internal.explore.run.store.NamedServers;
import io.embeddedcluster.internal.explore.run.store.OutsideGuard;
import io.embeddedcluster.internal.explore.run.store.SeenStores;
import java.io.IOException;
import java.util.Optional;

/** Keeps one repeat in the JVM of the test away from the servers outside. Threading: any thread. */
final class OwnJvmGuard {

    private final ExploringJvm jvm = ExploringJvm.get();
    private final Optional<OutsideGuard> guard;

    // Reference operating-systems#the-agent-in-the-jvm-of-the-test: If your JVM forbids the loading of agents, the
    // testkit cannot block its connections to servers outside the test, such as a shared database. So an exploration
    // repeats your test only in extra JVMs. To allow runs in the JVM of the test anyway, set
    // `embeddedcluster.explore.outside=*`.
    /**
     * Begins to guard.
     *
     * @param isAlone whether no other test runs meanwhile; otherwise the guard applies only after {@link #includeThisThread}
     * @throws PlanException if the JVM refuses the agent
     */
    OwnJvmGuard(NamedServers named, boolean isAlone) {
        try {
            guard = named.haveAll()
                    ? Optional.empty()
                    : Optional.of(new OutsideGuard(
                            jvm.attachment.agent(), jvm.outside(named), () -> isAlone || includesThisThread()));
        } catch (IOException refusal) {
            throw PlanException.toMend(
                    "only the testkit's agent can keep the repeats away from servers outside the test, but "
                            + refusal.getMessage() + ". Add "
                            + NamedServers.OPTION + "* if the repeats may reach each server");
        }
    }

    /** {@return whether a guard can begin} */
    static boolean isPossible(NamedServers named) {
        return named.haveAll() || ExploringJvm.get().attachment.isPossible();
    }

    // Reference exploration#connections-that-the-testkit-cannot-refuse: from a JVM in which JUnit runs other tests in
    // parallel with the explored test | It refuses only the connections of the explored test's thread, and of the
    // threads that this test starts
    /** Applies the guard to this thread, and to each thread that this thread starts. */
    void includeThisThread() {
        guard.ifPresent(jvm.guardOfThread::set);
    }

    private boolean includesThisThread() {
        OutsideGuard ofThread = jvm.guardOfThread.get();
        return ofThread != null && Optional.of(ofThread).equals(guard);
    }

    /** {@return the servers outside that the run has reached, or has tried to reach} */
    SeenStores end() {
        guard.ifPresent(OutsideGuard::close);
        return guard.map(OutsideGuard::take).orElse(SeenStores.UNKNOWN);
    }
}
