package io.embeddedcluster.linearizability;

import java.util.List;
import java.util.Optional;

/**
 * The calls to a lock that is free at first, and has at most one owner at a time. The lock is not reentrant. It does not expire: an owner
 * holds it until the owner calls {@link #release}.
 *
 * <p>Threading: as {@link CallHistory}.
 */
public final class LockHistory extends CallHistory {

    /** Begins the history of a free lock. */
    public LockHistory() {}

    /** Records a call that returns when this owner holds the lock. */
    public <X extends Exception> void acquire(String owner, ClientAction<X> client) throws X {
        tryAcquire(owner, () -> {
            client.run();
            return true;
        });
    }

    /** Records a call that returns whether this owner has acquired the lock. False is always correct, because a client may give up. */
    public <X extends Exception> boolean tryAcquire(String owner, ClientCall<Boolean, X> client) throws X {
        return recorder.call(Call.NO_KEY, new Acquire(Values.require("owner", owner)), client, Boolean.FALSE::equals);
    }

    /** Records a call that frees the lock if this owner holds it, and otherwise does nothing. */
    public <X extends Exception> void release(String owner, ClientAction<X> client) throws X {
        recorder.run(Call.NO_KEY, new Release(Values.require("owner", owner)), client);
    }

    @Override
    Model<?> model(List<Call> calls) {
        return new OperationModel<>(State.FREE, calls);
    }

    record State(Optional<String> owner) {

        static final State FREE = new State(Optional.empty());

        @Override
        public String toString() {
            return owner.map(name -> "held by " + Values.show(name)).orElse("free");
        }
    }

    record Acquire(String owner) implements Query<State, Boolean>, Update<State> {

        @Override
        public Boolean result(State state) {
            return state.owner().isEmpty();
        }

        @Override
        public State next(State state) {
            return result(state) ? new State(Optional.of(owner)) : state;
        }

        @Override
        public String toString() {
            return Values.showCall("acquire", owner);
        }
    }

    record Release(String owner) implements Update<State> {

        @Override
        public State next(State state) {
            return state.owner().equals(Optional.of(owner)) ? State.FREE : state;
        }

        @Override
        public String toString() {
            return Values.showCall("release", owner);
        }
    }
}
