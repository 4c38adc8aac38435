package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.UnifiedJedis;

/** How long a client waits for a SET, and how many SETs and GETs it can send without waiting for each reply. */
final class SetRoundTrip implements Measurement {

    private static final int WARM_UP = 20_000;
    private static final int SETS = 20_000;
    private static final int PIPELINE = 1_000;
    private static final int PIPELINES = 300;

    /** A round with a slow server ends early. */
    private static final Duration ROUND_LIMIT = Duration.ofSeconds(2);

    /** The first round that begins after the compiler has finished. */
    private static final int WARM = 8;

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
            addPipelined("SET", client, (pipeline, key) -> pipeline.set(key, VALUE), figures);
            addPipelined("GET", client, AbstractPipeline::get, figures);
        }
    }

    private static void addPipelined(
            String name, UnifiedJedis client, BiConsumer<AbstractPipeline, String> command, Figures figures) {
        long[] rates = new long[WARM + Figures.MEDIAN_ROUNDS];
        Arrays.setAll(rates, round -> perSecond(client, command));
        String title = name + " in pipelines of " + PIPELINE;
        figures.add(title, Unit.PER_SECOND, (double) rates[1]);
        figures.addMedianRate(title + ", warm", rates, WARM);
    }

    private static long perSecond(UnifiedJedis client, BiConsumer<AbstractPipeline, String> command) {
        long begin = System.nanoTime();
        long count = 0;
        for (; count < PIPELINES && System.nanoTime() - begin < ROUND_LIMIT.toNanos(); count++) {
            try (AbstractPipeline pipeline = client.pipelined()) {
                for (int key = 0; key < PIPELINE; key++) {
                    command.accept(pipeline, "key:" + key);
                }
            }
        }
        return count * PIPELINE * TimeUnit.SECONDS.toNanos(1) / (System.nanoTime() - begin);
    }
}
