package io.embeddedcluster.linearizability;

import java.util.List;

/**
 * The calls to an object for which the test has its own model. A model consists of a first state, and of operations that implement {@link
 * Query}, {@link Update} or both. It says what the object does if it gets one call at a time. The operations must be
 * deterministic.
 *
 * <p>If the object has independent parts, a call can name its part with a key. Each key has its own state, and is checked separately. This
 * is much faster.
 *
 * <p>Threading: as {@link CallHistory}.
 *
 * @param <S> the state: immutable, with {@code equals}, {@code hashCode} and {@code toString}. It should be small, because the check keeps
 *     one state for each call
 */
public final class ModelHistory<S> extends CallHistory {

    private final S initial;

    /**
     * Begins the history of an object that has this state.
     *
     * @throws IllegalArgumentException if the state is an array
     */
    public ModelHistory(S initial) {
        this.initial = Values.require("initial", initial);
    }

    /** Records a call that has a result. If the operation is also an {@link Update}, the call changes the state. */
    public <R, X extends Exception> R call(Query<S, R> operation, ClientCall<R, X> client) throws X {
        return call(Call.NO_KEY, operation, client);
    }

    /** Records a call that has a result, to the part with this key. */
    public <R, X extends Exception> R call(Object key, Query<S, R> operation, ClientCall<R, X> client) throws X {
        return recorder.call(Values.require("key", key), Values.require("operation", operation), client);
    }

    /** Records a call that has no result. */
    public <X extends Exception> void run(Update<S> operation, ClientAction<X> client) throws X {
        run(Call.NO_KEY, operation, client);
    }

    /** Records a call that has no result, to the part with this key. */
    public <X extends Exception> void run(Object key, Update<S> operation, ClientAction<X> client) throws X {
        recorder.run(Values.require("key", key), Values.require("operation", operation), client);
    }

    @Override
    Model<?> model(List<Call> calls) {
        return new OperationModel<>(initial, calls);
    }
}
