package io.embeddedcluster.internal.caller;

import io.embeddedcluster.internal.catalog.ClientCalls.Call;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.moment.CallerSource;
import io.embeddedcluster.internal.moment.CallingThreads;
import io.embeddedcluster.internal.moment.Moments;
import io.embeddedcluster.internal.moment.Occurrence;
import io.embeddedcluster.internal.source.CallLine;
import io.embeddedcluster.internal.source.Caller;
import io.embeddedcluster.internal.source.TestCode;
import io.embeddedcluster.internal.source.TestStack;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Says for each request of one run whose call it is. An instance is the application. Otherwise the stack of the call decides, as the agent has noted it.
 * Without a note, only a call in which the test still waits shows its stack. A send without a telling stack goes with its client.
 *
 * <p>Threading: created on the thread of the test; then any thread.
 */
public final class RequestCallers implements CallerSource, AutoCloseable {

    /** Each look stops the thread of the test for a moment. */
    private static final int MOST_LOOKS = 1_000;

    private final Optional<CallWatch> watch;
    private final Set<String> sourcesOfTest;
    private final TestStack test = new TestStack();

    private final Unanswered<Caller> unanswered = new Unanswered<>();
    private final Set<String> clientsOfTest = new HashSet<>();
    private final Set<String> sendingApis = new HashSet<>();

    private boolean hasReceipt;
    private boolean hasGuessedSend;
    private int lookCount;

    /** Without main sources, a test that polls can do the work of the application itself. Its sends then go with their client. */
    private boolean doesTestWork;

    private RequestCallers(Optional<CallWatch> watch, Set<String> sourcesOfTest) {
        this.watch = watch;
        this.sourcesOfTest = sourcesOfTest;
    }

    /**
     * Gives each further request of a world its caller.
     *
     * @param watch empty for a command
     * @param sourcesOfTest the topics and queues that a framework reads only for listeners of the test
     */
    public static RequestCallers begin(Moments moments, Optional<CallWatch> watch, Set<String> sourcesOfTest) {
        RequestCallers callers = new RequestCallers(watch, sourcesOfTest);
        moments.use(callers);
        return callers;
    }

    /** {@return whether the agent shows the calls} */
    public boolean seesCalls() {
        return watch.filter(CallWatch::hasAgent).isPresent();
    }

    /** {@return the code of the test; empty for a command} */
    public Optional<TestCode> code() {
        return watch.map(CallWatch::code);
    }

    /** {@return the line of the first call of the application} */
    public Optional<CallLine> firstLine() {
        return watch.flatMap(CallWatch::firstLine);
    }

    @Override
    public Optional<CallLine> lineOf(EdgeRequest request) {
        return watch.flatMap(known -> known.lineOf(request));
    }

    @Override
    public List<String> methodsOf(Occurrence call) {
        return watch.map(known -> known.methodsOf(call)).orElse(List.of());
    }

    // Reference exploration#whose-call-it-is: A call of Kafka's `Admin` client gets faults only if a class of your
    // application makes it. The reason is that libraries such as Kafka Streams use `Admin` too. If the JVM cannot load
    // the testkit's Java agent, the testkit cannot see the caller, and all calls of `Admin` get faults.
    @Override
    public boolean isForeignAdministrator(String clientId) {
        return watch.filter(known -> known.isForeignAdministrator(clientId)).isPresent();
    }

    @Override
    public Optional<CallingThreads> threads() {
        return watch.filter(CallWatch::hasAgent).map(CallWatch::threads);
    }

    @Override
    public void watch(ClusterParts member) {
        watch.ifPresent(known -> known.add(member.traffic().clientCalls()));
    }

    // Reference exploration#whose-call-it-is: the classes of the application lie in the test sources | three kinds of
    // calls: the messages that the test sends as input, the SQL statements that no Spring bean makes, and the calls of
    // the consumers that read the application's output
    // Reference exploration#whose-call-it-is: the JVM cannot load the testkit's [Java
    // agent](operating-systems.md#the-agent-in-the-jvm-of-the-test), which reads the stack traces | the calls whose
    // answer the thread of the test is waiting for, and the messages that are probably the test's input
    // Reference exploration#whose-call-it-is: the test is an external command, such as `npm test` | only the messages
    // that the test has probably sent to the application as input
    @Override
    public synchronized Caller of(Occurrence call) {
        EdgeRequest request = call.request();
        if (call.isReceipt()
                && !request.isInVain()
                && (call.role() == RequestRole.DELIVERS || call.side() == FaultType.Side.AFTER)) {
            hasReceipt = true;
        }
        doesTestWork = doesTestWork || (call.isReceipt() && !hasMainSources() && isTestInConsumer(call));
        if (call.side() == FaultType.Side.AFTER && call.role() != RequestRole.DELIVERS) {
            return unanswered.take(request).orElse(Caller.UNKNOWN);
        }
        Optional<Caller> noted = watch.flatMap(known -> known.notes().take(request));
        Caller caller = call.instance().isPresent() ? Caller.APPLICATION : decide(call, noted);
        unanswered.put(request, caller);
        return caller;
    }

    // Reference exploration#whose-call-it-is: If a framework or a reactive stream makes a call, the stack trace has no
    // class of your project. The testkit then attributes the call to the application, unless it sends a message that is
    // probably input from the test.
    private Caller decide(Occurrence call, Optional<Caller> noted) {
        return switch (call.role()) {
            case SENDS -> ofSend(call, noted);
            case READS, WRITES -> mayBeWork(call) ? Caller.UNKNOWN : noted.orElseGet(() -> look(call));
            case RECEIVES, DELIVERS -> ofReceipt(call, noted);
            default -> Caller.UNKNOWN;
        };
    }

    private boolean isTestInConsumer(Occurrence receipt) {
        List<String> packages = receipt.member().traffic().consumerPackages();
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
        return call.member().traffic().hasBlockingCalls()
                && (call.role() == RequestRole.READS
                        || (!hasReceipt
                                && sendingApis.isEmpty()
                                && call.member().engine().isAutomatic()));
    }

    // Reference exploration#whose-call-it-is: If the stack trace does not show whether the test or the application has
    // sent a message, the testkit must guess. It takes the message for input of the test if two conditions hold. First,
    // the sending thread never consumes messages. Second, one of these signs is present: the testkit has injected the
    // sending client into the test, the test has used this client before, or no consumer has received a message yet.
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
        Set<String> polls = call.member().traffic().clientCalls().polls();
        if (call.role() == RequestRole.DELIVERS) {
            return Caller.UNKNOWN;
        }
        return isTestIn(frame -> TestStack.isIn(polls, frame)) ? Caller.MAYBE_TEST : look(call);
    }

    private boolean isTestInCall(Occurrence request) {
        List<String> methods = request.member().traffic().clientCalls().calls().stream()
                .filter(call -> call.api().equals(request.request().api()))
                .map(Call::method)
                .toList();
        return !methods.isEmpty() && isTestIn(frame -> methods.contains(TestStack.methodOf(frame)));
    }

    private Caller look(Occurrence call) {
        List<String> packages = call.member().traffic().libraryPackages();
        String method = call.member().traffic().clientMethod(call.request().api());
        return isTestInCall(call)
                        || isTestIn(frame -> TestStack.isIn(packages, frame)
                                && (readsOrFillsDatabase(call)
                                        || frame.getMethodName().equalsIgnoreCase(method)))
                ? Caller.TEST
                : Caller.UNKNOWN;
    }

    /** {@return whether the test waits at present in its own call of such a method} */
    public synchronized boolean isTestIn(Predicate<StackTraceElement> isCalled) {
        return code().filter(code ->
                        lookCount++ < MOST_LOOKS && test.now().anyMatch(stack -> code.isOwnCall(stack, isCalled)))
                .isPresent();
    }

    @Override
    public synchronized boolean hasOpenSendOfTest() {
        return watch.filter(known -> known.notes().hasOpenCallOfTest(sendingApis::contains))
                .isPresent();
    }

    /** {@return whether each message of the test is known to have reached a server} */
    public synchronized boolean haveAllSendsOfTestArrived() {
        return !hasGuessedSend && !hasOpenSendOfTest();
    }

    @Override
    public void close() {
        watch.ifPresent(CallWatch::close);
    }
}
