package io.embeddedcluster.linearizability;

import java.util.List;
import java.util.Optional;

/**
 * The calls to a first-in-first-out queue that is empty at first. The check finds a lost element only if a later poll shows that it is
 * missing, so a test should poll at its end until the queue is empty.
 *
 * <p>Threading: as {@link CallHistory}.
 *
 * @param <E> the elements; the check is stricter and faster if they all differ
 */
public final class QueueHistory<E> extends CallHistory {

    /** Begins the history of an empty queue. */
    public QueueHistory() {}

    /**
     * Records a call that adds an element at the end.
     *
     * @throws IllegalArgumentException if the element is an array
     */
    public <X extends Exception> void add(E element, ClientAction<X> client) throws X {
        recorder.run(Call.NO_KEY, new QueueModel.Add(Values.require("element", element)), client);
    }

    /** Records a call that removes and returns the first element, or returns empty if the queue is empty. */
    public <X extends Exception> Optional<E> poll(ClientCall<Optional<E>, X> client) throws X {
        return recorder.call(Call.NO_KEY, QueueModel.POLL, client);
    }

    @Override
    Model<?> model(List<Call> calls) {
        return new QueueModel(calls);
    }
}
