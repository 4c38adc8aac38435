package io.embeddedcluster.rocketmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.Operation;
import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.rocketmq.internal.config.FailoverBug;
import io.embeddedcluster.rocketmq.internal.wire.RequestCode;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The result of the check for each way to lose, double or reorder a message. */
class CheckTest {

    private static final String NEVER = "3600000";

    /** No timer changes the sync set or the master, so that only the test does. */
    private static RocketMqClusterBuilder pair() {
        return one().replicasPerGroup(2)
                .config("haMaxTimeSlaveNotCatchup", NEVER)
                .config("haHousekeepingInterval", NEVER)
                .config("controllerHeartBeatTimeoutMills", NEVER);
    }

    private static RocketMqClusterBuilder one() {
        return RocketMqCluster.builder().topic("orders").history(true).config("flushIntervalCommitLog", NEVER);
    }

    private static ClusterNode master(RocketMqCluster rocket) {
        return rocket.masterOf("broker-a");
    }

    private static Wire client(RocketMqCluster rocket) {
        return Wire.to(master(rocket));
    }

    private static void loseWithTheMaster(RocketMqCluster rocket, ResponseCode expected) {
        Fault split = rocket.faults().split(Set.of(master(rocket)), Set.copyOf(rocket.slavesOf("broker-a")));
        assertThat(client(rocket).send("a coat")).contains(expected);
        master(rocket).kill();
        assertThat(rocket.messages("orders")).isEmpty();
        assertThat(split.timesFired()).isPositive();
    }

    @Test
    void masterThatIsCutOffConfirmsMessagesAndLosesThem() {
        try (RocketMqCluster rocket =
                pair().config("controllerHeartBeatTimeoutMills", "1000").start()) {
            ClusterNode old = master(rocket);
            Fault split = rocket.faults().isolate(old);
            rocket.await()
                    .until("the slave is the master", () -> !master(rocket).equals(old));
            assertThat(Wire.to(old).send("a coat")).contains(ResponseCode.SUCCESS);
            assertThat(Wire.to(old).send("a hat")).contains(ResponseCode.SUCCESS);
            split.close();
            rocket.await().isRecovered();

            assertThat(rocket.check().summary())
                    .startsWith("2 confirmed messages, 2 lost")
                    .contains("\"a coat\"", "\"a hat\"", "allAckInSyncStateSet=false", "became the master of epoch");
            assertThat(rocket.history().findings())
                    .hasSize(2)
                    .allMatch(loss -> loss.status() == Finding.Status.ALLOWED
                            && loss.causes().stream()
                                    .anyMatch(cause -> cause.kind().equals("fault")));
        }
    }

    @Test
    void warningPromisesNothing() {
        try (RocketMqCluster rocket = pair().config("allAckInSyncStateSet", "true")
                .config("slaveTimeout", "50")
                .start()) {
            loseWithTheMaster(rocket, ResponseCode.FLUSH_SLAVE_TIMEOUT);

            assertThat(rocket.check().summary())
                    .startsWith("0 confirmed messages, 1 lost")
                    .contains("answered FLUSH_SLAVE_TIMEOUT");
        }
    }

    @Test
    void brokenPromiseFailsTheCheck() {
        try (RocketMqCluster rocket =
                pair().config("allAckInSyncStateSet", "true").start(FailoverBug.ACKS_BEFORE_REPLICATION.rules)) {
            loseWithTheMaster(rocket, ResponseCode.SUCCESS);

            assertThatThrownBy(rocket::check)
                    .isInstanceOf(CheckFailedError.class)
                    .hasMessageContainingAll("lost-message", "\"a coat\"", "had promised to keep it");
        }
    }

    @ParameterizedTest
    @CsvSource({"ASYNC_FLUSH, 1 lost", "ASYNC_FLUSH, broker-a-1 lost its power", "SYNC_FLUSH, 0 lost"})
    void lossOfPowerTakesWhatIsNotFlushed(String type, String expected) {
        try (RocketMqCluster rocket = one().config("flushDiskType", type).start()) {
            ClusterNode broker = master(rocket);
            client(rocket).send("a coat");
            broker.powerLoss();
            broker.start();

            assertThat(rocket.check().summary()).contains(expected);
        }
    }

    @Test
    void killKeepsWhatAWipeTakes() {
        try (RocketMqCluster rocket = one().start()) {
            ClusterNode broker = master(rocket);
            client(rocket).send("a coat");
            broker.kill();
            broker.start();
            assertThat(rocket.check().summary())
                    .isEqualTo("1 confirmed messages, 0 lost, 0 doubled, 0 redelivered, 0 reordered");

            broker.kill();
            broker.wipe();
            broker.start();
            assertThat(rocket.check().summary()).contains("1 lost", "was wiped");
        }
    }

    @Test
    void sendAfterALostAnswerIsADuplicate() {
        try (RocketMqCluster rocket = one().start()) {
            Fault loss = rocket.faults()
                    .on(master(rocket))
                    .request(RocketMqRequest.SEND)
                    .topic("orders")
                    .group("shop")
                    .times(2)
                    .loseAnswer();
            for (int round = 0; round < 2; round++) {
                client(rocket).send("a coat");
                client(rocket).send("a hat", 0, Map.of());
            }
            client(rocket).send("a hat", 0, Map.of());

            assertThat(loss.timesFired()).isEqualTo(2);
            assertThat(rocket.check().summary()).contains("2 doubled", "is stored 2 times with one id");
            assertThat(rocket.history().operations())
                    .map(Operation::outcome)
                    .containsExactly(Outcome.INFO, Outcome.INFO, Outcome.OK, Outcome.OK, Outcome.OK);
        }
    }

    @Test
    void offsetGoesBackAfterAFailover() {
        try (RocketMqCluster rocket = pair().config("allAckInSyncStateSet", "true")
                .config("slaveTimeout", NEVER)
                .start()) {
            client(rocket).send("a coat");
            client(rocket).pull("orders", 0);
            Fault unusedSplit = rocket.faults().split(Set.of(master(rocket)), Set.copyOf(rocket.slavesOf("broker-a")));
            client(rocket).ask(RequestCode.UPDATE_CONSUMER_OFFSET, "orders", Map.of("commitOffset", "1"));
            assertThat(offset(rocket)).isOne();

            master(rocket).kill();

            assertThat(offset(rocket)).isZero();
            client(rocket).pull("orders", 0);
            assertThat(rocket.check().summary()).contains("0 lost, 0 doubled, 1 redelivered", "again, without a flag");
        }
    }

    private static long offset(RocketMqCluster rocket) {
        return client(rocket)
                .ask(RequestCode.QUERY_CONSUMER_OFFSET, "orders", Map.of())
                .longField("offset");
    }

    @Test
    void retryComesAfterYoungerMessages() {
        try (RocketMqCluster rocket = one().start()) {
            client(rocket).send("a coat");
            client(rocket).send("a hat");
            client(rocket).pull("orders", 0);
            client(rocket).ask(RequestCode.CONSUMER_SEND_MSG_BACK, "orders", Map.of("offset", "0", "delayLevel", "1"));
            client(rocket).pull("%RETRY%shipping", 0);

            assertThat(rocket.check().summary())
                    .startsWith("2 confirmed messages, 0 lost, 0 doubled, 0 redelivered, 1 reordered");
        }
    }

    @Test
    void undecidedTransactionIsGivenUp() {
        try (RocketMqCluster rocket = one().config("transactionCheckInterval", "10")
                .config("transactionCheckMax", "2")
                .start()) {
            client(rocket).send("a coat", 0, Map.of("TRAN_MSG", "true", "PGROUP", "shop"));

            rocket.await()
                    .until("the master gives up", () -> rocket.check().summary().contains("abandoned-transaction"));
            assertThat(rocket.messages("orders")).isEmpty();
        }
    }

    @Test
    void missingEffectNamesTheFateOfItsMessage() {
        try (RocketMqCluster rocket = one().start();
                World world = World.of(rocket)) {
            Effects<String> shipped = world.effects("shipped");
            ClusterNode broker = master(rocket);
            client(rocket).send("a coat");
            broker.powerLoss();
            broker.start();
            client(rocket).send("a hat");
            client(rocket).pull("orders", 0);
            client(rocket).ask(RequestCode.UPDATE_CONSUMER_OFFSET, "orders", Map.of("commitOffset", "1"));

            assertThatThrownBy(() -> shipped.check().atLeastOnce("orders"))
                    .hasMessageFindingMatch("\"a coat\" was never shipped: .* lost its power")
                    .hasMessageFindingMatch("\"a hat\" was never shipped: .* of group shipping has acknowledged");
        }
    }

    @ParameterizedTest
    @CsvSource({"0, '', '', true", "1, '', '', false", "1, ann, ann, true", "0, ann, bob, false"})
    void effectsKeepTheOrderOfAKeyOrElseOfAQueue(int secondQueue, String firstKey, String secondKey, boolean isBroken) {
        try (RocketMqCluster rocket = one().start();
                World world = World.of(rocket)) {
            Effects<String> shipped = world.effects("shipped");
            client(rocket).send("a coat", 0, Map.of("KEYS", firstKey));
            client(rocket).send("a hat", secondQueue, Map.of("KEYS", secondKey));
            List.of("a hat", "a coat").forEach(shipped::add);

            if (isBroken) {
                assertThatThrownBy(() -> shipped.check().inOrderPerKey("orders"))
                        .hasMessageStartingWith("reordered-effect");
            } else {
                assertThatThrownBy(() -> shipped.check().inOrderPerKey("orders"))
                        .hasMessageContaining("no two messages");
            }
        }
    }

    @Test
    void groupThatAsksForALaterOffsetSkipsTheEarlierMessages() {
        try (RocketMqCluster rocket = one().start()) {
            client(rocket).send("a coat");
            client(rocket).send("a hat");

            client(rocket).pull("orders", 1);
            assertThat(rocket.history().findings())
                    .singleElement()
                    .hasToString("skipped-messages: message \"a coat\" of topic orders has not reached group shipping:"
                            + " the group has asked for a later offset of the queue");

            client(rocket).pull("orders", 0);
            assertThat(rocket.history().findings()).map(Finding::name).doesNotContain("skipped-messages");
        }
    }

    @Test
    void messagesWithOneIdAreOneMessage() {
        try (RocketMqCluster rocket = one().start();
                World world = World.of(rocket)) {
            Effects<String> shipped = world.effects("shipped");
            for (int count = 0; count < 2; count++) {
                client(rocket).send("a coat", 0, Map.of("UNIQ_KEY", "one id"));
                shipped.add("a coat");
            }

            assertThatThrownBy(() -> shipped.check().happenedOnceFor("orders"))
                    .hasMessageContainingAll("doubled-effect", "it came into orders twice with one id");
        }
    }

    @Test
    void equalMessagesOfTwoConnectionsLeaveTheResultUnknown() {
        try (RocketMqCluster rocket = one().start();
                World world = World.of(rocket)) {
            Effects<String> switched = world.effects("switched");
            client(rocket).send("ON");
            client(rocket).send("OFF");
            client(rocket).send("ON", 0, Map.of("UNIQ_KEY", "another id"));
            List.of("ON", "OFF").forEach(switched::add);

            assertThatThrownBy(() -> switched.check().atLeastOnce("orders"))
                    .hasMessageContainingAll("unknown", "2 equal causes");
            switched.add("ON");
            switched.check().atLeastOnce("orders");
        }
    }
}
