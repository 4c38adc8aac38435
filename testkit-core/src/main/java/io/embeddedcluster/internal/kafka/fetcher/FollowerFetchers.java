package io.embeddedcluster.internal.kafka.fetcher;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** The fetchers of this broker: one for each broker that leads a partition that this broker follows. */
public final class FollowerFetchers {

    private final Host host;
    private final FetchSettings settings;
    private final LongSupplier brokerEpoch;
    private final Consumer<TopicPartition> onChange;
    private final TreeMap<Integer, FollowerFetcher> byLeader = new TreeMap<>();

    /** @param onChange called after each change of the log or the high watermark of a partition that this broker follows */
    public FollowerFetchers(
            Host host, FetchSettings settings, LongSupplier brokerEpoch, Consumer<TopicPartition> onChange) {
        this.host = host;
        this.settings = settings;
        this.brokerEpoch = brokerEpoch;
        this.onChange = onChange;
    }

    /** Fetches a partition from this leader. Begins at the next call of {@link #begin}. */
    public void add(int leader, FollowedReplica replica) {
        byLeader.computeIfAbsent(leader, id -> new FollowerFetcher(host, settings, id, brokerEpoch, onChange))
                .add(replica);
    }

    /** Stops fetching a partition. */
    public void remove(TopicPartition topicPartition) {
        byLeader.values().forEach(fetcher -> fetcher.remove(topicPartition));
    }

    /** Retention has deleted the first records of a log. If this broker follows the partition, its next fetch says so. */
    public void logStartRaised(TopicPartition topicPartition) {
        byLeader.values().forEach(fetcher -> fetcher.changed(topicPartition));
    }

    /** Begins to fetch added partitions, and stops the fetchers that have no partition left. */
    public void begin() {
        byLeader.values().removeIf(FollowerFetcher::endIfIdle);
        byLeader.values().forEach(FollowerFetcher::fetchSoon);
    }

    /** Stops all fetchers. */
    public void stop() {
        byLeader.values().forEach(FollowerFetcher::stop);
        byLeader.clear();
    }
}
