package io.embeddedcluster.registry.internal.topic;

import io.embeddedcluster.internal.engine.kafka.ClusterPlan;
import io.embeddedcluster.internal.engine.kafka.Registry;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.peer.Peers;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.MessageType;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import io.embeddedcluster.internal.kafka.wire.message.CreateTopicsRequest;
import io.embeddedcluster.internal.kafka.wire.message.CreateTopicsRequest.CreatableTopic;
import io.embeddedcluster.internal.kafka.wire.message.CreateTopicsRequest.CreatableTopicConfig;
import io.embeddedcluster.internal.kafka.wire.message.CreateTopicsResponse;
import io.embeddedcluster.internal.kafka.wire.message.MetadataRequest;
import io.embeddedcluster.internal.kafka.wire.message.MetadataRequest.MetadataRequestTopic;
import io.embeddedcluster.internal.kafka.wire.message.MetadataResponse;
import io.embeddedcluster.internal.kafka.wire.message.MetadataResponse.MetadataResponseTopic;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Finds the leader of the registry's topic, and sends requests. Each failure ends in a retry of the caller, after a pause. */
final class Brokers {

    /** How long a broker may wait for its followers or its quorum. */
    static final int BROKER_TIMEOUT_MILLIS = 1_500;

    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);
    private static final long FIRST_PAUSE_MILLIS = 4;
    private static final long LONGEST_PAUSE_MILLIS = 200;

    private final Host host;
    private final Supplier<List<Integer>> ids;
    private final Peers peers;
    private int retryCount;
    private long pauseMillis = FIRST_PAUSE_MILLIS;

    record Leader(int broker, Uuid topicId) {}

    Brokers(Host host, Supplier<List<Integer>> ids) {
        this.host = host;
        this.ids = ids;
        this.peers = new Peers(host, host.name().value(), ANSWER_TIMEOUT);
    }

    <R extends WireMessage> void ask(
            int broker, ApiKey api, WireMessage request, MessageType<R> type, Consumer<R> answer, Runnable retry) {
        peers.ask(broker, api, api.request().highestVersion(), request, type, answer, () -> later(retry));
    }

    /** Runs a retry, which asks the next broker for the leader. */
    void later(Runnable retry) {
        retryCount++;
        host.timers().schedule(Duration.ofMillis(pauseMillis), retry);
        pauseMillis = Math.min(2 * pauseMillis, LONGEST_PAUSE_MILLIS);
    }

    /** The next retry comes after the shortest pause. */
    void hasSucceeded() {
        pauseMillis = FIRST_PAUSE_MILLIS;
    }

    /**
     * Finds the leader, however long this takes.
     *
     * @param creates whether a missing topic is created
     * @param found gets no leader if the controller has said that the topic does not exist
     */
    void findLeader(boolean creates, Consumer<Optional<Leader>> found) {
        List<Integer> all = ids.get();
        int broker = all.get(Math.floorMod(retryCount, all.size()));
        Runnable retry = () -> findLeader(creates, found);
        MetadataRequest request = new MetadataRequest()
                .allowAutoTopicCreation(false)
                .topics(List.of(new MetadataRequestTopic().name(Registry.TOPIC)));
        ask(
                broker,
                ApiKey.METADATA,
                request,
                MetadataResponse.TYPE,
                response -> {
                    MetadataResponseTopic topic = response.topics().get(0);
                    if (ErrorCode.of(topic.errorCode()) == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
                        ClusterPlan.Topic plan =
                                SchemaTopic.plan(response.brokers().size());
                        create(broker, plan, creates, () -> found.accept(Optional.empty()), retry);
                    } else {
                        topic.partitions().stream()
                                .filter(partition -> partition.partitionIndex() == 0 && partition.leaderId() >= 0)
                                .findFirst()
                                .ifPresentOrElse(
                                        partition -> found.accept(
                                                Optional.of(new Leader(partition.leaderId(), topic.topicId()))),
                                        () -> later(retry));
                    }
                },
                retry);
    }

    /** A broker can have old metadata, so only the controller can say that the topic is missing. Each other broker refuses this request of a node. */
    private void create(int broker, ClusterPlan.Topic plan, boolean isForReal, Runnable isMissing, Runnable retry) {
        CreatableTopic topic = new CreatableTopic()
                .name(plan.name())
                .numPartitions(plan.partitions())
                .replicationFactor((short) plan.replicationFactor())
                .configs(plan.config().entrySet().stream()
                        .map(config ->
                                new CreatableTopicConfig().name(config.getKey()).value(config.getValue()))
                        .toList());
        CreateTopicsRequest request = new CreateTopicsRequest()
                .topics(List.of(topic))
                .timeoutMs(BROKER_TIMEOUT_MILLIS)
                .validateOnly(!isForReal);
        ask(
                broker,
                ApiKey.CREATE_TOPICS,
                request,
                CreateTopicsResponse.TYPE,
                response -> {
                    if (!isForReal && ErrorCode.of(response.topics().get(0).errorCode()) == ErrorCode.NONE) {
                        isMissing.run();
                    } else {
                        later(retry);
                    }
                },
                retry);
    }
}
