package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import java.util.concurrent.TimeUnit;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.UnifiedJedis;

/** How long a client waits for a SET, and how many it can send without waiting for each reply. */
final class SetRoundTrip implements Measurement {

    private static final int WARM_UP = 20_000;
    private static final int SETS = 20_000;
    private static final int PIPELINE = 1_000;
    private static final int PIPELINES = 300;
    private static final String VALUE = "v".repeat(100);

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        try (UnifiedJedis client = RedisClients.connect(peer, peer.start())) {
            long[] nanos = new long[SETS];
            for (int i = -WARM_UP; i < SETS; i++) {
                long begin = System.nanoTime();
                client.set("key:" + Math.floorMod(i, 1_000), VALUE);
                if (i >= 0) {
                    nanos[i] = System.nanoTime() - begin;
                }
            }
            figures.addPercentileMicros("SET", nanos);
            run(client, PIPELINES);
            long begin = System.nanoTime();
            run(client, PIPELINES);
            double seconds = (System.nanoTime() - begin) / (double) TimeUnit.SECONDS.toNanos(1);
            figures.add("SET in pipelines of " + PIPELINE, Unit.PER_SECOND, PIPELINES * PIPELINE / seconds);
        }
    }

    private static void run(UnifiedJedis client, int pipelines) {
        for (int i = 0; i < pipelines; i++) {
            try (AbstractPipeline pipeline = client.pipelined()) {
                for (int key = 0; key < PIPELINE; key++) {
                    pipeline.set("key:" + key, VALUE);
                }
            }
        }
    }
}
