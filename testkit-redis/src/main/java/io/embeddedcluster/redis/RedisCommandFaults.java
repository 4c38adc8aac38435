package io.embeddedcluster.redis;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.RequestFaults;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.fault.ForwardingRequestFaults;
import io.embeddedcluster.internal.fault.RequestChoice;
import io.embeddedcluster.internal.fault.RequestInjector;
import io.embeddedcluster.redis.internal.command.CommandNames;
import io.embeddedcluster.redis.internal.data.Glob;
import io.embeddedcluster.redis.internal.slots.HashSlot;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Injects faults into the requests of one command. Immutable. Threading: any thread but an event loop.
 *
 * <p>{@code closeAfter()} closes the connection after the command has run. Lettuce then sends the command again, so an {@code INCR} counts
 * twice.
 */
public final class RedisCommandFaults extends ForwardingRequestFaults<RedisCommandFaults>
        implements RequestFaults<RedisCommandFaults> {

    private final RequestInjector.Plain requests;
    private final String command;
    private final Optional<String> selectedKey;

    RedisCommandFaults(RequestChoice choice, String command, Optional<String> selectedKey) {
        this(new RequestInjector.Plain(choice), command, selectedKey);
    }

    private RedisCommandFaults(RequestInjector.Plain requests, String command, Optional<String> selectedKey) {
        super(requests);
        this.requests = requests;
        this.command = command;
        this.selectedKey = selectedKey;
    }

    @Override
    public RedisCommandFaults times(int count) {
        return new RedisCommandFaults(requests.times(count), command, selectedKey);
    }

    @Override
    public RedisCommandFaults onCall(int number) {
        return new RedisCommandFaults(requests.onCall(number), command, selectedKey);
    }

    @Override
    public RedisCommandFaults withProbability(double probability) {
        return new RedisCommandFaults(requests.withProbability(probability), command, selectedKey);
    }

    /**
     * Selects the requests that name this key.
     *
     * @param key with {@code *} or {@code ?}, also a pattern as for {@code KEYS}, such as {@code cart:*}
     * @throws IllegalArgumentException if the command has no keys
     */
    public RedisCommandFaults key(String key) {
        if (!CommandNames.hasKeys(command)) {
            throw new IllegalArgumentException(
                    "key: " + key + ", but " + command + " has no keys (expected: no choice by key)");
        }
        boolean isPattern = key.contains("*") || key.contains("?");
        Predicate<RequestSubject> isWanted = named ->
                named.name().equals(key) || (isPattern && new Glob(Bytes.of(key)).matches(Bytes.of(named.name())));
        return new RedisCommandFaults(
                requests.choice()
                        .about(
                                "key",
                                key,
                                request -> request.subjects().stream().anyMatch(isWanted)),
                command,
                isPattern ? Optional.empty() : Optional.of(key));
    }

    /**
     * Makes the server answer with an error instead of running the command. In a transaction, the error has the effect of any refusal: {@code EXEC}
     * then runs nothing.
     *
     * @param error with its code as the first word, as in {@code LOADING Redis is loading the dataset in memory}
     */
    public Fault answer(String error) {
        return requests.answerWithError(error);
    }

    /**
     * Makes the server answer that the slot of the key has moved to another server, instead of running the command. The slot does not move, so
     * the other server sends the client back.
     *
     * @throws IllegalStateException if {@link #key} has not selected one key
     */
    public Fault answerMovedTo(ClusterNode other) {
        String key = selectedKey.orElseThrow(() -> new IllegalStateException(
                "MOVED names the slot of a key (expected: key(...) before answerMovedTo, without a pattern)"));
        return answer("MOVED " + HashSlot.of(Bytes.of(key)) + " " + other.address());
    }
}
