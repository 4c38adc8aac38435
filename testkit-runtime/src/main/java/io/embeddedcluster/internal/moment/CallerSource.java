package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.source.CallLine;
import io.embeddedcluster.internal.source.Caller;
import java.util.List;
import java.util.Optional;

/** Says whose call a request is. An exploration has such a source, and a plain test while a fault needs the agent. Threading: any thread. */
public interface CallerSource {
    /** The source of a plain test, which knows nothing. */
    CallerSource NONE = new CallerSource() {};

    /** Watches the clients of one more member of the world. */
    default void watch(ClusterParts member) {}

    // Reference exploration#calls-on-the-wrong-side: the classes of the application lie in `src/test` | The testkit
    // recognizes the test's own messages, SQL statements and consumers. But it takes the test's other calls, such as
    // Redis commands, for calls of the application, and injects faults into them. The same happens to a test helper,
    // such as a fake payment service. You can then get a wrong bug report | move the test's other calls into
    // `@BeforeEach`
    // Reference exploration#calls-on-the-wrong-side: the test and the application send to the same topic or queue at
    // the same time | The testkit spares the application's message as well as the test's message, so it can miss a bug
    // | none
    // Reference exploration#calls-on-the-wrong-side: the test and the application both consume the same topic | If the
    // application consumes with Kafka Streams, Spring Cloud Stream or a listener with `topicPattern`, the testkit may
    // take this consumer for the test's. The consumer then gets no faults, so a bug can stay hidden | none
    // Reference exploration#whose-call-it-is: If the test [starts the application through the
    // testkit](../faults.md#kill-your-application), only the requests of this application get faults.
    // Reference exploration#whose-call-it-is: An outage or a restart breaks the connections of all clients. If the
    // test's own call then fails, the run is [not judged](../explore-results.md#not-judged).
    /** {@return the caller} Ask once for each side of a request. */
    default Caller of(Occurrence call) {
        return Caller.UNKNOWN;
    }

    /** {@return the {@link Occurrence#methods}} Ask once for each side of a request. Without a node, the calling thread must ask. */
    default List<String> methodsOf(Occurrence call) {
        return List.of();
    }

    /** {@return whether the last call of the administrator with this client id has come from the test or from a library} */
    default boolean isForeignAdministrator(String clientId) {
        return false;
    }

    /** {@return the line of the application that is nearest to a request} */
    default Optional<CallLine> lineOf(EdgeRequest request) {
        return Optional.empty();
    }

    // Reference exploration#calls-on-the-wrong-side: the exploration can use neither [extra JVMs](#slower-modes) nor
    // the testkit's [Java agent](operating-systems.md#the-agent-in-the-jvm-of-the-test) | The summary mentions this
    // setup. If the test and the application share a client, this client gets no faults. Also, a fault can hit the
    // test's own later messages | give the test [its own client](../junit.md#parameters-and-fields)
    /** {@return the threads behind the calls; empty without the agent} */
    default Optional<CallingThreads> threads() {
        return Optional.empty();
    }

    /** {@return whether a message of the test is known to be on its way} */
    default boolean hasOpenSendOfTest() {
        return false;
    }
}
