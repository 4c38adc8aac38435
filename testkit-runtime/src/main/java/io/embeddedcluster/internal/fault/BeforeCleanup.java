package io.embeddedcluster.internal.fault;

import io.embeddedcluster.internal.host.UninterruptibleWait;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/** Lets the cleanup of a test meet no fault and no broken connection, because a cleanup that fails can destroy data. Threading: the thread of the test. */
public final class BeforeCleanup {

    private BeforeCleanup() {}

    /** Ends the faults at moments that this test has injected and that have come, and then waits as {@link #awaitPools} does. */
    public static void endFaultsAtMoments(List<ClusterParts> members) {
        if (members.stream()
                        .mapToInt(member -> member.active().endFiredAtMoments())
                        .sum()
                > 0) {
            awaitPools(members, Duration.ZERO);
        }
    }

    /** Waits until a pool checks each connection that a fault can have broken. */
    public static void awaitPools(List<ClusterParts> members, Duration sinceLastFault) {
        members.stream()
                .map(member -> member.traffic().uncheckedTimeInPools().minus(sinceLastFault))
                .max(Comparator.naturalOrder())
                .filter(rest -> rest.compareTo(Duration.ZERO) > 0)
                .ifPresent(rest -> {
                    boolean unusedIsOpen = UninterruptibleWait.on(new CountDownLatch(1), rest);
                });
    }
}
