package io.embeddedcluster.redis;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.RequestFaults;
import io.embeddedcluster.fault.RequestLog;
import io.embeddedcluster.internal.fault.RequestChoice;
import io.embeddedcluster.internal.fault.RequestInjector;
import java.time.Duration;

/**
 * The faults that the requests of every system have. Published programs call {@code times} and its like with the erasure of this type parameter.
 *
 * @param <S> the selection
 */
abstract class CommandFaults<S extends RequestFaults<S>> implements RequestFaults<S> {

    final RequestInjector.Plain requests;

    CommandFaults(RequestChoice choice) {
        this.requests = new RequestInjector.Plain(choice);
    }

    abstract S with(RequestChoice other);

    @Override
    public S times(int count) {
        return with(requests.times(count).choice());
    }

    @Override
    public S onCall(int number) {
        return with(requests.onCall(number).choice());
    }

    @Override
    public S withProbability(double probability) {
        return with(requests.withProbability(probability).choice());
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
    public Fault reset() {
        return requests.reset();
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
    public Fault serveAndReset() {
        return requests.serveAndReset();
    }

    @Override
    public Fault serveAndClose() {
        return requests.serveAndClose();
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
