package io.embeddedcluster.internal.http;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.catalog.SystemAdapter;
import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.process.ClientRelay;
import io.embeddedcluster.internal.host.HeapShare;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.journal.Wakeups;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** One stub, as its link sees it. The link can outlive a run, so that the pools of the application keep their connections. Threading: any thread. */
public final class HttpStub {

    /** Knows the calls of the test. Threading: the event loop of the link. */
    @FunctionalInterface
    public interface TestCalls {

        /**
         * Returns whether the test itself has sent a request. The link asks once for each request.
         *
         * @param peer as in {@code client 127.0.0.1:40112}
         * @param target the path with the query
         */
        boolean have(String peer, String method, String target);
    }

    /**
     * The total size of the HTTP requests that the testkit's proxy in front of your HTTP stub keeps in memory at the
     * same time. The limit is an eighth of the heap if that is less. After a large request that exceeds the limit, the
     * proxy only forwards the bytes of this connection, so faults can no longer hit individual requests.
     */
    @Limit("HTTP links")
    private static final int MOST_HELD_BYTES = 1 << 30;

    private final TestCalls ofTest;
    private final Map<String, StubConnection> byPeer = new ConcurrentHashMap<>();
    private volatile StoredAnswers answers = new StoredAnswers(any -> true);
    private volatile StubLog log = new StubLog();

    /** Begins without a connection. */
    public HttpStub(TestCalls ofTest) {
        this.ofTest = ofTest;
    }

    /** {@return the relay for the node of the link} */
    public ClientRelay relay(Host host) {
        return (client, connect) -> {
            StubConnection connection = new StubConnection(host, this, client, connect);
            byPeer.put(client.peer(), connection);
            return connection;
        };
    }

    /** {@return the moments, the faults and the data of the link} */
    public SystemAdapter adapter(String name, Engine engine, Supplier<List<ClusterNode>> nodes) {
        return new HttpAdapter(name, engine, nodes, this);
    }

    /**
     * Forgets all requests so far.
     *
     * @param doesRepeatOnce whether the repeat of a successful idempotent write at a moment gets the stored answer
     */
    public void beginRun(Predicate<String> doesRepeatOnce) {
        answers = new StoredAnswers(doesRepeatOnce);
        log = new StubLog();
    }

    /** {@return whether the stub has got a request of the application in this run} */
    public boolean hasRequests() {
        return log.hasRequests();
    }

    /** {@return the moments at which the application has repeated a successful idempotent write in this run} */
    public Set<String> repeatedMoments() {
        return answers.repeatedMoments();
    }

    /** Resets each connection whose client waits for an answer that never comes. */
    public void endSilence() {
        byPeer.values().forEach(connection -> connection.host.execute(connection::endSilence));
    }

    StoredAnswers answers() {
        return answers;
    }

    StubLog log() {
        return log;
    }

    // Reference http#calls-without-faults: No fault hits the test's own calls to a stub, or the admin APIs of WireMock
    // (`/__admin`) and MockServer (`/mockserver`).
    // Reference http#calls-without-faults: If the test calls a stub with Spring's `WebClient`, the testkit mistakes
    // this call for a call of the application, and can inject a fault into it. The reason is that the stack trace of a
    // reactive stream does not show the caller.
    // Reference http#calls-without-faults: If the test and the application share one HTTP client, the application can
    // reuse a connection that the test has opened. This connection bypasses the testkit's proxy, so it gets no faults.
    // The exploration says so in its [summary](../explore-results.md#read-the-summary).
    boolean isOfTest(String peer, HttpCall call) {
        return ofTest.have(peer, call.method(), call.head().target()) || call.isForAdmin();
    }

    /** {@return whether the requests of all connections fit into the heap} Threading: the event loop of the link. */
    boolean hasRoom() {
        return byPeer.values().stream().mapToLong(StubConnection::heldBytes).sum() <= HeapShare.limit(MOST_HELD_BYTES);
    }

    boolean isConnected(String peer) {
        return byPeer.containsKey(peer);
    }

    void forget(StubConnection connection) {
        byPeer.remove(connection.client.peer(), connection);
        Wakeups.raise();
    }
}
