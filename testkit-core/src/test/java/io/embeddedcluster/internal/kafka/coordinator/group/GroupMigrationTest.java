package io.embeddedcluster.internal.kafka.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.coordinator.fixture.FakeShardContext;
import io.embeddedcluster.internal.kafka.coordinator.fixture.Images;
import io.embeddedcluster.internal.kafka.coordinator.group.assignor.Assignment;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Members of both protocols in one group, without a broker. */
@Tag("slow")
class GroupMigrationTest {

    private static final String GROUP = "g";
    private static final int PARTITIONS = 6;
    private static final Duration SESSION = Duration.ofSeconds(45);

    private FakeShardContext context = new FakeShardContext();
    private final MetadataImage image = Images.withTopic("orders", PARTITIONS);
    private Map<String, String> config = Map.of();
    private GroupShard shard = shard();

    private GroupShard shard() {
        Map<String, String> settings = new HashMap<>(config);
        settings.put("group.initial.rebalance.delay.ms", "0");
        return new GroupShard(context, GroupSettings.of(BrokerConfig.of(settings)), () -> image);
    }

    @Test
    void aGroupChangesItsProtocolWithItsFirstConsumerProtocolMemberAndBackWithTheLast() {
        ClassicReader classic = new ClassicReader(false);
        settle(List.of(classic));
        assertThat(classic.owned).hasSize(PARTITIONS);

        ConsumerReader consumer = new ConsumerReader("b");
        settle(List.of(classic, consumer));
        assertThat(shard.describe(GROUP).orElseThrow().type()).isEqualTo(GroupType.CONSUMER);
        assertThat(classic.owned).hasSize(PARTITIONS / 2);
        assertThat(consumer.owned).hasSize(PARTITIONS / 2);

        consumer.leave();
        assertThat(shard.heartbeat(GROUP, classic.identity, classic.generation))
                .as("the error after which a member commits before it joins again")
                .isEqualTo(ErrorCode.REBALANCE_IN_PROGRESS);
        settle(List.of(classic));
        assertThat(shard.describe(GROUP).orElseThrow().type()).isEqualTo(GroupType.CLASSIC);
        assertThat(classic.owned).hasSize(PARTITIONS);
    }

    @Test
    void aStaticMemberReturnsWithTheOtherProtocol() {
        List<JoinAnswer> answers = new ArrayList<>();
        shard.join(
                GROUP,
                MemberRequests.join(
                        new MemberIdentity("", "one"),
                        SESSION,
                        ConsumerProtocol.CONSUMERS,
                        MemberRequests.subscription("orders", List.of())),
                answers::add);
        context.pass(Duration.ofMillis(1));
        assertThat(answers).hasSize(1);

        ConsumerReader restarted = new ConsumerReader("b", "one");
        settle(List.of(restarted));

        assertThat(restarted.owned).hasSize(PARTITIONS);
        assertThat(shard.describe(GROUP).orElseThrow().members()).hasSize(1);
    }

    @Test
    void aGroupKeepsItsProtocolIfMigrationIsDisabled() {
        shard = new GroupShard(
                context,
                GroupSettings.of(BrokerConfig.of(Map.of("group.consumer.migration.policy", "disabled"))),
                () -> image);
        settle(List.of(new ClassicReader(false)));

        assertThat(new ConsumerReader("b").beat()).isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
    }

    @Test
    void aGroupOfConnectWorkersStaysClassic() {
        List<JoinAnswer> answers = new ArrayList<>();
        shard.join(
                GROUP,
                MemberRequests.join(new MemberIdentity("", "worker"), SESSION, "connect", new byte[0]),
                answers::add);

        assertThat(new ConsumerReader("b").beat()).isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
        assertThat(shard.describe(GROUP).orElseThrow().type()).isEqualTo(GroupType.CLASSIC);
    }

    @Test
    void aClassicMemberHasItsOwnSessionTimeout() {
        ConsumerReader consumer = new ConsumerReader("b");
        ClassicReader classic = new ClassicReader(false);
        settle(List.of(consumer, classic));

        for (int i = 0; i < 4; i++) {
            context.pass(SESSION.dividedBy(3));
            consumer.beat();
        }
        assertThat(shard.heartbeat(GROUP, classic.identity, classic.generation)).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        settle(List.of(consumer));
        assertThat(consumer.owned).hasSize(PARTITIONS);
    }

    /**
     * Members of both protocols join, leave and lose answers, and the coordinator changes. Two members never read the same partition, and in
     * the end each partition has a reader.
     */
    @Test
    void noPartitionEverHasTwoReaders() {
        for (long seed = 0; seed < 500; seed++) {
            context = new FakeShardContext();
            // With an interval of 0, members are answered at once. By default, the coordinator first waits for others.
            config = seed % 2 == 0 ? Map.of() : Map.of("group.consumer.assignment.interval.ms", "0");
            shard = shard();
            Random random = new Random(seed);
            List<Reader> readers = new ArrayList<>();
            readers.add(new ConsumerReader("first"));
            for (int step = 0; step < 80; step++) {
                int dice = random.nextInt(20);
                if (dice == 0) {
                    anotherCoordinatorTakesOver();
                } else if (dice == 1 && readers.size() < 5) {
                    readers.add(
                            random.nextBoolean()
                                    ? new ConsumerReader("c" + step)
                                    : new ClassicReader(random.nextBoolean()));
                } else if (dice == 2 && readers.size() > 1) {
                    readers.remove(1 + random.nextInt(readers.size() - 1)).leave();
                } else {
                    readers.get(random.nextInt(readers.size())).step(random.nextInt(5) == 0);
                }
                assertThat(ownedBy(readers))
                        .as("partitions with a reader, seed %d, step %d", seed, step)
                        .doesNotHaveDuplicates();
            }
            settle(readers);
            assertThat(ownedBy(readers))
                    .as("partitions with a reader at the end, seed %d", seed)
                    .hasSize(PARTITIONS);
        }
    }

    private static List<TopicPartition> ownedBy(List<Reader> readers) {
        return readers.stream().flatMap(reader -> reader.owned.stream()).toList();
    }

    private void settle(List<? extends Reader> readers) {
        for (int round = 0; round < 30; round++) {
            readers.forEach(reader -> reader.step(false));
            context.pass(Duration.ofMillis(100));
        }
    }

    private void anotherCoordinatorTakesOver() {
        shard.end();
        shard = shard();
        context.replay(shard::replay);
        shard.begin();
    }

    /** A member that reads the partitions of its assignment. */
    private abstract static class Reader {

        List<TopicPartition> owned = List.of();

        /** Sends the next request. The answer to a heartbeat may be lost. */
        abstract void step(boolean losesAnswer);

        abstract void leave();
    }

    private final class ConsumerReader extends Reader {

        private final MemberIdentity identity;
        private int epoch;
        private boolean sendsAll;
        private List<TopicPartition> sentOwned = List.of();

        ConsumerReader(String id) {
            this(id, null);
        }

        ConsumerReader(String id, @Nullable String instanceId) {
            identity = new MemberIdentity(id, instanceId);
        }

        @Override
        void step(boolean losesAnswer) {
            HeartbeatAnswer answer = send(epoch);
            sendsAll = losesAnswer; // like real clients, which otherwise send only what has changed
            if (!losesAnswer) {
                accept(answer);
            }
        }

        @Override
        void leave() {
            send(ConsumerHeartbeat.LEAVE);
        }

        ErrorCode beat() {
            HeartbeatAnswer answer = send(epoch);
            accept(answer);
            return answer.error();
        }

        private void accept(HeartbeatAnswer answer) {
            if (answer.error() == ErrorCode.NONE) {
                epoch = answer.epoch();
                owned = answer.assignment() == null ? owned : Migration.byName(answer.assignment(), image);
            } else {
                epoch = 0;
                owned = List.of();
            }
        }

        private HeartbeatAnswer send(int sentEpoch) {
            boolean joins = sentEpoch == ConsumerHeartbeat.JOIN;
            Assignment changed = sendsAll || !owned.equals(sentOwned) ? Migration.byId(owned, image) : null;
            sentOwned = owned;
            List<HeartbeatAnswer> answers = new ArrayList<>();
            shard.heartbeat(
                    GROUP,
                    MemberRequests.heartbeat(
                            identity,
                            sentEpoch,
                            joins || sendsAll ? "orders" : null,
                            joins ? Assignment.NONE : changed),
                    answers::add);
            for (int i = 0; i < 10 && answers.isEmpty(); i++) {
                context.pass(Duration.ofMillis(100)); // the coordinator waits for other members
            }
            assertThat(answers).hasSize(1);
            return answers.get(0);
        }
    }

    /** Revokes all its partitions before it joins. A cooperative member revokes only those that it loses. */
    private final class ClassicReader extends Reader {

        private final boolean isCooperative;
        private MemberIdentity identity = MemberRequests.NO_MEMBER;
        private int generation = -1;
        private boolean mustJoin = true;

        ClassicReader(boolean isCooperative) {
            this.isCooperative = isCooperative;
        }

        @Override
        void step(boolean losesAnswer) {
            if (mustJoin) {
                join();
                return;
            }
            switch (shard.heartbeat(GROUP, identity, generation)) {
                case NONE -> {}
                case REBALANCE_IN_PROGRESS -> mustJoin = true;
                case ILLEGAL_GENERATION -> {
                    owned = List.of();
                    mustJoin = true;
                }
                default -> forgetAll();
            }
        }

        private void forgetAll() {
            owned = List.of();
            identity = MemberRequests.NO_MEMBER;
            mustJoin = true;
        }

        private void join() {
            owned = isCooperative ? owned : List.of();
            List<JoinAnswer> answers = new ArrayList<>();
            shard.join(
                    GROUP,
                    MemberRequests.join(
                            identity,
                            SESSION,
                            ConsumerProtocol.CONSUMERS,
                            MemberRequests.subscription("orders", owned)),
                    answers::add);
            context.pass(Duration.ofMillis(1));
            if (answers.isEmpty()) {
                return; // the coordinator waits for other members
            }
            JoinAnswer joined = answers.get(0);
            if (joined.error() == ErrorCode.MEMBER_ID_REQUIRED) {
                identity = new MemberIdentity(joined.memberId(), null);
                join();
            } else if (joined.error() != ErrorCode.NONE) {
                forgetAll();
            } else {
                generation = joined.generation();
                sync(joined);
            }
        }

        private void sync(JoinAnswer joined) {
            Map<String, byte[]> assignments = new HashMap<>();
            for (int i = 0; i < joined.members().size(); i++) {
                List<TopicPartition> share = new ArrayList<>();
                for (int partition = i;
                        partition < PARTITIONS;
                        partition += joined.members().size()) {
                    share.add(new TopicPartition("orders", partition));
                }
                assignments.put(
                        joined.members().get(i).identity().memberId(), ConsumerProtocol.assignment((short) 3, share));
            }
            List<SyncAnswer> answers = new ArrayList<>();
            shard.sync(GROUP, new SyncRequest(identity, generation, null, null, assignments), answers::add);
            if (answers.isEmpty() || answers.get(0).error() != ErrorCode.NONE) {
                return; // the next heartbeat makes it join again
            }
            List<TopicPartition> assigned =
                    ConsumerProtocol.partitions(answers.get(0).assignment()).orElseThrow();
            mustJoin = !assigned.containsAll(owned);
            owned = assigned;
        }

        @Override
        void leave() {
            shard.leave(GROUP, List.of(new LeavingMember(identity, "")));
        }
    }
}
