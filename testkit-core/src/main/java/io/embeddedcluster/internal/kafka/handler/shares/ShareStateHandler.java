package io.embeddedcluster.internal.kafka.handler.shares;

import io.embeddedcluster.internal.kafka.acl.Operation;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRuntime;
import io.embeddedcluster.internal.kafka.coordinator.sharestate.SharePartitionKey;
import io.embeddedcluster.internal.kafka.coordinator.sharestate.ShareState;
import io.embeddedcluster.internal.kafka.coordinator.sharestate.ShareStateShard;
import io.embeddedcluster.internal.kafka.coordinator.sharestate.StateAnswer;
import io.embeddedcluster.internal.kafka.coordinator.sharestate.StateCall;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Serves one of the five requests to a share coordinator. Only brokers need these requests.
 *
 * <p>Served versions: all of Apache Kafka 4.4.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-932%3A+Queues+for+Kafka KIP-932
 */
final class ShareStateHandler<Q extends WireMessage, R extends WireMessage> extends RequestHandler<Q, R> {

    private final StateCall<Q, R> call;
    private final CoordinatorRuntime<ShareStateShard> coordinator;

    ShareStateHandler(StateCall<Q, R> call, CoordinatorRuntime<ShareStateShard> coordinator) {
        super(call.api(), call.requestType());
        this.call = call;
        this.coordinator = coordinator;
    }

    @Override
    protected ErrorCode authorize(Request<Q, R> request) {
        return request.rights().checkCluster(Operation.CLUSTER_ACTION);
    }

    @Override
    public void handle(Request<Q, R> request) {
        StateCall.Parts parts = call.parts(request.body());
        // As in Kafka, the response is empty if the group id or a topic is empty. Our brokers always need an answer.
        boolean isIgnored = !parts.emptyTopics().isEmpty() && apiKey() != ApiKey.INITIALIZE_SHARE_GROUP_STATE;
        parts.asked()
                .keySet()
                .removeIf(key -> (isIgnored || key.groupId().isEmpty())
                        && !request.context().isInternal());
        Map<SharePartitionKey, StateAnswer> answers = new LinkedHashMap<>();
        request.<Map.Entry<SharePartitionKey, ShareState>, StateAnswer>respondToEach(
                List.copyOf(parts.asked().entrySet()),
                (part, done) -> serve(part, answer -> {
                    answers.put(part.getKey(), answer);
                    done.accept(answer);
                }),
                all -> call.response(answers, List.of()));
    }

    private void serve(Map.Entry<SharePartitionKey, ShareState> part, Consumer<StateAnswer> answer) {
        coordinator
                .shardOf(part.getKey().coordinatorKey())
                .ifPresentOrElse(
                        shard -> call.serve(shard, part.getKey(), part.getValue(), answer),
                        error -> answer.accept(StateAnswer.of(error)));
    }

    @Override
    public Optional<R> errorResponse(Q request, short version, ErrorCode error) {
        Map<SharePartitionKey, StateAnswer> answers = new LinkedHashMap<>();
        StateCall.Parts parts = call.parts(request);
        parts.asked().keySet().forEach(key -> answers.put(key, StateAnswer.of(error)));
        return Optional.of(call.response(answers, parts.emptyTopics()));
    }
}
