package io.embeddedcluster.internal.kafka.coordinator.sharestate;

import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.MessageType;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One of the five requests to a share coordinator, for its sender and for its receiver. Their messages have the same structure, but no
 * common classes.
 *
 * @param <Q> the request's message
 * @param <R> the response's message
 */
public abstract class StateCall<Q extends WireMessage, R extends WireMessage> {

    private final ApiKey api;
    private final MessageType<Q> requestType;
    private final MessageType<R> responseType;

    StateCall(ApiKey api, MessageType<Q> requestType, MessageType<R> responseType) {
        this.api = api;
        this.requestType = requestType;
        this.responseType = responseType;
    }

    /** {@return the five requests} */
    public static List<StateCall<?, ?>> all() {
        return List.of(new InitializeCall(), new ReadCall(), new WriteCall(), new DeleteCall(), new SummaryCall());
    }

    /** {@return the API key} */
    public ApiKey api() {
        return api;
    }

    /** {@return the type of the request} */
    public MessageType<Q> requestType() {
        return requestType;
    }

    MessageType<R> responseType() {
        return responseType;
    }

    /** Returns a request about one share-partition. */
    abstract Q request(SharePartitionKey key, ShareState asked);

    /** Returns the share-partitions of a request, each with the numbers that the request has for it. */
    public abstract Map<SharePartitionKey, ShareState> parts(Q request);

    /** As in Kafka, a request has no parts at all if one of its topics has no partitions. */
    static <T, P> Map<SharePartitionKey, ShareState> partsOf(
            List<T> topics,
            Function<T, List<P>> partitions,
            BiFunction<T, P, SharePartitionKey> key,
            Function<P, ShareState> asked) {
        Map<SharePartitionKey, ShareState> parts = new LinkedHashMap<>();
        if (topics.stream().map(partitions).noneMatch(List::isEmpty)) {
            topics.forEach(topic -> partitions
                    .apply(topic)
                    .forEach(partition -> parts.put(key.apply(topic, partition), asked.apply(partition))));
        }
        return parts;
    }

    /** Serves one share-partition of a request. */
    public void serve(ShareStateShard shard, SharePartitionKey key, ShareState asked, Consumer<StateAnswer> answer) {
        if (key.partition() < 0) {
            answer.accept(StateAnswer.negative("partition id"));
        } else {
            carryOut(shard, key, asked, answer);
        }
    }

    abstract void carryOut(
            ShareStateShard shard, SharePartitionKey key, ShareState asked, Consumer<StateAnswer> answer);

    /** Returns the response with these answers. */
    public abstract R response(Map<SharePartitionKey, StateAnswer> answers);

    /** Returns the answer in a response about one share-partition. */
    abstract StateAnswer answerIn(R response);
}
