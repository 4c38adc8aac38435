package io.embeddedcluster.fault;

import java.time.Duration;

/**
 * Disturbs the requests of clients that the test has selected, as in
 * {@code faults().on(broker).request(PRODUCE).loseAnswer()}.
 *
 * <p>A method that returns {@code S} only narrows the selection, and returns it as a new object. A method that returns a {@link Fault} puts
 * the fault in force until it is closed. If several faults match a request, the oldest one decides.
 *
 * <p>Threading: as {@link ClusterFaults}.
 *
 * @param <S> the type of the selection, which adds the choices and faults of one system
 */
public interface RequestFaults<S extends RequestFaults<S>> extends Triggered<S> {

    /**
     * Records the selected requests without disturbing them, so that the test can look at them. This includes requests that another fault then
     * drops.
     */
    RequestLog record();

    /** Drops the request before the node sees it. The client gets no answer, and waits until its own timeout. */
    Fault dropRequest();

    /** Holds the request back for this time, and then lets the server handle it. Later requests on the same connection wait too. */
    Fault delayRequest(Duration time);

    /**
     * Holds the request back until the test closes the fault, and then lets the server handle it. Later requests on the same connection wait too,
     * but those on other connections do
     * not. So {@code once().hold().until(leaderElected("orders", 0))} lets one request arrive too late.
     */
    Fault hold();

    /** Serves the request twice, as if the client had lost the first answer and had sent the request again. */
    Fault deliverTwice();

    /** Resets the connection, and does not serve the request. */
    Fault loseRequest();

    /** Serves the request, but never answers it, so that the client does not know whether it was served. */
    Fault dropResponse();

    /** Serves the request, and answers it after some time. */
    Fault delayResponse(Duration time);

    /** Serves the request, and resets the connection instead of answering. */
    Fault loseAnswer();

    /**
     * Serves the request, and closes the connection normally (no reset) instead of answering; some clients then
     * silently send the request again.
     */
    Fault closeAfter();

    /** Kills the node instead of serving the request. The node stays down until the test starts it. */
    Fault crash();

    /** Serves the request, and kills the node instead of answering. */
    Fault serveAndCrash();
}
