package io.embeddedcluster.redis.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.check.Anomaly;
import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.internal.host.simulated.SeedRange;
import io.embeddedcluster.internal.journal.EventJournal;
import io.embeddedcluster.redis.internal.check.LossKind;
import io.embeddedcluster.redis.internal.check.LossStory;
import io.embeddedcluster.redis.internal.check.RedisChecker;
import io.embeddedcluster.redis.internal.check.RedisFindings;
import io.embeddedcluster.redis.internal.effect.Effect;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Goal: the check names exactly the lost writes, and never calls a loss that Redis allows a broken promise.
 *
 * <p>Method: clients write new keys while servers crash, lose power, are cut off, and replace each other. Clients also write to a master that does
 * not know its successor yet. In the end, a key is missing if and only if the check names its write. More seeds: {@code
 * -Dredis.losses.seeds=500-3000}.
 */
class LossSimulationTest {

    private static final SeedRange SEEDS = SeedRange.of("redis.losses.seeds", 0, 100);

    @Test
    void checkNamesExactlyTheLostWrites() {
        Map<LossKind, Integer> causes = new EnumMap<>(LossKind.class);
        SEEDS.forEach(seed -> new Run(seed).run().forEach(lost -> causes.merge(lost.cause(), 1, Integer::sum)));
        System.out.println("lost writes: " + causes);

        // A cause that never happens is not tested.
        assertThat(causes)
                .containsOnlyKeys(
                        LossKind.CUT_OFF,
                        LossKind.REPLACED,
                        LossKind.NOT_REPLICATED,
                        LossKind.NOT_ON_DISK,
                        LossKind.STARTED_EMPTY);
    }

    @Test
    void replicaWithOtherDataIsFound() {
        SimulatedServers servers = new SimulatedServers(1, 2, Map.of());
        servers.start(1);
        servers.start(2);
        servers.tell(2, "REPLICAOF 127.0.0.1 " + servers.port(1));
        servers.tell(1, "SET a 1");
        servers.world.runFor(Duration.ofSeconds(3));
        assertThat(check(servers).anomalies()).isEmpty();
        assertThat(findings(servers)).isEmpty();

        servers.server(2)
                .copies()
                .apply(List.of(new Effect(0, List.of(Bytes.of("SET"), Bytes.of("b"), Bytes.of("2")))));

        assertThat(check(servers).anomalies())
                .singleElement()
                .extracting(Anomaly::toString)
                .asString()
                .startsWith("diverged-replica: redis-2 has caught up with its master redis-1 at offset ")
                .endsWith("but has other data: it still has b");
        assertThat(findings(servers)).containsExactly("BROKEN diverged-replica");
    }

    @Test
    void masterThatForgetsSyncedWritesIsFound() {
        SimulatedServers servers = new SimulatedServers(1, 1, Map.of("appendonly", "yes", "appendfsync", "always"));
        servers.start(1);
        servers.tell(1, "SET a 1");
        servers.tell(1, "SET b 2");
        servers.world.runFor(Duration.ofSeconds(1));
        servers.cutFile(1, 10);
        servers.kill(1);
        servers.start(1);

        assertThat(check(servers).anomalies())
                .extracting(Anomaly::toString)
                .containsExactly(
                        "lost-write: redis-1 acknowledged SET b; redis-1 started with the data on its disk, which does"
                                + " not contain this write, although appendfsync was always");
        assertThat(findings(servers)).containsExactly("BROKEN lost-write");
    }

    @Test
    void laterChangesOfAKeyAreNoLosses() {
        SimulatedServers servers = new SimulatedServers(1, 1, Map.of("appendonly", "yes", "appendfsync", "always"));
        servers.start(1);
        for (String request :
                List.of("SET a 1", "SET b 2 PX 50", "SET c 3", "DEL c", "RPUSH l 1", "FLUSHALL", "SET d 4")) {
            servers.tell(1, request);
            servers.world.runFor(Duration.ofMillis(100));
        }
        servers.kill(1);
        servers.start(1);

        assertThat(servers.data(1)).containsExactly("0 SET d 4");
        assertThat(new RedisChecker(servers.ledger, new SimulatedViews(servers)).lostWrites())
                .isEmpty();
        assertThat(findings(servers)).isEmpty();
    }

    private static CheckResult check(SimulatedServers servers) {
        return new RedisChecker(servers.ledger, new SimulatedViews(servers)).check();
    }

    private static List<String> findings(SimulatedServers servers) {
        return new RedisFindings(servers.ledger, new SimulatedViews(servers), new EventJournal(() -> 0))
                .after(Map.of()).stream()
                        .map(finding -> finding.status() + " " + finding.name())
                        .toList();
    }

    private static final class Run {

        private final long seed;
        private final SimulatedServers servers;
        private final FaultyServers disturbed;
        private final RandomGenerator random;
        private final Set<String> acknowledged = new TreeSet<>();
        private int writes;

        Run(long seed) {
            this.seed = seed;
            this.servers = new SimulatedServers(seed, FaultyServers.COUNT, parameters(seed));
            this.disturbed = new FaultyServers(servers);
            this.random = servers.world.randoms().stream("test");
        }

        private static Map<String, String> parameters(long seed) {
            String policy = List.of("always", "everysec", "no").get((int) (seed % 3));
            return Map.of(
                    "appendonly", seed % 4 == 0 ? "no" : "yes", "appendfsync", policy, "repl-backlog-size", "2kb");
        }

        List<LossStory> run() {
            for (int i = 0; i < 40; i++) {
                disturb();
                for (int j = random.nextInt(20); j > 0; j--) {
                    write(random.nextInt(5) == 0 ? 1 + random.nextInt(FaultyServers.COUNT) : disturbed.master());
                    servers.world.runFor(Duration.ofNanos(random.nextLong(50_000_000)));
                }
            }
            disturbed.makePeace();
            RedisChecker checker = new RedisChecker(servers.ledger, new SimulatedViews(servers));
            List<LossStory> lost = checker.lostWrites();
            Set<String> missing = new TreeSet<>(acknowledged);
            missing.removeAll(servers.data(disturbed.master()).stream()
                    .map(command -> command.split(" ", -1)[2])
                    .collect(Collectors.toSet()));
            Set<String> named = new TreeSet<>();
            lost.forEach(write -> named.add(write.key()));
            assertThat(named).as("lost writes with seed %s", seed).isEqualTo(missing);
            CheckResult result = checker.check();
            assertThat(result.anomalies()).as("seed %s", seed).isEmpty();
            return lost;
        }

        private void write(int id) {
            if (servers.isRunning(id)) {
                String key = "key" + writes++;
                servers.ask(id, random.nextInt(10) == 0 ? "WAIT 1 20" : "SET " + key + " x", reply -> {
                    if (reply.equals(Reply.OK)) {
                        acknowledged.add(key);
                    }
                });
            }
        }

        private void disturb() {
            int id = 1 + random.nextInt(FaultyServers.COUNT);
            int kind = random.nextInt(8);
            switch (kind) {
                case 5 -> {
                    disturbed.heal();
                    disturbed.followMaster();
                }
                case 6 -> {
                    if (servers.isRunning(id)) {
                        disturbed.setMaster(id);
                        servers.tell(id, "REPLICAOF NO ONE");
                    }
                }
                case 7 -> disturbed.followMaster();
                default -> disturbed.disturb(id, kind);
            }
        }
    }
}
