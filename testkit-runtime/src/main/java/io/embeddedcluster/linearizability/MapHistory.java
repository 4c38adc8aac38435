package io.embeddedcluster.linearizability;

import io.embeddedcluster.linearizability.RegisterOperations.CompareAndSet;
import io.embeddedcluster.linearizability.RegisterOperations.Read;
import io.embeddedcluster.linearizability.RegisterOperations.Write;
import java.util.List;
import java.util.Optional;

/**
 * The calls to a map that is empty at first: for example the strings of a Redis server. Each key is checked separately, so no call can
 * involve several keys.
 *
 * <p>Threading: as {@link CallHistory}.
 *
 * @param <K> the keys
 * @param <V> the values; a method that is given an array as key or value throws an {@link IllegalArgumentException}
 */
public final class MapHistory<K, V> extends CallHistory {

    /** Begins the history of an empty map. */
    public MapHistory() {}

    /** Records a call that returns the value of a key, or empty if the key is missing. */
    public <X extends Exception> Optional<V> get(K key, ClientCall<Optional<V>, X> client) throws X {
        return recorder.call(Values.require("key", key), new Read<Optional<V>>("get"), client);
    }

    /** Records a call that sets the value of a key. */
    public <X extends Exception> void put(K key, V value, ClientAction<X> client) throws X {
        recorder.run(Values.require("key", key), new Write<>("put", present("value", value)), client);
    }

    /** Records a call that removes a key if the map has it. */
    public <X extends Exception> void remove(K key, ClientAction<X> client) throws X {
        recorder.run(Values.require("key", key), new Write<>("remove", Optional.empty()), client);
    }

    /** Records a call that sets the value only if the key is missing. The call returns whether it has set the value. */
    public <X extends Exception> boolean putIfAbsent(K key, V value, ClientCall<Boolean, X> client) throws X {
        CompareAndSet<Optional<V>> operation =
                new CompareAndSet<>("putIfAbsent", Optional.empty(), present("value", value));
        return recorder.call(Values.require("key", key), operation, client);
    }

    /** Records a call that sets the value only if the key has the expected value. The call returns whether it has set the value. */
    public <X extends Exception> boolean replace(K key, V expected, V value, ClientCall<Boolean, X> client) throws X {
        CompareAndSet<Optional<V>> operation =
                new CompareAndSet<>("replace", present("expected", expected), present("value", value));
        return recorder.call(Values.require("key", key), operation, client);
    }

    private Optional<V> present(String name, V value) {
        return Optional.of(Values.require(name, value));
    }

    @Override
    Model<?> model(List<Call> calls) {
        return RegisterOperations.model(Optional.empty(), calls);
    }
}
