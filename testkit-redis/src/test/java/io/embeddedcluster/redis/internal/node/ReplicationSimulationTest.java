package io.embeddedcluster.redis.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.host.simulated.SeedRange;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.time.Duration;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/**
 * One client writes to the master while servers crash, the network splits, and replicas take over. In the end, all servers have the data of the
 * last master. More seeds: {@code -Dredis.replication.seeds=500-3000}.
 */
class ReplicationSimulationTest {

    private static final SeedRange SEEDS = SeedRange.of("redis.replication.seeds", 1, 20);

    @Test
    void replicasHaveTheDataOfTheLastMaster() {
        SEEDS.forEach(seed -> new Run(seed).run());
    }

    private static final class Run {

        private final long seed;
        private final SimulatedServers servers;
        private final FaultyServers disturbed;
        private final RandomGenerator random;
        private int writes;

        Run(long seed) {
            this.seed = seed;
            this.servers = new SimulatedServers(
                    seed,
                    FaultyServers.COUNT,
                    Map.of("appendonly", "yes", "repl-timeout", "5", "repl-backlog-size", "2kb"));
            this.disturbed = new FaultyServers(servers);
            this.random = servers.world.randoms().stream("test");
        }

        void run() {
            for (int i = 0; i < 60; i++) {
                disturb();
                for (int j = random.nextInt(20); j > 0; j--) {
                    write();
                    servers.world.runFor(Duration.ofNanos(random.nextLong(50_000_000)));
                }
            }
            disturbed.makePeace();
            int master = disturbed.master();
            for (int id = 1; id <= FaultyServers.COUNT; id++) {
                assertThat(servers.data(id))
                        .as("data of server %s with seed %s", id, seed)
                        .isEqualTo(servers.data(master));
                assertThat(servers.server(id).copies().replication().offset())
                        .as("offset of server %s with seed %s", id, seed)
                        .isEqualTo(servers.server(master).copies().replication().offset());
            }
            assertThat(servers.world.journal().entries())
                    .noneMatch(entry -> entry.kind().equals("effect-refused"));
        }

        private void write() {
            int master = disturbed.master();
            if (servers.isRunning(master)) {
                writes++;
                String request = switch (random.nextInt(4)) {
                    case 0 -> "INCR counter" + random.nextInt(5);
                    case 1 -> "APPEND text" + random.nextInt(5) + " " + writes + ",";
                    case 2 -> "SET short" + random.nextInt(5) + " " + writes + " PX " + (1 + random.nextInt(500));
                    default -> "RPUSH list" + random.nextInt(5) + " " + writes;
                };
                servers.ask(master, request, reply -> assertThat(reply).isNotInstanceOf(Reply.Failure.class));
            }
        }

        private void disturb() {
            int id = 1 + random.nextInt(FaultyServers.COUNT);
            int kind = random.nextInt(8);
            switch (kind) {
                case 5 -> disturbed.heal();
                case 6 -> {
                    if (servers.isRunning(id)) {
                        disturbed.setMaster(id);
                        disturbed.followMaster();
                    }
                }
                case 7 -> servers.world.runFor(Duration.ofSeconds(random.nextInt(7)));
                default -> disturbed.disturb(id, kind);
            }
        }
    }
}
