package io.embeddedcluster.linearizability;

import io.embeddedcluster.linearizability.RegisterOperations.CompareAndSet;
import io.embeddedcluster.linearizability.RegisterOperations.Read;
import io.embeddedcluster.linearizability.RegisterOperations.Write;
import java.util.List;

/**
 * The calls to a register, which has one value: for example the data of a znode.
 *
 * <p>Threading: as {@link CallHistory}.
 *
 * @param <V> the value; a method that is given an array throws an {@link IllegalArgumentException}
 */
public final class RegisterHistory<V> extends CallHistory {

    private final V initial;

    /** Begins the history of a register that has this value. */
    public RegisterHistory(V initial) {
        this.initial = Values.require("initial", initial);
    }

    /** Records a call that returns the value. */
    public <X extends Exception> V read(ClientCall<V, X> client) throws X {
        return recorder.call(Call.NO_KEY, new Read<V>("read"), client);
    }

    /** Records a call that sets the value. */
    public <X extends Exception> void write(V value, ClientAction<X> client) throws X {
        recorder.run(Call.NO_KEY, new Write<>("write", Values.require("value", value)), client);
    }

    /** Records a call that sets the value only if the register has the expected value. The call returns whether it has set the value. */
    public <X extends Exception> boolean compareAndSet(V expected, V value, ClientCall<Boolean, X> client) throws X {
        CompareAndSet<V> operation = new CompareAndSet<>(
                "compareAndSet", Values.require("expected", expected), Values.require("value", value));
        return recorder.call(Call.NO_KEY, operation, client);
    }

    @Override
    Model<?> model(List<Call> calls) {
        return RegisterOperations.model(initial, calls);
    }
}
