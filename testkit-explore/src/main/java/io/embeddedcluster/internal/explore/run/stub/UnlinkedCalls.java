package io.embeddedcluster.internal.explore.run.stub;

import io.embeddedcluster.internal.host.live.OwnPorts;
import io.embeddedcluster.internal.jvm.LoadedAgent;
import io.embeddedcluster.internal.source.TestCode;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.Set;

/** Notices the HTTP calls of an application in the JVM of the test, in which the agent only observes. Threading: any thread. */
public final class UnlinkedCalls {

    private static final Set<String> CONNECTS =
            Set.of("java.net.Socket.connect", "sun.nio.ch.SocketChannelImpl.connect");

    private final Class<?> test;
    private volatile boolean hasCalls;

    /** Begins without a call. */
    public UnlinkedCalls(Class<?> test) {
        this.test = test;
    }

    /** {@return a function that ends the watch} */
    public Runnable watch(LoadedAgent agent) {
        TestCode code = TestCode.of(test);
        return agent.watchCalls(CONNECTS, (method, objects) -> {
            if (objects.get(objects.size() - 1) instanceof InetSocketAddress server
                    && !OwnPorts.have(server.getPort())) {
                SocketStack stack = SocketStack.now();
                if (stack.isOfHttpClient() && !stack.isOfTest(code)) {
                    hasCalls = true;
                }
            }
        });
    }

    /** {@return a sentence, if the application has made a call} */
    public Optional<String> remark() {
        return Optional.of(
                        "The HTTP calls of the application get no faults, because only a worker puts a link in front of a stub.")
                .filter(any -> hasCalls);
    }
}
