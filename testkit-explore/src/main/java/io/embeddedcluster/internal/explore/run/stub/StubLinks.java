package io.embeddedcluster.internal.explore.run.stub;

import io.embeddedcluster.internal.explore.run.stub.LocalServers.Server;
import io.embeddedcluster.internal.explore.run.stub.SocketStack.Owner;
import io.embeddedcluster.internal.fault.RunningClusters;
import io.embeddedcluster.internal.jvm.LoadedAgent;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.source.TestCode;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.internal.world.StubLink;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Puts a link in front of each HTTP stub of one worker. A link lasts as long as the worker,
 * and joins the world of each run, because a pool can keep a connection from the setup or from an earlier run.
 *
 * <p>Threading: any thread but an event loop.
 */
public final class StubLinks {

    private static final String NAME = "stub-";
    private static final Pattern OWN_MOMENT =
            Pattern.compile("[A-Z]+ /.*|(GET|HEAD|POST|PUT|PATCH|DELETE)|.* a client of " + NAME + ".*");

    /** A connect can come from any package, but a summary needs only some of them. */
    private static final int MOST_REMARKS = 5;

    private final LocalServers servers = new LocalServers();
    private final CallsOfTest ofTest = new CallsOfTest();
    private final Map<Integer, StubLink> links = new TreeMap<>();
    private final Map<Integer, Integer> portsByNumber = new ConcurrentHashMap<>();
    private final Set<String> remarks = ConcurrentHashMap.newKeySet();
    private volatile Optional<TestCode> code = Optional.empty();
    private Optional<JoinedWorld> world = Optional.empty();
    private Predicate<String> doesRepeatOnce = any -> false;
    private StubUse use = StubUse.NONE;

    private StubLinks() {}

    /** Begins to watch the sockets of this JVM, if its agent works. */
    public static StubLinks watch(Optional<LoadedAgent> agent) {
        StubLinks stubs = new StubLinks();
        agent.filter(loaded -> loaded.fit().againstAgent().isEmpty()).ifPresent(stubs::hookInto);
        return stubs;
    }

    private void hookInto(LoadedAgent agent) {
        Runnable unusedEndOfBinds = agent.watchCalls(
                LocalServers.BINDS, (method, objects) -> code.ifPresent(known -> servers.add(objects.get(0), known)));
        Runnable unusedEndOfCalls = agent.watchCalls(
                CallsOfTest.METHODS, (method, objects) -> code.ifPresent(known -> ofTest.add(method, objects, known)));
        agent.chooseAddresses(wanted -> code.filter(any -> !SocketStack.isOnOwnLoop())
                .flatMap(known -> detour(wanted, known))
                .orElse(wanted));
    }

    /** The next runs belong to the test with this id of JUnit. */
    public void beginTest(String testId) {
        code = TestCode.classOf(testId).map(TestCode::of);
        servers.beginTest();
    }

    /**
     * The setup of a run begins.
     *
     * @param doesRepeatOnce whether the repeat of a successful idempotent write at a moment gets the stored answer
     */
    public synchronized void beginRun(Predicate<String> doesRepeatOnce) {
        this.doesRepeatOnce = doesRepeatOnce;
        servers.beginRun();
        ofTest.beginRun();
        remarks.clear();
        links.values().forEach(link -> link.stub().beginRun(any -> false));
    }

    /** The test method runs in this world. From now on, each request of the application to a stub is a moment. */
    public synchronized void enter(JoinedWorld joined) {
        world = Optional.of(joined);
        links.forEach((number, link) -> {
            link.forgetEarlierRuns();
            link.stub().beginRun(doesRepeatOnce);
            if (servers.hasOpen(number)) {
                join(link);
            }
        });
    }

    private void join(StubLink link) {
        world.ifPresent(joined -> joined.join(new RunningClusters.Member(link.cluster(), true)));
    }

    private Optional<InetSocketAddress> detour(InetSocketAddress wanted, TestCode known) {
        Optional<Server> server = servers.at(wanted);
        Owner owner = server.map(Server::owner).orElse(Owner.UNKNOWN);
        if (owner == Owner.TESTKIT || owner == Owner.APPLICATION) {
            return Optional.empty();
        }
        SocketStack stack = SocketStack.now();
        if (owner == Owner.STUB && stack.isOfHttpClient()) {
            ofTest.addStub(wanted.getPort());
            return server.filter(any -> !stack.isOfTest(known)).map(stub -> linkTo(stub.number(), wanted));
        }
        remarkOn(stack, owner)
                .filter(any -> remarks.size() < MOST_REMARKS && !stack.mayBeOfTest(known))
                .ifPresent(remarks::add);
        return Optional.empty();
    }

    /** The watch of the stores names the other connections to other processes. */
    private static Optional<String> remarkOn(SocketStack connect, Owner ofServer) {
        if (connect.isOfHttpClient()) {
            return Optional.of(
                    "Some HTTP calls get no faults, because their server is no known stub in the JVM of the test.");
        }
        return Optional.of("The calls through " + connect.library()
                        + " to a server of the test get no faults, because only the usual HTTP clients get a link.")
                .filter(any -> ofServer != Owner.UNKNOWN);
    }

    private synchronized InetSocketAddress linkTo(int number, InetSocketAddress stub) {
        portsByNumber.put(number, stub.getPort());
        StubLink link = links.computeIfAbsent(number, first -> open(number, stub));
        join(link);
        return link.leadTo(stub);
    }

    private StubLink open(int number, InetSocketAddress stub) {
        StubLink link = StubLink.automatic(
                NAME + number,
                stub,
                (peer, method, target) -> ofTest.take(portsByNumber.getOrDefault(number, 0), peer, method, target));
        link.stub().beginRun(world.isPresent() ? doesRepeatOnce : any -> false);
        return link;
    }

    /** {@return the advice before the statements that inject these faults; empty if a plain test needs no link for them} */
    public synchronized String repetition(List<ArmedFault.Aim> aims) {
        boolean needsLink = aims.stream().map(ArmedFault.Aim::moment).anyMatch(OWN_MOMENT.asMatchPredicate());
        StringBuilder statements = new StringBuilder();
        links.forEach((number, link) -> {
            if (needsLink && link.stub().hasRequests()) {
                statements.append("String stub" + number + " = world.httpLink(\"" + NAME + number
                        + "\", \"127.0.0.1:\" + portOfStub).address();\n");
            }
        });
        return statements.isEmpty()
                ? ""
                : "\nA plain test has no link in front of its stub. Open the link, and give its address to the application:\n\n"
                        + statements;
    }

    /**
     * The testkit has observed the run. The cleanup of the test follows, and needs clients that do not wait for ever.
     *
     * @throws IllegalStateException if a link has a defect
     */
    public synchronized void leave() {
        world = Optional.empty();
        if (ofTest.isShared()) {
            remarks.add(
                    "Some calls to a stub may get no faults, because the test and the application share an HTTP client.");
        }
        use = use.plus(new StubUse(false, Set.of(), remarks));
        for (StubLink link : List.copyOf(links.values())) {
            use = use.plus(new StubUse(link.stub().hasRequests(), link.stub().repeatedMoments(), Set.of()));
            link.stub().endSilence();
            if (link.hasDefect()) {
                links.values().remove(link);
                link.cluster().close();
            }
        }
    }

    /** {@return what the runs since the last call have shown} */
    public synchronized StubUse takeUse() {
        StubUse taken = use;
        use = StubUse.NONE;
        return taken;
    }
}
