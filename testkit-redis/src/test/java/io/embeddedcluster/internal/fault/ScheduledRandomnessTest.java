package io.embeddedcluster.internal.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.ApplicationFault;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.redis.RedisCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** The random numbers of scheduled faults. The test begins and ends each fault itself, so no timer decides which requests a fault meets. */
class ScheduledRandomnessTest {

    private static final int REQUESTS = 60;

    @Test
    void eachScheduledFaultLosesOtherAnswersAndItsSeedRepeatsThem() {
        try (RedisCluster redis = RedisCluster.builder().singleServer().start()) {
            Choices choices = choices(redis, 1);
            List<Integer> first = lostAnswers(redis, choices);

            assertThat(lostAnswers(redis, choices)).isNotEqualTo(first);
            assertThat(lostAnswers(redis, choices(redis, 2))).isNotEqualTo(first);
            assertThat(lostAnswers(redis, choices(redis, 1))).isEqualTo(first);
        }
    }

    @Test
    void seedDrawsFromTheCatalogueInTheOrderOfTheKinds() {
        try (RedisCluster redis = RedisCluster.builder().start()) {
            assertThat(ClusterParts.of(redis).target().supported(ApplicationFault.ANY))
                    .extracting(FaultType.Draw::kind)
                    .containsExactly(
                            ApplicationFault.LAG_REPLICA,
                            ApplicationFault.MOVE_SLOT,
                            ApplicationFault.FAIL_OVER,
                            ApplicationFault.OUTAGE);
        }
    }

    private static Choices choices(RedisCluster redis, long seed) {
        return new Choices(
                () -> List.of(ClusterParts.of(redis).target()),
                seed,
                ScheduledKind.OfServers.of(List.of(FaultKind.LOSE_ANSWERS)),
                false);
    }

    private static List<Integer> lostAnswers(RedisCluster redis, Choices choices) {
        Choices.Choice choice = choices.next().orElseThrow();
        Runnable end = Objects.requireNonNull(FaultKindActions.begin(FaultKind.LOSE_ANSWERS, choice, choice.node()));
        List<Integer> lost = new ArrayList<>();
        for (int number = 0; number < REQUESTS; number++) {
            try (Jedis client = new Jedis(HostAndPort.from(redis.addresses()))) {
                client.get("cart");
            } catch (JedisConnectionException reset) {
                lost.add(number);
            }
        }
        end.run();
        return lost;
    }
}
