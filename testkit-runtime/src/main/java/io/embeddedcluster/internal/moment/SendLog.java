package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.SystemAdapter;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.fault.KnownSenders;
import io.embeddedcluster.internal.fault.KnownSenders.Sender;
import io.embeddedcluster.internal.source.TestCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides for each send of one run whether the test has made it. An instance is the application, and so is each client if the {@link TestCode}
 * cannot send. {@link KnownSenders} knows injected clients and the templates of Spring. Any other client counts as the application's only if most of
 * its sends follow a receipt, and the test can have had no part in them: its class is in no call that sends, and it has not ended a wait since this receipt.
 * {@link SendingThreads} can overrule the result for a shared client.
 *
 * <p>Threading: one thread at a time.
 */
final class SendLog {

    /** Each look stops the thread of the test for a moment. */
    private static final int MOST_LOOKS_PER_CLIENT = 10;

    private static final int MOST_LOOKS = 1_000;

    private record ClientName(ClusterParts member, String name) {
        static ClientName of(Occurrence occurrence) {
            EdgeRequest request = occurrence.request();
            return new ClientName(
                    occurrence.member(), request.clientId().isEmpty() ? request.peer() : request.clientId());
        }
    }

    /** The evidence about the sends of one client whose sender is not known. */
    private static final class Client {
        private boolean isEarly;
        private boolean isPreparedByTest;
        private int lookCount;
        private int doubtCount;

        boolean seemsToBeTest() {
            return isEarly || (lookCount > 0 && (isPreparedByTest || 2 * doubtCount >= lookCount));
        }
    }

    /** One request that sends messages. Later sends of its client can change the guess, so ask at the end of the run. */
    static final class Send {
        private final Occurrence occurrence;
        private final Optional<Sender> known;
        private final Client client;

        private Send(Occurrence occurrence, Optional<Sender> known, Client client) {
            this.occurrence = occurrence;
            this.known = known;
            this.client = client;
        }

        Occurrence occurrence() {
            return occurrence;
        }

        /** A note of the application can match the request of another client by chance, so it does not overrule a guess. */
        boolean isOfTest() {
            return occurrence.instance().isEmpty()
                    && (known.equals(Optional.of(Sender.TEST)) || client.seemsToBeTest());
        }
    }

    private final TestStack test = new TestStack();
    private final boolean mayTestSend;
    private final Predicate<String> isOfMainSources;

    /** If the application has its own sources, neither a helper nor a consumer of the test does the work of the application. */
    private final boolean isApplicationElsewhere;

    private final Map<ClientName, Client> clients = new HashMap<>();
    /** The lines at which the test waited at the last receipt; empty if it worked, or waited in a client. */
    private List<StackTraceElement> waitAtReceipt = List.of();

    private boolean hasReceipt;
    /** A test that polls can do the work of the application itself. */
    private boolean hasTestPolled;

    private boolean isSenderOfTestKnown;
    private int lookCount;
    private int receiptCount;
    private int sendCount;

    SendLog(Moments moments) {
        List<String> clientPackages = moments.libraryPackages();
        Optional<TestCode> code = moments.testCode();
        mayTestSend = code.map(known -> known.maySend(clientPackages)).orElse(true);
        isApplicationElsewhere = code.filter(TestCode::namesMainSources).isPresent();
        isOfMainSources =
                name -> code.filter(known -> known.isOfMainSources(name)).isPresent();
    }

    /** A test that does not wait for its message still waits for this request. Before the first receipt, it may prepare the application's clients. */
    void prepares(Occurrence request) {
        if (hasReceipt && !hasTestPolled && request.instance().isEmpty() && lookCount < MOST_LOOKS) {
            Client client = clients.computeIfAbsent(ClientName.of(request), first -> new Client());
            if (client.lookCount == 0) {
                lookCount++;
                List<String> methods = request.member()
                        .adapter()
                        .preparingMethods(request.request().api());
                client.isPreparedByTest |= test.reaches(frame -> TestStack.isIn(methods, frame), isOfMainSources);
            }
        }
    }

    /** {@return the send; empty if the occurrence sends no message} */
    Optional<Send> add(Occurrence occurrence) {
        if (mayTestSend && occurrence.isReceipt()) {
            noteReceipt(occurrence.member().adapter());
        }
        if (occurrence.role() != RequestRole.SENDS) {
            return Optional.empty();
        }
        boolean isRequest = occurrence.side() == FaultType.Side.BEFORE;
        Optional<Sender> known = knownSender(occurrence, isRequest);
        isSenderOfTestKnown |= known.equals(Optional.of(Sender.TEST));
        Client client = clients.computeIfAbsent(ClientName.of(occurrence), first -> new Client());
        if (known.isEmpty() && isRequest) {
            observe(client, occurrence.member().adapter().sendingMethods());
        }
        boolean isSeen = known.isEmpty() && !client.isEarly && isTestInSend(occurrence);
        return Optional.of(new Send(occurrence, isSeen ? Optional.of(Sender.TEST) : known, client));
    }

    private void noteReceipt(SystemAdapter adapter) {
        hasTestPolled |= receiptCount < MOST_LOOKS_PER_CLIENT
                && !isApplicationElsewhere
                && test.callsOnItsThread(adapter.consumerPackages());
        hasReceipt = true;
        waitAtReceipt = receiptCount++ < MOST_LOOKS && waitsForOthers(adapter) ? test.place() : List.of();
    }

    /** The test and the application can share a pool of connections, so each send needs a look. A method can have the name of its command. */
    private boolean isTestInSend(Occurrence send) {
        List<String> methods = send.member().adapter().sendingMethods();
        return isApplicationElsewhere
                && !isSenderOfTestKnown
                && sendCount++ < MOST_LOOKS
                && test.reaches(
                        frame -> TestStack.isIn(methods, frame)
                                || frame.getMethodName()
                                        .equalsIgnoreCase(send.request().api()),
                        isOfMainSources);
    }

    /** A test that waits in a client can itself be the receiver, and then do the work of the application. */
    private boolean waitsForOthers(SystemAdapter adapter) {
        return test.waits()
                && !test.callsOnItsThread(adapter.sendingMethods())
                && (isApplicationElsewhere
                        ? !test.reaches(frame -> TestStack.isIn(adapter.sendingMethods(), frame), name -> false)
                        : !test.callsOnItsThread(adapter.clientPackages()));
    }

    private Optional<Sender> knownSender(Occurrence occurrence, boolean isRequest) {
        if (!mayTestSend || occurrence.instance().isPresent()) {
            return Optional.of(Sender.APPLICATION);
        }
        KnownSenders senders = occurrence.member().senders();
        return isRequest ? senders.ofRequest(occurrence.request()) : senders.ofAnswered(occurrence.request());
    }

    /** If the test has a known client, a call of the test says nothing about another client. */
    private void observe(Client client, List<String> sendingMethods) {
        client.isEarly |= !hasReceipt;
        if (!client.isEarly && client.lookCount < MOST_LOOKS_PER_CLIENT && lookCount < MOST_LOOKS) {
            lookCount++;
            client.lookCount++;
            boolean hasEndedWait = !waitAtReceipt.isEmpty() && !waitAtReceipt.equals(test.place());
            client.doubtCount +=
                    hasEndedWait || (!isSenderOfTestKnown && test.callsOnItsThread(sendingMethods)) ? 1 : 0;
        }
    }

    /** {@return whether two requests come from the same client} */
    static boolean haveSameClient(Occurrence one, Occurrence other) {
        return ClientName.of(one).equals(ClientName.of(other));
    }
}
