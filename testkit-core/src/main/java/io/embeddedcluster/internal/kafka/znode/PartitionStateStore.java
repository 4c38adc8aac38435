package io.embeddedcluster.internal.kafka.znode;

import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.config.TopicConfig;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.rules.BrokerRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the ISR of a partition for its leader.
 *
 * <p>Each write has two conditions. First, the state must have the version that the leader knows. The controller changes the version with
 * each new leader, so a former leader cannot write. Second, the leader must know all topic deletions, because a new topic with the same
 * name starts with the same versions.
 *
 * <p>If the connection is lost before the answer, the state is read after the next connect and compared, as in Kafka.
 *
 * <p>Threading: the broker's event loop.
 */
public final class PartitionStateStore implements ZnodeStore.Listener {

    private final ZnodeStore tree;
    private final Supplier<MetadataImage> image;
    private final Supplier<BrokerConfig> config;
    private final BrokerRules rules;
    private final List<Attempt> unanswered = new ArrayList<>();

    /**
     * Writes to a store that is not started yet.
     *
     * @param image returns the broker's newest image
     */
    public PartitionStateStore(
            ZnodeStore tree, Supplier<MetadataImage> image, Supplier<BrokerConfig> config, BrokerRules rules) {
        this.tree = tree;
        this.image = image;
        this.config = config;
        this.rules = rules;
        tree.listen(this);
    }

    /**
     * Replaces the ISR of a partition.
     *
     * @param known the partition as the leader knows it. Only its ISR changes, and with it the ELR
     * @param newIsr node ids, including the leader
     * @param callback gets the result once; while there is no connection, it waits
     */
    public void alterIsr(
            TopicPartition partition, PartitionImage known, List<Integer> newIsr, Consumer<IsrChange> callback) {
        if (!known.hasLeader() || !newIsr.contains(known.leader())) {
            throw new IllegalArgumentException(
                    "isr=" + newIsr + " of " + partition + " does not contain the leader " + known.leader());
        }
        MetadataImage now = image.get();
        int elrBelow = now.topic(partition.topic())
                .map(topic -> TopicConfig.of(topic.config(), config.get()).elrBelow(config.get()))
                .orElse(0);
        // A replica that leaves the ISR may join the ELR. The controller checks whether it has lost records meanwhile.
        List<Integer> elr = known.elrWith(newIsr, elrBelow, _ -> true);
        PartitionImage wanted = known.withIsr(newIsr, elr, elrBelow).withIntactSince(known, now.brokers());
        write(new Attempt(partition, known, wanted, now.topicDeletions().version(), callback));
    }

    @Override
    public void connected(boolean isNewSession) {
        List<Attempt> attempts = new ArrayList<>(unanswered);
        unanswered.clear();
        attempts.forEach(this::compare);
    }

    private void write(Attempt attempt) {
        ZnodeChange knowsDeletions = ZnodeChange.check(ZnodePaths.DELETE_TOPICS, attempt.topicDeletions());
        ZnodeChange put = ZnodeChange.put(
                attempt.path(),
                attempt.json(),
                rules.stateVersion(attempt.known().zkVersion()));
        tree.write(List.of(knowsDeletions, put), written -> {
            if (written.failedIndex() == 0) {
                attempt.callback().accept(new IsrChange.Outdated());
                return;
            }
            switch (written.outcome()) {
                case OK ->
                    attempt.callback()
                            .accept(new IsrChange.Accepted(
                                    attempt.wanted().afterWrite(attempt.known().zkVersion() + 1, written.zxid())));
                case UNKNOWN -> later(attempt);
                default -> compare(attempt);
            }
        });
    }

    /** Reads the present state: the write succeeded, the state has not changed, or the controller has changed it. */
    private void compare(Attempt attempt) {
        tree.get(attempt.path(), read -> {
            if (read.outcome() == ZnodeOutcome.UNKNOWN) {
                later(attempt);
            } else if (!read.isOk()) {
                attempt.callback().accept(new IsrChange.Refused(null));
            } else {
                decide(attempt, read.value());
            }
        });
    }

    private void later(Attempt attempt) {
        if (tree.isConnected()) {
            compare(attempt);
        } else {
            unanswered.add(attempt);
        }
    }

    private void decide(Attempt attempt, StoredZnode znode) {
        PartitionImage known = attempt.known();
        PartitionImage actual = ZnodeJson.state(known, znode);
        boolean isWritten = actual.leader() == known.leader()
                && actual.leaderEpoch() == known.leaderEpoch()
                && actual.isr().equals(attempt.wanted().isr())
                && actual.zkVersion() > known.zkVersion();
        if (isWritten) {
            attempt.callback().accept(new IsrChange.Accepted(actual));
        } else if (actual.zkVersion() == known.zkVersion() && actual.equals(withZxidOf(actual, known))) {
            write(attempt);
        } else {
            attempt.callback().accept(new IsrChange.Refused(actual));
        }
    }

    private static PartitionImage withZxidOf(PartitionImage actual, PartitionImage known) {
        return known.afterWrite(known.zkVersion(), actual.stateZxid());
    }

    /** The result of a change of an ISR. */
    public sealed interface IsrChange {

        /** Returns the result of the function for this case. */
        <T> T fold(Function<Accepted, T> ifAccepted, Function<Refused, T> ifRefused, Function<Outdated, T> ifOutdated);

        /**
         * The ISR is changed.
         *
         * @param partition the new state; the next change must expect its {@code zkVersion}
         */
        record Accepted(PartitionImage partition) implements IsrChange {

            @Override
            public <T> T fold(
                    Function<Accepted, T> ifAccepted,
                    Function<Refused, T> ifRefused,
                    Function<Outdated, T> ifOutdated) {
                return ifAccepted.apply(this);
            }
        }

        /**
         * The ISR is not changed, because the state differs from the state that the leader knew.
         *
         * @param actualOrNull the present state; null if there is none because the topic is being deleted
         */
        record Refused(@Nullable PartitionImage actualOrNull) implements IsrChange {

            @Override
            public <T> T fold(
                    Function<Accepted, T> ifAccepted,
                    Function<Refused, T> ifRefused,
                    Function<Outdated, T> ifOutdated) {
                return ifRefused.apply(this);
            }
        }

        /** The ISR is not changed, because the leader did not know of a topic deletion. The deleted topic may be this one. */
        record Outdated() implements IsrChange {

            @Override
            public <T> T fold(
                    Function<Accepted, T> ifAccepted,
                    Function<Refused, T> ifRefused,
                    Function<Outdated, T> ifOutdated) {
                return ifOutdated.apply(this);
            }
        }
    }

    private record Attempt(
            TopicPartition partition,
            PartitionImage known,
            PartitionImage wanted,
            int topicDeletions,
            Consumer<IsrChange> callback) {

        Attempt {
            Objects.requireNonNull(callback);
        }

        String path() {
            return ZnodePaths.state(partition);
        }

        String json() {
            return ZnodeJson.state(wanted, known.controllerEpoch());
        }
    }
}
