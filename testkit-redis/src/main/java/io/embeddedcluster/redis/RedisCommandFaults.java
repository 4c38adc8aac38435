package io.embeddedcluster.redis;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.fault.RequestChoice;
import io.embeddedcluster.internal.fault.RequestInjector;
import io.embeddedcluster.redis.internal.slots.HashSlot;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.Optional;

/** Injects faults into the requests of one command. Immutable. Threading: any thread but an event loop. */
public final class RedisCommandFaults extends RequestInjector<RedisCommandFaults> {

    private final Optional<String> selectedKey;

    RedisCommandFaults(RequestChoice choice, Optional<String> selectedKey) {
        super(choice);
        this.selectedKey = selectedKey;
    }

    @Override
    protected RedisCommandFaults with(RequestChoice other) {
        return new RedisCommandFaults(other, selectedKey);
    }

    /** Selects the requests that name this key. */
    public RedisCommandFaults key(String key) {
        RequestSubject wanted = new RequestSubject("key", key);
        return new RedisCommandFaults(
                choice().about("key", key, request -> request.subjects().contains(wanted)), Optional.of(key));
    }

    /**
     * Makes the server answer with an error instead of running the command. In a transaction, the error has the effect of any refusal: {@code EXEC}
     * then runs nothing.
     *
     * @param error with its code as the first word, as in {@code LOADING Redis is loading the dataset in memory}
     */
    public Fault answer(String error) {
        return answerWithError(error);
    }

    /**
     * Makes the server answer that the slot of the key has moved to another server, instead of running the command. The slot does not move, so
     * the other server sends the client back.
     *
     * @throws IllegalStateException if {@link #key} has not selected a key
     */
    public Fault answerMovedTo(ClusterNode other) {
        String key = selectedKey.orElseThrow(() ->
                new IllegalStateException("MOVED names the slot of a key (expected: key(...) before answerMovedTo)"));
        return answer("MOVED " + HashSlot.of(Bytes.of(key)) + " " + other.address());
    }
}
