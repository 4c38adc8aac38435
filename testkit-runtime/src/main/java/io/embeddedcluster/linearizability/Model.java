package io.embeddedcluster.linearizability;

import java.util.List;
import java.util.Optional;

/** What a {@link Search} knows about the calls with one key. */
interface Model<S> {

    S initial();

    /** {@return the calls that the search must put into an order, sorted by their beginning} */
    List<Call> calls();

    /**
     * Returns the states that are possible after a call; none if the call cannot have its result in this state.
     *
     * @param latest the call must take effect before this moment
     */
    List<S> after(S state, Call call, int latest);

    /** {@return whether the call changes no state in which it fits} */
    boolean isRead(Call call);

    /** {@return a value that is equal for two calls with an unknown outcome only if each of them can replace the other} */
    Object kind(Call call);

    /** {@return the only state that a call can change, if the model knows one} */
    default Optional<Object> neededState(Call call) {
        return Optional.empty();
    }

    /** {@return a state in which a call does not fit, in words} */
    String describe(S state, Call call);
}
