package io.embeddedcluster.internal.kafka.fetcher;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.internal.kafka.log.EpochEnd;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.peer.BrokerConnection;
import io.embeddedcluster.internal.kafka.replica.FetchAnswer;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.Records;
import io.embeddedcluster.internal.kafka.wire.message.FetchRequest;
import io.embeddedcluster.internal.kafka.wire.message.FetchResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Fetches, from one leader and over one connection, all partitions that this broker follows there.
 *
 * <p>One fetch always waits at the leader until there are new records or a higher high watermark. If partitions are added meanwhile, or a
 * partition may be fetched again after an error, the fetcher sends a second fetch. Our leaders then answer the first fetch at once, so that
 * the new partitions do not have to wait.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-1166%3A+Improve+high-watermark+replication KIP-1166
 */
final class FollowerFetcher {

    private static final Duration RECONNECT_PAUSE = Duration.ofMillis(20);
    private static final short VERSION = FetchRequest.HIGHEST_SUPPORTED_VERSION;

    private final Host host;
    private final FetchSettings settings;
    private final int leader;
    private final LongSupplier brokerEpoch;
    private final Consumer<TopicPartition> onChange;
    private final TreeMap<TopicPartition, FollowedPartition> followed = new TreeMap<>();

    /** The partitions that are not ready, or whose next fetch may differ from their last one. A fetch looks only at them. */
    private final TreeMap<TopicPartition, FollowedPartition> unsettled = new TreeMap<>();

    private final FollowerFetchSession session = new FollowerFetchSession();
    private @Nullable BrokerConnection connection;
    private Timers.@Nullable Timer reconnect;
    private int openFetches;
    private boolean maySendSecond;
    private boolean hasNewPartitions;
    private boolean scheduled;
    private boolean stopped;

    FollowerFetcher(
            Host host,
            FetchSettings settings,
            int leader,
            LongSupplier brokerEpoch,
            Consumer<TopicPartition> onChange) {
        this.host = host;
        this.settings = settings;
        this.leader = leader;
        this.brokerEpoch = brokerEpoch;
        this.onChange = onChange;
    }

    void add(FollowedReplica replica) {
        followed.put(
                replica.topicPartition(), new FollowedPartition(host, settings, replica, onChange, this::readyAgain));
        changed(replica.topicPartition());
        hasNewPartitions = true;
    }

    /** The next fetch of this partition may differ from the last one. */
    void changed(TopicPartition topicPartition) {
        FollowedPartition partition = followed.get(topicPartition);
        if (partition != null) {
            unsettled.put(topicPartition, partition);
        }
    }

    void remove(TopicPartition topicPartition) {
        FollowedPartition removed = followed.remove(topicPartition);
        if (removed != null) {
            unsettled.remove(topicPartition);
            removed.end();
            session.forget(removed.key());
        }
    }

    /** Stops the fetcher if there is nothing to fetch. Returns whether it has stopped. */
    boolean endIfIdle() {
        if (followed.isEmpty()) {
            stop();
        }
        return stopped;
    }

    void stop() {
        stopped = true;
        followed.values().forEach(FollowedPartition::end);
        followed.clear();
        unsettled.clear();
        session.end();
        if (reconnect != null) {
            reconnect.cancel();
        }
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }

    /** Fetches after the current task of the event loop, so that all partitions that change in this task are in one request. */
    void fetchSoon() {
        if (!scheduled && !stopped) {
            scheduled = true;
            host.execute(() -> {
                scheduled = false;
                fetch();
            });
        }
    }

    private void readyAgain() {
        hasNewPartitions = true;
        fetchSoon();
    }

    private void fetch() {
        boolean maySend = openFetches == 0 || (openFetches == 1 && maySendSecond && hasNewPartitions);
        if (stopped || reconnect != null || !maySend) {
            return;
        }
        if (session.isFull()) {
            unsettled.putAll(followed);
        }
        List<FollowedPartition> changed = takeReady();
        if (unsettled.size() < followed.size()) {
            hasNewPartitions = false;
            // A second fetch would continue the session that the answer to a full fetch creates. So a full fetch asks
            // for an answer at once.
            maySendSecond = !session.isFull();
            send(changed);
        }
    }

    /** Returns the unsettled partitions that are ready. The other ones leave the session, and stay unsettled. */
    private List<FollowedPartition> takeReady() {
        List<FollowedPartition> ready = new ArrayList<>(unsettled.size());
        for (Iterator<FollowedPartition> each = unsettled.values().iterator(); each.hasNext(); ) {
            FollowedPartition partition = each.next();
            if (partition.isReady() && !partition.waitsForQuota()) {
                ready.add(partition);
                each.remove();
            } else {
                session.forget(partition.key());
            }
        }
        return ready;
    }

    private void send(List<FollowedPartition> changed) {
        boolean isWorthWaiting = !session.isFull() || session.isRefused();
        FetchRequest request = session.next(changed, openFetches > 0)
                .maxWaitMs(isWorthWaiting ? settings.waitMaxMillis() : 0)
                .minBytes(settings.minBytes())
                .maxBytes(settings.responseMaxBytes());
        request.replicaState().replicaId(settings.nodeId()).replicaEpoch(brokerEpoch.getAsLong());
        Map<TopicIdPartition, RequestedPartition> requested = session.partitions();
        openFetches++;
        connection()
                .ask(
                        ApiKey.FETCH,
                        VERSION,
                        request,
                        FetchResponse.TYPE,
                        response -> answered(requested, response),
                        () -> {}); // the loss of the connection begins a new session
    }

    private BrokerConnection connection() {
        BrokerConnection present = connection;
        if (present == null) {
            present = new BrokerConnection(
                    host,
                    leader,
                    "broker-" + settings.nodeId() + "-fetcher",
                    settings.responseTimeout(),
                    this::disconnected);
            connection = present;
        }
        return present;
    }

    private void disconnected(String reason) {
        host.journal().record("fetcher-disconnected", "leader=" + leader + " reason=" + reason);
        connection = null;
        openFetches = 0;
        session.reset();
        followed.values().forEach(FollowedPartition::connectionLost);
        reconnect = host.timers().schedule(RECONNECT_PAUSE, () -> {
            reconnect = null;
            fetch();
        });
    }

    private void answered(Map<TopicIdPartition, RequestedPartition> requested, FetchResponse response) {
        openFetches--;
        if (response.errorCode() != ErrorCode.NONE.code()) {
            session.reset();
        } else {
            session.answered(response.sessionId());
            for (FetchResponse.FetchableTopicResponse topic : response.responses()) {
                for (FetchResponse.PartitionData data : topic.partitions()) {
                    RequestedPartition sent =
                            requested.get(new TopicIdPartition(topic.topicId(), data.partitionIndex()));
                    if (sent != null && isFollowed(sent.followed())) {
                        changed(sent.followed().topicPartition());
                        sent.followed().fetched(sent.fetch().asFollower(), answer(data));
                        if (sent.followed().takeOffsetsLookup()) {
                            new LeaderOffsetsLookup(sent.followed(), settings.nodeId())
                                    .start(connection(), this::readyAgain);
                        }
                    }
                }
            }
        }
        fetchSoon();
    }

    private boolean isFollowed(FollowedPartition partition) {
        return followed.get(partition.topicPartition()) == partition;
    }

    private static FetchAnswer answer(FetchResponse.PartitionData data) {
        FetchResponse.EpochEndOffset diverging = data.divergingEpoch();
        Records records = data.records();
        return new FetchAnswer(
                ErrorCode.of(data.errorCode()),
                diverging.endOffset() < 0 ? EpochEnd.UNKNOWN : new EpochEnd(diverging.epoch(), diverging.endOffset()),
                (records == null ? Records.NONE : records).bytes(),
                data.highWatermark(),
                data.logStartOffset());
    }
}
