package io.embeddedcluster.linearizability;

/**
 * An operation of a model that changes the state. If the operation also has a result, its class implements {@link Query} too. Equal
 * operations must have the same effect.
 *
 * @param <S> the state of the model
 */
public interface Update<S> {

    /** Returns the state after the operation. Must not change the given state, because the check uses it again. */
    S next(S state);
}
