package io.embeddedcluster.redis;

import io.embeddedcluster.fault.ForwardingRequestFaults;
import io.embeddedcluster.fault.RequestFaults;
import io.embeddedcluster.internal.fault.RequestChoice;
import io.embeddedcluster.internal.fault.RequestInjector;

/**
 * Selects how often a fault hits a command. Published programs call {@code times} and its like with the erasure of this type parameter.
 *
 * @param <S> the selection
 */
abstract class CommandFaults<S extends RequestFaults<S>> extends ForwardingRequestFaults<S> {

    final RequestInjector.Plain requests;

    CommandFaults(RequestChoice choice) {
        this(new RequestInjector.Plain(choice));
    }

    private CommandFaults(RequestInjector.Plain requests) {
        super(requests);
        this.requests = requests;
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
}
