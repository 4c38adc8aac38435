package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.peer.Servers;
import java.time.Duration;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** How long after the death of a master its replica accepts a SET. The client asks the replica itself, so that no pause of a client counts. */
final class RedisFailover implements Measurement {

    private static final Duration LIMIT = Duration.ofMinutes(1);

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        Servers servers = peer.start();
        String[] addresses = servers.addresses().split(",", -1);
        String replica = replicaOf(addresses[0]);
        long begin = System.nanoTime();
        servers.kill(0);
        Waiting.until("the replica of " + addresses[0] + " is a master", LIMIT, () -> accepts(replica));
        figures.addMedianMillis("kill of a master to next SET", System.nanoTime() - begin);
    }

    /** The first master has the first slots, and so the slot of this key. */
    private static boolean accepts(String address) {
        try (Jedis client = new Jedis(HostAndPort.from(address))) {
            client.set("b", "value");
            return true;
        } catch (JedisException notYet) {
            return false;
        }
    }

    /** A real master begins to send its data after five seconds. Until then, its replica would not take over. */
    private static String replicaOf(String master) throws Exception {
        try (Jedis client = new Jedis(HostAndPort.from(master))) {
            Waiting.until(
                    "a replica has the data",
                    LIMIT,
                    () -> client.info("replication").contains("state=online"));
            String line = client.info("replication")
                    .lines()
                    .filter(each -> each.startsWith("slave0:"))
                    .findFirst()
                    .orElseThrow();
            return line.replaceFirst(".*ip=([^,]*),port=(\\d+),.*", "$1:$2");
        }
    }
}
