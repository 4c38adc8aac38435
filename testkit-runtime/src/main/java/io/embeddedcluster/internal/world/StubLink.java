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
