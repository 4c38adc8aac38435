package io.embeddedcluster.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.ClusterStateException;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.Lifetime;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.WorldResource;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.args.ListDirection;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.params.XReadGroupParams;
import redis.clients.jedis.resps.StreamEntry;

@EmbeddedRedis(cluster = false, appendFsync = AppendFsync.NO, history = true, lifetime = Lifetime.METHOD)
class QueueCheckTest {

    @WorldResource
    private RedisCluster redis;

    private Effects<String> done;

    @BeforeEach
    void openEffects(World world) {
        done = world.effects("done");
    }

    private <T> T ask(Function<Jedis, T> command) {
        try (Jedis client = new Jedis(HostAndPort.from(redis.addresses()))) {
            client.clientSetname("worker");
            return command.apply(client);
        }
    }

    private void loseAnswer(String name, Function<Jedis, ?> command) {
        redis.faults().on(redis.node(1)).command(name).once().loseAnswer();
        assertThatThrownBy(() -> ask(command)).isInstanceOf(JedisConnectionException.class);
    }

    private Stream<String> findings() {
        return redis.history().findings().stream()
                .map(Finding::name)
                .filter(name -> name.matches(".*-(message|delivery)"));
    }

    @Test
    void eachJobIsDoneOnce(World world, RedisClient client) {
        Effects<String> packed = world.effects("packed");
        client.rpush("jobs", "coat", "hat");

        client.lpop("jobs", 2).forEach(packed::add);

        packed.check().happenedOnceFor("jobs");
    }

    @Test
    void jobThatAWorkerPutsBackTwiceMayBeOneJob(RedisClient shop) {
        shop.rpush("jobs", "coat");
        done.add(ask(worker -> {
            worker.rpush("jobs", worker.lpop("jobs"));
            worker.rpush("jobs", worker.lpop("jobs"));
            return worker.lpop("jobs");
        }));

        assertThatThrownBy(() -> done.check().happenedOnceFor("jobs"))
                .isInstanceOf(ClusterStateException.class)
                .hasMessageContaining("it has 3 equal causes");
    }

    @Test
    void checkOfAnEmptyStreamFails() {
        ask(client -> client.xgroupCreate("jobs", "workers", StreamEntryID.XGROUP_LAST_ENTRY, true));

        assertThatThrownBy(() -> done.check().happenedOnceFor("jobs")).hasMessageContaining("compared nothing");
    }

    @Test
    void orderOfOneJobCannotBeChecked() {
        ask(client -> client.rpush("jobs", "coat", "hat"));
        done.add("hat");

        assertThatThrownBy(() -> done.check().inOrderPerKey("jobs")).hasMessageContaining("no two messages");
    }

    @Test
    void checkMustCompareSomethingAlsoAfterAFaultAtAMoment(World world) {
        Effects<String> accepted = world.effects("accepted");
        world.faults().at("RPUSH").inject("lose-request");

        assertThatThrownBy(() -> ask(client -> client.rpush("jobs", "coat")))
                .isInstanceOf(JedisConnectionException.class);

        assertThatThrownBy(() -> done.check().happenedOnceFor(accepted)).hasMessageContaining("compared nothing");
        assertThatThrownBy(world::check).hasMessageContaining("compared nothing");
    }

    @Test
    void listWhoseJobsTheHistoryHasNotSeenIsNotEmpty() {
        ask(client -> client.rpush("jobs", "coat", "hat"));
        redis.history().clear();
        ask(client -> client.lpop("jobs"));

        assertThatThrownBy(() -> done.check().atLeastOnce("jobs"))
                .isInstanceOf(ClusterStateException.class)
                .hasMessageContaining("the history has not seen the messages");
    }

    @Test
    void errorNamesOnlyTheMisspelledQueue() {
        ask(client -> client.rpush("jobs", "coat"));

        assertThatThrownBy(() -> done.check().atLeastOnce("jobs", "mials"))
                .hasMessageStartingWith("0 clusters have [mials] ");
    }

    @Test
    void workerWithAListOfItsOwnHasNoFinding() {
        ask(client -> client.rpush("jobs", "coat", "hat"));
        for (int count = 0; count < 2; count++) {
            String job = ask(client -> client.lmove("jobs", "mine", ListDirection.LEFT, ListDirection.RIGHT));
            done.add(job);
            ask(client -> client.lrem("mine", 1, job));
        }

        done.check().happenedOnceFor("jobs");
        done.check().inOrderPerKey("jobs");
        assertThat(findings()).isEmpty();
    }

    @Test
    void jobThatIsLostWithItsReplyHasNoEffect() {
        ask(client -> client.rpush("jobs", "coat"));
        loseAnswer("LPOP", client -> client.lpop("jobs"));

        assertThatThrownBy(() -> done.check().atLeastOnce("jobs"))
                .isInstanceOf(CheckFailedError.class)
                .hasMessageContainingAll(
                        "\"coat\"", "jobs gave it to client worker, but the answer has not left the server");
        assertThat(findings()).containsExactly("lost-delivery");
    }

    @Test
    void jobThatIsSentAgainAfterALostConfirmationIsADuplicate() {
        loseAnswer("RPUSH", client -> client.rpush("jobs", "coat"));
        ask(client -> client.rpush("jobs", "coat"));
        ask(client -> client.lpop("jobs", 2)).forEach(done::add);

        done.check().atLeastOnce("jobs");
        assertThatThrownBy(() -> done.check().happenedOnceFor("jobs"))
                .isInstanceOf(CheckFailedError.class)
                .hasMessageContaining("it came into jobs twice");
        assertThat(findings()).containsExactly("duplicate-message");
    }

    @Test
    void confirmedJobThatAPowerLossTakesIsLost() {
        ask(client -> client.rpush("jobs", "coat"));
        redis.node(1).powerLoss();
        redis.node(1).start();
        redis.await().isRecovered();

        assertThatThrownBy(() -> done.check().atLeastOnce("jobs"))
                .isInstanceOf(CheckFailedError.class)
                .hasMessageContaining("jobs has confirmed it, but no longer has it");
        assertThat(findings()).containsExactly("lost-message");
    }

    @Test
    void jobThatAClientDeletesIsNotLost() {
        ask(client -> client.rpush("jobs", "coat"));
        ask(client -> client.del("jobs"));

        assertThat(findings()).isEmpty();
    }

    @Test
    void jobsThatAreDoneInAnotherOrderFailTheCheckOfOrder() {
        ask(client -> client.rpush("jobs", "coat", "hat"));
        ask(client -> client.rpop("jobs", 2)).forEach(done::add);

        done.check().happenedOnceFor("jobs");
        assertThatThrownBy(() -> done.check().inOrderPerKey("jobs")).isInstanceOf(CheckFailedError.class);
    }

    @Test
    void entryOfAStreamThatIsDeliveredAndNeverAcknowledgedNamesItsGroup() {
        ask(client -> client.xgroupCreate("entries", "shop", new StreamEntryID(0, 0), true));
        Stream.of("coat", "hat")
                .forEach(job -> ask(
                        client -> client.xadd("entries", StreamEntryID.NEW_ENTRY, Map.of("by", "ann", "job", job))));
        StreamEntry first = ask(client -> client.xreadGroup(
                        "shop",
                        "anna",
                        XReadGroupParams.xReadGroupParams(),
                        Map.of("entries", StreamEntryID.XREADGROUP_UNDELIVERED_ENTRY)))
                .get(0)
                .getValue()
                .get(0);
        done.add(first.getFields().get("job"));
        ask(client -> client.xack("entries", "shop", first.getID()));

        assertThatThrownBy(() -> done.check().atLeastOnce("entries"))
                .isInstanceOf(CheckFailedError.class)
                .hasMessageContainingAll("\"hat\"", "of group shop, which has not acknowledged it")
                .hasMessageNotContaining("\"coat\"");
        done.check().namedBy(entry -> entry.field("job").filter("coat"::equals)).happenedOnceFor("entries");
    }

    @Test
    void unknownQueueIsRefused() {
        assertThatThrownBy(() -> done.check().atLeastOnce("jbos"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("[jbos]");
    }

    @Test
    void equalJobsOfOneClientNeedOneEffectEach() {
        ask(client -> client.rpush("lamp", "ON", "OFF", "ON"));
        ask(client -> client.lpop("lamp", 2)).forEach(done::add);
        assertThatThrownBy(() -> done.check().atLeastOnce("lamp")).hasMessageStartingWith("missing-effect");

        done.add(ask(client -> client.lpop("lamp")));
        done.check().happenedOnceFor("lamp");
        done.check().inOrderPerKey("lamp");
    }

    @Test
    void jobThatIsMovedBackIsTheSameJob() {
        ask(client -> client.rpush("jobs", "coat"));
        ask(client -> client.lmove("jobs", "mine", ListDirection.LEFT, ListDirection.RIGHT));
        ask(client -> client.lmove("mine", "jobs", ListDirection.LEFT, ListDirection.RIGHT));
        done.add(ask(client -> client.lpop("jobs")));

        done.check().happenedOnceFor("jobs");
    }

    @Test
    void findingOfAnEarlierTestDoesNotCount() {
        ask(client -> client.rpush("jobs", "coat"));
        loseAnswer("LPOP", client -> client.lpop("jobs"));
        assertThatThrownBy(redis.history()::requireNoFindings).hasMessageContaining("lost-delivery");

        ClusterParts.of(redis).engine().forgetEarlierTests();

        redis.history().requireNoFindings();
    }
}
