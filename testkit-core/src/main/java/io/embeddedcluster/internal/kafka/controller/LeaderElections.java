package io.embeddedcluster.internal.kafka.controller;

import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.rules.BrokerRules;
import io.embeddedcluster.internal.kafka.znode.MetadataWatcher;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Elects leaders when administrators request it. This class only remembers the requests. The controller considers them when it next
 * compares the partitions with its rules. The answer comes when this broker's image has the new leader.
 *
 * <p>Threading: the broker's event loop.
 */
public final class LeaderElections {

    private final MetadataWatcher watcher;
    private final Controller controller;
    private final Supplier<BrokerConfig> config;
    private final BrokerRules rules;
    private final TreeMap<TopicPartition, RequestedElection> wanted = new TreeMap<>();
    private final OpenRequests open;

    LeaderElections(
            Timers timers,
            MetadataWatcher watcher,
            Controller controller,
            Supplier<BrokerConfig> config,
            BrokerRules rules) {
        this.watcher = watcher;
        this.controller = controller;
        this.config = config;
        this.rules = rules;
        this.open = new OpenRequests(timers);
    }

    /** {@return the requested elections that this image does not show as done} */
    SortedMap<TopicPartition, ElectionType> wanted(MetadataImage image) {
        SortedMap<TopicPartition, ElectionType> now = new TreeMap<>();
        wanted.forEach((id, election) -> {
            if (epoch(id, image) == election.leaderEpoch()) {
                now.put(id, election.type());
            }
        });
        return now;
    }

    /**
     * Elects the leaders of partitions.
     *
     * @param limit how long to wait for the new leaders
     * @param callback gets the result of each partition once: NONE if it has a new leader, ELECTION_NOT_NEEDED,
     *     PREFERRED_LEADER_NOT_AVAILABLE or ELIGIBLE_LEADERS_NOT_AVAILABLE; or NOT_CONTROLLER if this broker is not the controller
     */
    public void elect(
            ElectionType type,
            Collection<TopicPartition> partitions,
            Duration limit,
            Consumer<SortedMap<TopicPartition, ErrorCode>> callback) {
        SortedMap<TopicPartition, ErrorCode> results = new TreeMap<>();
        Map<TopicPartition, RequestedElection> begun = new TreeMap<>();
        OpenRequest request = new OpenRequest(() -> {
            begun.forEach((id, election) -> wanted.remove(id, election));
            callback.accept(results);
        });
        MetadataImage image = watcher.image();
        for (TopicPartition id : partitions) {
            ErrorCode error = controller.isActive() ? check(type, id, image) : ErrorCode.NOT_CONTROLLER;
            results.put(id, error);
            if (error == ErrorCode.NONE) {
                int before = epoch(id, image);
                RequestedElection election = new RequestedElection(type, before, new Object());
                wanted.put(id, election);
                begun.put(id, election);
                request.add(now -> epoch(id, now) > before, failure -> results.put(id, failure.error()));
            }
        }
        if (open.await(request, limit, image)) {
            controller.act();
        }
    }

    /** Returns NONE if an election can change the leader, or else the reason why it cannot. */
    private ErrorCode check(ElectionType type, TopicPartition id, MetadataImage image) {
        Optional<TopicImage> topic =
                image.topic(id.topic()).filter(known -> !image.topicsToDelete().contains(known.name()));
        PartitionImage partition =
                topic.flatMap(known -> known.partition(id.partition())).orElse(null);
        if (topic.isEmpty() || partition == null) {
            return ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
        }
        boolean isPreferred = type == ElectionType.PREFERRED;
        if (isPreferred ? partition.leader() == partition.replicas().get(0) : partition.hasLeader()) {
            return ErrorCode.ELECTION_NOT_NEEDED;
        }
        ElectionSettings settings = type.settings(ElectionSettings.of(topic.get(), config.get(), false));
        boolean isElected = new LeaderElector(rules, settings)
                .decide(partition, Liveness.of(image, partition, rules))
                .filter(next -> next.hasLeader() && next.leaderEpoch() > partition.leaderEpoch())
                .isPresent();
        return isElected
                ? ErrorCode.NONE
                : isPreferred ? ErrorCode.PREFERRED_LEADER_NOT_AVAILABLE : ErrorCode.ELIGIBLE_LEADERS_NOT_AVAILABLE;
    }

    private static int epoch(TopicPartition id, MetadataImage image) {
        return image.partition(id).map(PartitionImage::leaderEpoch).orElse(PartitionImage.UNKNOWN_EPOCH);
    }

    /**
     * A requested election. It allows only one change of the leader, so that a later change cannot lose records too.
     *
     * @param leaderEpoch the leader epoch before the election
     * @param identity distinguishes equal requests
     */
    private record RequestedElection(ElectionType type, int leaderEpoch, Object identity) {}

    void imageChanged(MetadataImage image) {
        open.check(image);
    }

    /** This broker is no longer the controller. Waiting clients get NOT_CONTROLLER. */
    void controllerResigned() {
        open.failAll(new ApiError(ErrorCode.NOT_CONTROLLER, null));
    }
}
