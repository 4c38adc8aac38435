package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.source.TestCode;
import io.embeddedcluster.internal.source.TestStack;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Guesses the senders of messages in a JVM without the agent. A stack is not enough, because a client can return before its message arrives.
 *
 * <p>Threading: created on the thread of the test; then one thread at a time.
 */
final class UnseenSends {

    /** Each look stops the thread of the test for a moment. */
    private static final int MOST_LOOKS = 1_000;

    private final TestStack test = new TestStack();
    /** For each client, its sends after an ended wait of the test, less its other sends. */
    private final Map<String, Integer> doubts = new HashMap<>();

    private final List<String> clientPackages = new ArrayList<>();
    private Optional<StackTraceElement> waitAtReceipt = Optional.empty();
    private boolean mayTestSend = true;
    private int lookCount;

    void add(ClusterParts member, TestCode code) {
        clientPackages.addAll(member.adapter().traffic().libraryPackages());
        mayTestSend = code.maySend(clientPackages);
    }

    /** {@return false if the class files of the test have no call that can send} */
    boolean mayTestSend() {
        return mayTestSend;
    }

    /** A test that waits in a client can itself be the receiver. */
    void noteReceipt() {
        waitAtReceipt = lookCount++ < MOST_LOOKS && test.waits() && !test.callsDirectly(clientPackages)
                ? test.line()
                : Optional.empty();
    }

    /** {@return whether the client sends mostly when the test has ended a wait, and not when a message has come} Ask once for each send. */
    boolean followsTest(String client) {
        boolean hasEndedWait =
                waitAtReceipt.isPresent() && lookCount++ < MOST_LOOKS && !waitAtReceipt.equals(test.line());
        return doubts.merge(client, hasEndedWait ? 1 : -1, Integer::sum) >= 0;
    }

    /** {@return whether {@link #followsTest} has got a send of the client} */
    boolean hasSeen(String client) {
        return doubts.containsKey(client);
    }
}
