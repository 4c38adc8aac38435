package io.embeddedcluster.internal.fault;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.RequestFaults;
import io.embeddedcluster.fault.RequestLog;
import java.time.Duration;

/**
 * The faults that the requests of all systems have. The request faults of one system extend this class.
 *
 * @param <S> the selection
 */
public abstract class ForwardingRequestFaults<S extends RequestFaults<S>> implements RequestFaults<S> {

    private final RequestFaults<?> requests;

    /** Passes each fault on to these selected requests. */
    protected ForwardingRequestFaults(RequestFaults<?> requests) {
        this.requests = requests;
    }

    @Override
    public RequestLog record() {
        return requests.record();
    }

    @Override
    public Fault dropRequest() {
        return requests.dropRequest();
    }

    @Override
    public Fault delayRequest(Duration time) {
        return requests.delayRequest(time);
    }

    @Override
    public Fault hold() {
        return requests.hold();
    }

    @Override
    public Fault deliverTwice() {
        return requests.deliverTwice();
    }

    @Override
    public Fault loseRequest() {
        return requests.loseRequest();
    }

    @Override
    public Fault dropResponse() {
        return requests.dropResponse();
    }

    @Override
    public Fault delayResponse(Duration time) {
        return requests.delayResponse(time);
    }

    @Override
    public Fault loseAnswer() {
        return requests.loseAnswer();
    }

    @Override
    public Fault closeAfter() {
        return requests.closeAfter();
    }

    @Override
    public Fault crash() {
        return requests.crash();
    }

    @Override
    public Fault serveAndCrash() {
        return requests.serveAndCrash();
    }
}
