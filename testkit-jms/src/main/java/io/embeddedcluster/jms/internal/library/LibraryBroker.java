package io.embeddedcluster.jms.internal.library;

import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.jms.internal.bridge.Broker;
import io.embeddedcluster.jms.internal.bridge.BrokerListener;
import io.embeddedcluster.jms.internal.bridge.BrokerSpec;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * One real broker with its data. It can be started again after its end.
 *
 * <p>Threading: any thread. Only {@link #ask} blocks. The orders are carried out one after the other, so a start waits until the run before
 * it has ended.
 */
public final class LibraryBroker {

    private final Store store;
    private final AtomicReference<@Nullable BrokerLife> current = new AtomicReference<>();

    LibraryBroker(Store store) {
        this.store = store;
    }

    Store store() {
        return store;
    }

    /** Starts a broker that is down. The listener gets the result. */
    public void start(BrokerSpec spec, BrokerListener listener) {
        // The listener may ask this broker at once, so the run is known before it starts.
        BrokerLife run = store.newRun(spec, listener);
        current.set(run);
        store.start(run);
    }

    /** Stops the broker in order, and runs the callback when it has ended. */
    public void stop(Runnable whenStopped) {
        BrokerLife run = current.getAndSet(null);
        if (run == null) {
            whenStopped.run();
        } else {
            store.end(run, false, whenStopped);
        }
    }

    /**
     * Leaves the data as {@code kill -9} would: copies the folder, stops the library unseen, and puts the copy in the folder's place. The
     * caller closes the broker's connections after this call. Does nothing if the broker is down.
     */
    public void kill() {
        BrokerLife run = current.getAndSet(null);
        if (run != null) {
            store.end(run, true, () -> {});
        }
    }

    /**
     * Asks the broker, and waits for the answer. An event loop must not call this method.
     *
     * @return empty unless the broker is active before and after the question
     * @throws EngineException if the broker fails or does not answer in time
     */
    public <T> Optional<T> ask(Question<T> question) {
        BrokerLife run = current.get();
        return run == null || run.active().isEmpty()
                ? Optional.empty()
                : store.await("answer", () -> answer(run, question));
    }

    private static <T> Optional<T> answer(BrokerLife run, Question<T> question) throws Exception {
        Optional<Broker> broker = run.active();
        try {
            Optional<T> answer = broker.isEmpty() ? Optional.empty() : Optional.of(question.ask(broker.get()));
            return run.active().isPresent() ? answer : Optional.empty();
        } catch (Exception e) {
            if (run.active().isPresent()) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** A call into the adapter. Its answer must have no type of the library. */
    public interface Question<T> {

        /** {@return the answer, which is not null} */
        T ask(Broker broker) throws Exception;
    }
}
