package io.embeddedcluster.linearizability;

/**
 * An operation of a model that has a result. If the operation also changes the state, its class implements {@link Update} too. A failure
 * shows the operation with {@code toString}, so a record class is a good choice.
 *
 * @param <S> the state of the model
 * @param <R> the result, which is compared with {@code equals}
 */
public interface Query<S, R> {

    /** {@return the correct result if the operation finds this state} */
    R result(S state);
}
