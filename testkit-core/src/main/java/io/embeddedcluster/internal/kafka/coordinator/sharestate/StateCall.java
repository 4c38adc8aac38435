package io.embeddedcluster.internal.kafka.coordinator.sharestate;

import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.MessageType;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

    /** Returns the parts of a request. */
    public abstract Parts parts(Q request);

    static <T, P> Parts partsOf(
            String groupId,
            List<T> topics,
            Function<T, Uuid> topicId,
            Function<T, List<P>> partitions,
            Function<P, Map.Entry<Integer, ShareState>> asked) {
        Parts parts = new Parts(new LinkedHashMap<>(), new ArrayList<>());
        for (T topic : topics) {
            if (partitions.apply(topic).isEmpty()) {
                parts.emptyTopics().add(topicId.apply(topic));
            }
            partitions.apply(topic).stream()
                    .map(asked)
                    .forEach(part -> parts.asked()
                            .put(new SharePartitionKey(groupId, topicId.apply(topic), part.getKey()), part.getValue()));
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

    /** Returns the response with these answers, and with these topics without answers. */
    public abstract R response(Map<SharePartitionKey, StateAnswer> answers, List<Uuid> emptyTopics);

    /** Returns the answer in a response about one share-partition. */
    abstract StateAnswer answerIn(R response);

    /**
     * The parts of a request.
     *
     * @param asked the share-partitions, each with the numbers that the request has for it
     * @param emptyTopics the topics for which the request names no partition
     */
    public record Parts(Map<SharePartitionKey, ShareState> asked, List<Uuid> emptyTopics) {}
}
