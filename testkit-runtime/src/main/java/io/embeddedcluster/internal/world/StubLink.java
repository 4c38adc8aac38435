package io.embeddedcluster.internal.world;

import io.embeddedcluster.internal.catalog.SystemAdapter;
import io.embeddedcluster.internal.fault.EngineHandle;
import io.embeddedcluster.internal.fault.FaultInjector;
import io.embeddedcluster.internal.http.HttpStub;
import io.embeddedcluster.world.RunningCluster;
import java.net.InetSocketAddress;

/** A link that reads HTTP, in front of a stub. Threading: any thread but an event loop. */
public final class StubLink {

    private final HttpStub stub;
    private final LinkEngine engine;
    private final EngineHandle cluster;

    private StubLink(String name, InetSocketAddress address, long seed, HttpStub stub, boolean isAutomatic) {
        this.stub = stub;
        engine = new LinkEngine(name, address, seed, (host, bytes) -> stub.relay(host)) {
            @Override
            public boolean isAutomatic() {
                return isAutomatic;
            }

            @Override
            public boolean isStub() {
                return true;
            }
        };
        cluster = new EngineHandle(engine, (active, nodes) -> new FaultInjector(engine, active, nodes) {
            private final SystemAdapter adapter = stub.adapter(name, engine, nodes);

            @Override
            protected SystemAdapter adapter() {
                return adapter;
            }
        });
    }

    /** {@return a link that the test has asked for} The test calls its stub without the link. */
    static StubLink byHand(String name, InetSocketAddress address, long seed) {
        return new StubLink(name, address, seed, new HttpStub((peer, method, target) -> false), false);
    }

    // Reference http#stubs-and-clients: Stubs | WireMock, MockWebServer, MockServer, and the JDK's `HttpServer` if the
    // test's own code starts it
    // Reference http#stubs-and-clients: Clients | the JDK's `HttpClient` and `HttpURLConnection`, Apache's HttpClient,
    // OkHttp and Reactor Netty, even if a framework wraps them
    // Reference http#stubs-and-clients: Traffic | HTTP/1.1 on loopback, to a stub in the JVM of the test
    // Reference http#stubs-and-clients: By default, an exploration runs your test in extra JVMs. If it [cannot use
    // extra JVMs](exploration.md#slower-modes), it adds no proxy.
    // Reference http#stubs-and-clients: An unsupported client or stub gets no proxy, and so no faults. The exploration
    // lists this traffic in its [summary](../explore-results.md#read-the-summary).
    // Reference http#stubs-and-clients: If the stub runs in a container, the client is unsupported, or the exploration
    // [cannot use extra JVMs](exploration.md#slower-modes), you must [add the proxy yourself with
    // `World.httpLink`](../http.md#in-a-plain-test). With this proxy, you can also inject [the faults of the
    // network](../faults.md#network).
    // Reference http#stubs-and-clients: With `embeddedcluster.explore.time=real`, Reactor Netty may use its native
    // transport, whose connections get no faults. To get faults, disable this transport with
    // `-Dio.netty.transport.noNative=true`.
    /** {@return a link to which the agent leads the connections of an unchanged test} None of its faults draws a random number. */
    public static StubLink automatic(String name, InetSocketAddress address, HttpStub.TestCalls ofTest) {
        return new StubLink(name, address, 1, new HttpStub(ofTest), true);
    }

    /** {@return the link as a member of a world} */
    public RunningCluster cluster() {
        return cluster;
    }

    /** {@return the requests and the connections} */
    public HttpStub stub() {
        return stub;
    }

    // Reference http#calls-without-faults: No fault hits HTTP calls to your application's own web server, to Docker, or
    // to the testkit's own servers.
    // Reference http#calls-without-faults: The calls that the application makes before the test method get no faults.
    // Reference http#calls-without-faults: An exploration can [kill or pause your
    // application](../faults.md#kill-your-application), but never at an HTTP call, because it cannot know which running
    // copy of the application has made the call. For the same reason, it cannot block the HTTP calls of a killed copy:
    // they can still reach the stub.
    /** Passes all further connections on to this address, and returns the address of the link. */
    public InetSocketAddress leadTo(InetSocketAddress address) {
        return engine.leadTo(address);
    }

    /** Empties the journal, so that the page of a run does not show the faults of earlier runs. */
    public void forgetEarlierRuns() {
        engine.journal().clear();
        engine.journal().record(engine.nodes().get(0).name(), "start", "");
    }

    /** {@return whether the link has thrown an exception} Closing the link then reports it. */
    public boolean hasDefect() {
        return engine.hasDefect();
    }
}
