package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.catalog.ClientCalls.Call;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.source.CallLine;
import io.embeddedcluster.internal.source.CallWatch;
import io.embeddedcluster.internal.source.Caller;
import io.embeddedcluster.internal.source.TestCode;
import io.embeddedcluster.internal.source.TestStack;
import io.embeddedcluster.internal.worker.SkippedTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Says for each request of one run whose call it is. An instance is the application. Otherwise the stack of the call decides, as the agent has noted it.
 * Without a note, only a call in which the test still waits shows its stack. A send without a telling stack goes with its client.
 *
 * <p>Threading: created on the thread of the test; then any thread.
 */
public final class RequestCallers {

    /** Each look stops the thread of the test for a moment. */
    private static final int MOST_LOOKS = 1_000;

    /** Some requests get no answer. */
    private static final int MOST_UNANSWERED = 10_000;

    private final Optional<CallWatch> watch;
    private final Set<String> sourcesOfTest;
    private final TestStack test = new TestStack();
    private final Optional<UnseenSends> unseen;
    private final IdentityHashMap<EdgeRequest, Caller> unanswered = new IdentityHashMap<>();
    private final Map<String, Caller> lastByPeer = new HashMap<>();
    private final Set<String> clientsOfTest = new HashSet<>();
    private final Set<String> sendingApis = new HashSet<>();

    private boolean hasReceipt;
    private boolean hasGuessedSend;
    private int lookCount;

    /** Without main sources, a test that polls can do the work of the application itself. Its sends then go with their client. */
    private boolean doesTestWork;

    /**
     * Begins with the next request.
     *
     * @param watch empty for a command
     * @param sourcesOfTest the topics and queues that a framework reads only for listeners of the test
     */
    public RequestCallers(Optional<CallWatch> watch, Set<String> sourcesOfTest) {
        this.watch = watch;
        this.unseen = watch.filter(any -> !SkippedTime.seesCalls()).map(any -> new UnseenSends());
        this.sourcesOfTest = new HashSet<>(sourcesOfTest);
    }

    Optional<TestCode> code() {
        return watch.map(CallWatch::code);
    }

    Optional<CallLine> firstLine() {
        return watch.flatMap(CallWatch::firstLine);
    }

    Optional<CallLine> lineOf(EdgeRequest request) {
        return watch.flatMap(known -> known.lineOf(request));
    }

    void watch(ClusterParts member) {
        watch.ifPresent(known -> known.add(member.adapter().traffic().clientCalls()));
        synchronized (this) {
            unseen.ifPresent(guess -> guess.add(member, code().orElseThrow()));
        }
    }

    /** {@return the caller} Ask once for each side of a request. */
    synchronized Caller of(Occurrence call) {
        EdgeRequest request = call.request();
        if (call.isReceipt()
                && !request.isInVain()
                && (call.role() == RequestRole.DELIVERS || call.side() == FaultType.Side.AFTER)) {
            hasReceipt = true;
            unseen.ifPresent(UnseenSends::noteReceipt);
        }
        doesTestWork = doesTestWork || (call.isReceipt() && !hasMainSources() && isTestInConsumer(call));
        if (call.side() == FaultType.Side.AFTER && call.role() != RequestRole.DELIVERS) {
            return Objects.requireNonNullElse(
                    unanswered.remove(request),
                    lastByPeer.getOrDefault(request.peer() + request.api(), Caller.UNKNOWN));
        }
        Optional<Caller> noted = watch.flatMap(known -> known.notes().take(request));
        Caller caller = call.instance().isPresent() ? Caller.APPLICATION : decide(call, noted);
        if (unanswered.size() == MOST_UNANSWERED) {
            unanswered.clear();
        }
        unanswered.put(request, caller);
        lastByPeer.put(request.peer() + request.api(), caller);
        return caller;
    }

    private Caller decide(Occurrence call, Optional<Caller> noted) {
        return switch (call.role()) {
            case SENDS -> unseen.map(guess -> ofUnseenSend(call, noted, guess)).orElseGet(() -> ofSend(call, noted));
            case READS, WRITES -> mayBeWork(call) ? Caller.UNKNOWN : noted.orElseGet(() -> look(call));
            case RECEIVES, DELIVERS -> ofReceipt(call, noted);
            default -> Caller.UNKNOWN;
        };
    }

    private boolean isTestInConsumer(Occurrence receipt) {
        List<String> packages = receipt.member().adapter().traffic().consumerPackages();
        return !packages.isEmpty()
                && receipt.instance().isEmpty()
                && isTestIn(frame -> TestStack.isIn(packages, frame));
    }

    private boolean hasMainSources() {
        return code().filter(TestCode::hasMainSources).isPresent();
    }

    /** Without main sources, the test class can do the work of the application. It still reads and fills a database only for itself. */
    private boolean mayBeWork(Occurrence call) {
        return !hasMainSources() && !readsOrFillsDatabase(call);
    }

    private boolean readsOrFillsDatabase(Occurrence call) {
        return call.member().adapter().traffic().hasBlockingCalls()
                && (call.role() == RequestRole.READS
                        || (!hasReceipt
                                && sendingApis.isEmpty()
                                && call.member().engine().isAutomatic()));
    }

    /** The note of a template names no client, so it can fit the request of another client by chance. */
    private Caller ofUnseenSend(Occurrence send, Optional<Caller> noted, UnseenSends guess) {
        if (!guess.mayTestSend()) {
            return ofSend(send, Optional.of(Caller.APPLICATION));
        }
        if (noted.isPresent() && !guess.hasSeen(send.client())) {
            return ofSend(send, noted);
        }
        Caller caller = ofSend(send, Optional.empty());
        boolean isDoubtful = guess.followsTest(send.client()) && caller == Caller.UNKNOWN && !doesTestWork;
        hasGuessedSend |= isDoubtful;
        return isDoubtful ? Caller.MAYBE_TEST : caller;
    }

    private Caller ofSend(Occurrence send, Optional<Caller> noted) {
        sendingApis.add(send.request().api());
        Caller caller = doesTestWork
                ? noted.filter(Caller.APPLICATION::equals).orElse(Caller.UNKNOWN)
                : noted.orElseGet(() -> look(send));
        boolean hasClientOfTest = !hasReceipt
                || clientsOfTest.contains(send.client())
                || send.member().isOfInjectedClient(send.request());
        if (caller == Caller.APPLICATION || (caller == Caller.UNKNOWN && !hasClientOfTest)) {
            return caller;
        }
        clientsOfTest.add(send.client());
        hasGuessedSend |= noted.isEmpty() || caller == Caller.UNKNOWN;
        return caller == Caller.TEST && hasMainSources() ? Caller.TEST : Caller.MAYBE_TEST;
    }

    private Caller ofReceipt(Occurrence receipt, Optional<Caller> noted) {
        boolean isReadForTest =
                receipt.subjects().stream().map(RequestSubject::name).anyMatch(sourcesOfTest::contains);
        if (isReadForTest && !noted.equals(Optional.of(Caller.APPLICATION))) {
            return Caller.TEST;
        }
        return noted.map(known -> known == Caller.MAYBE_TEST ? Caller.UNKNOWN : known)
                .orElseGet(() -> lookAtReader(receipt));
    }

    /** The test can wait in its own poll while the application gets a message. */
    private Caller lookAtReader(Occurrence call) {
        Set<String> polls = call.member().adapter().traffic().clientCalls().polls();
        if (call.role() == RequestRole.DELIVERS) {
            return Caller.UNKNOWN;
        }
        return isTestIn(frame -> TestStack.isIn(polls, frame)) ? Caller.MAYBE_TEST : look(call);
    }

    /** Without the agent, a subscription or the preparation of a send shows a call whose later requests show nothing. */
    synchronized void prepares(Occurrence request) {
        if (SkippedTime.seesCalls() || request.instance().isPresent()) {
            return;
        }
        if (request.role() == RequestRole.SUBSCRIBES && isTestInCall(request, EdgeRequest.MESSAGE)) {
            request.subjects().forEach(subject -> sourcesOfTest.add(subject.name()));
        } else if (hasReceipt
                && !doesTestWork
                && isTestInCall(request, request.request().api())) {
            clientsOfTest.add(request.client());
        }
    }

    private boolean isTestInCall(Occurrence request, String api) {
        List<String> methods = request.member().adapter().traffic().clientCalls().calls().stream()
                .filter(call -> call.api().equals(api))
                .map(Call::method)
                .toList();
        return !methods.isEmpty() && isTestIn(frame -> methods.contains(TestStack.methodOf(frame)));
    }

    private Caller look(Occurrence call) {
        List<String> packages = call.member().adapter().traffic().libraryPackages();
        String api = call.request().api();
        return isTestInCall(call, api)
                        || isTestIn(frame -> TestStack.isIn(packages, frame)
                                && (readsOrFillsDatabase(call)
                                        || frame.getMethodName().equalsIgnoreCase(api.replace("_", ""))))
                ? Caller.TEST
                : Caller.UNKNOWN;
    }

    /** {@return whether the test waits at present in its own call of such a method} */
    synchronized boolean isTestIn(Predicate<StackTraceElement> isCalled) {
        return code().filter(code ->
                        lookCount++ < MOST_LOOKS && test.now().anyMatch(stack -> code.isOwnCall(stack, isCalled)))
                .isPresent();
    }

    /** {@return whether a message of the test is known to be on its way} */
    synchronized boolean hasOpenSendOfTest() {
        return watch.filter(known -> known.notes().hasOpenCallOfTest(sendingApis::contains))
                .isPresent();
    }

    /** {@return whether each message of the test is known to have reached a server} */
    synchronized boolean haveAllSendsOfTestArrived() {
        return !hasGuessedSend && !hasOpenSendOfTest();
    }
}
