package io.embeddedcluster.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.embeddedcluster.fault.ClusterNode;
import java.io.IOException;
import java.net.Socket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.args.ListDirection;

/** The list of lost writes is true if slots move, with their keys or without them. */
@Timeout(60)
class MovedSlotsTest {

    private final RedisCluster redis = RedisCluster.builder()
            .masters(3)
            .replicasPerMaster(0)
            .config("cluster-node-timeout", "60000")
            .start();
    private final int slot = redis.slotOf("{b}");
    private final ClusterNode source = redis.masterOfSlot(slot);
    private final ClusterNode target = redis.masterOfSlot(16_383);
    private final Jedis atSource = RawConnections.jedis(source);
    private final Jedis atTarget = RawConnections.jedis(target);

    @AfterEach
    void close() {
        redis.close();
        atSource.close();
        atTarget.close();
    }

    private void take(Jedis taker, ClusterNode node, Jedis giver) {
        taker.clusterSetSlotImporting(slot, giver.clusterMyId());
        taker.clusterSetSlotNode(slot, taker.clusterMyId());
        taker.clusterBumpEpoch();
        redis.await()
                .until(
                        "the old owner redirects to " + node,
                        () -> String.valueOf(catchThrowable(() -> giver.get("{b}")))
                                .endsWith("MOVED " + slot + " " + node.address()));
    }

    @Test
    void aJobThatMovedToAnotherKeyIsLostWithThisKey() {
        atSource.rpush("{b}q", "job");
        atSource.lmove("{b}q", "{b}mine", ListDirection.LEFT, ListDirection.LEFT);

        take(atTarget, target, atSource);

        assertThat(redis.lostWrites())
                .singleElement()
                .asString()
                .contains("LMOVE {b}q", "its key {b}mine was still there");
    }

    @Test
    void aLostKeyStaysLostIfItsSlotComesBack() {
        atSource.set("{b}cart", "coat");

        take(atTarget, target, atSource);
        take(atSource, source, atTarget);

        assertThat(redis.lostWrites()).extracting(LostWrite::cause).containsExactly(LossCause.SLOT_MOVED);
    }

    @Test
    void onlyTheKeysThatADeadSourceStillHadAreLost() {
        atSource.mset("{b}moved", "coat", "{b}deleted", "hat");
        atSource.del("{b}deleted");
        atSource.set("{b}left", "scarf");
        atTarget.clusterSetSlotImporting(slot, atSource.clusterMyId());
        atSource.clusterSetSlotMigrating(slot, atTarget.clusterMyId());
        HostAndPort address = HostAndPort.from(target.address());
        atSource.migrate(address.getHost(), address.getPort(), "{b}moved", 0, 30_000);

        source.kill();
        atTarget.clusterSetSlotNode(slot, atTarget.clusterMyId());

        assertThat(redis.lostWrites())
                .singleElement()
                .asString()
                .isEqualTo(source + " acknowledged SET {b}left; the key was not migrated to " + target
                        + ", which has slot " + slot + " now");
    }

    @Test
    void aMessageIsNoWrite() {
        atSource.publish("news", "sale");
        atSource.eval("redis.call('publish', 'news', 'sale')");

        assertThatThrownBy(redis::check).hasMessageContaining("no server has acknowledged a write");
    }

    @Test
    void aWaitingReaderFollowsItsStream() throws IOException {
        atSource.xgroupCreate("{b}s", "g", new StreamEntryID(), true);
        try (Socket reader = RawConnections.to(source)) {
            RawConnections.send(reader, "XREADGROUP GROUP g c BLOCK 0 STREAMS {b}s >");
            redis.await().until("the reader waits", () -> atSource.clientList().contains("cmd=xreadgroup"));
            atTarget.clusterSetSlotImporting(slot, atSource.clusterMyId());
            atSource.clusterSetSlotMigrating(slot, atTarget.clusterMyId());
            HostAndPort address = HostAndPort.from(target.address());
            atSource.migrate(address.getHost(), address.getPort(), "{b}s", 0, 30_000);

            String expected = "-ASK " + slot + " " + target.address();
            assertThat(reader.getInputStream().readNBytes(expected.length()))
                    .asString()
                    .isEqualTo(expected);
        }
    }

    @Test
    void aScriptWithFlagsStaysInOneSlot() {
        String script = "redis.call('set', KEYS[1], 1) return redis.call('set', '{f}other', 1)";

        assertThat(atSource.eval(script, 1, "{b}own")).isEqualTo("OK");
        assertThat(atSource.eval("#!lua flags=allow-cross-slot-keys\n" + script, 1, "{b}own"))
                .isEqualTo("OK");
        assertThatThrownBy(() -> atSource.eval("#!lua\n" + script, 1, "{b}own"))
                .hasMessageContaining("keys that do not hash to the same slot");
    }
}
