package io.embeddedcluster.internal.explore.plan.count;

import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.moment.Hit;
import io.embeddedcluster.internal.moment.LateInput;
import io.embeddedcluster.internal.moment.Occurrence;
import java.util.Optional;

/** Knows whether the test has sent all its messages before a fault, so that a further case can let its last message come late. Threading: any thread. */
final class EarlyInput {
    private final ArmedFault fault;
    private int sendCount;
    private boolean hasSentAfterFault;
    private boolean hasReceivedAfterFault;

    EarlyInput(ArmedFault fault) {
        this.fault = fault;
    }

    synchronized void noteSend() {
        sendCount++;
        hasSentAfterFault |= fault.hit().isPresent();
    }

    synchronized void note(Occurrence occurrence) {
        hasReceivedAfterFault |= fault.hit().isPresent()
                && occurrence.isReceipt()
                && !occurrence.caller().mayBeTest();
    }

    /** The earlier messages must lead the application to the moment of the fault, so the test needs at least two messages. */
    synchronized Optional<LaterMoments.SecondFault> lateInput() {
        return fault.hit()
                .filter(hit -> sendCount > 1 && !hasSentAfterFault && followsInput(hit))
                .map(_ -> new LaterMoments.SecondFault(LateInput.before(sendCount), !hasReceivedAfterFault, true));
    }

    private static boolean followsInput(Hit hit) {
        return !hit.isAtStart() && !hit.call().caller().mayBeTest();
    }
}
