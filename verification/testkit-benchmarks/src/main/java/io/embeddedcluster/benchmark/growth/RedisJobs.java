package io.embeddedcluster.benchmark.growth;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.world.World;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Response;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.params.SetParams;
import redis.clients.jedis.params.XReadGroupParams;

/** One Redis master with a replica, with Jedis. */
final class RedisJobs {

    private static final int TIMEOUT_MILLIS = 60_000;

    private RedisJobs() {}

    static void keys(Run run) throws Exception {
        RedisCluster redis = run.own(RedisCluster.builder()
                .masters(1)
                .replicasPerMaster(1)
                .history(true)
                .start());
        World world = run.own(World.of(redis));
        Jedis jedis = connect(run, redis.masterOfSlot(0));
        pipeline(
                run,
                jedis,
                "wire: `SET` each, with an expiry",
                (line, i) -> line.set("key" + i, "coat", new SetParams().ex(600)));
        pipeline(run, jedis, "wire: `GET` each", (line, i) -> line.get("key" + i));
        run.read("wire: `SCAN` all", () -> {
            String cursor = "0";
            do {
                cursor = jedis.scan(cursor, new ScanParams().count(100)).getCursor();
            } while (!cursor.equals("0"));
        });
        run.read("wire: `INFO`", jedis::info);
        run.read("`history().findings()`", redis.history()::findings);
        run.inspect(redis, world);
        run.once("kill the replica, start it, and recover", () -> {
            ClusterNode replica = redis.replicasOf(redis.masterOfSlot(0)).getFirst();
            replica.kill();
            replica.start();
            redis.await().isFullyReplicated();
        });
        pipeline(run, jedis, "wire: `DEL` each", (line, i) -> line.del("key" + i));
    }

    static void elements(Run run) throws Exception {
        RedisCluster redis = run.own(RedisCluster.builder().singleServer().start());
        Jedis jedis = connect(run, redis.servers().getFirst());
        pipeline(run, jedis, "wire: `HSET` each", (line, i) -> line.hset("hash", "f" + i, "coat"));
        pipeline(run, jedis, "wire: `LPUSH` each", (line, i) -> line.lpush("list", "e" + i));
        pipeline(run, jedis, "wire: `RPOP` each", (line, _) -> line.rpop("list"));
        pipeline(run, jedis, "wire: `SADD` each", (line, i) -> line.sadd("set", "e" + i));
        pipeline(run, jedis, "wire: `SPOP` each", (line, _) -> line.spop("set"));
        pipeline(run, jedis, "wire: `ZADD` each", (line, i) -> line.zadd("ranks", i % 97, "e" + i));
        pipeline(run, jedis, "wire: `ZRANK` each", (line, i) -> line.zrank("ranks", "e" + i));
        pipeline(
                run,
                jedis,
                "wire: `XADD` each",
                (line, i) -> line.xadd("stream", new StreamEntryID(i + 1, 0), Map.of("item", "coat")));
        jedis.xgroupCreate("stream", "packers", new StreamEntryID(), false);
        pipeline(
                run,
                jedis,
                "wire: `XREADGROUP` each",
                (line, _) -> line.xreadGroup(
                        "packers",
                        "a",
                        new XReadGroupParams().count(1),
                        Map.of("stream", StreamEntryID.XREADGROUP_UNDELIVERED_ENTRY)));
        pipeline(
                run,
                jedis,
                "wire: `XACK` each",
                (line, i) -> line.xack("stream", "packers", new StreamEntryID(i + 1, 0)));
    }

    private static Jedis connect(Run run, ClusterNode node) {
        return run.own(new Jedis(
                HostAndPort.from(node.address()),
                DefaultJedisClientConfig.builder().timeoutMillis(TIMEOUT_MILLIS).build()));
    }

    private static void pipeline(Run run, Jedis jedis, String job, BiFunction<Pipeline, Integer, Response<?>> command)
            throws Exception {
        run.once(job, () -> {
            Pipeline pipeline = jedis.pipelined();
            List<Response<?>> replies = run.list(i -> command.apply(pipeline, i));
            pipeline.sync();
            replies.forEach(Response::get); // throws for an error
        });
    }
}
