package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import java.util.concurrent.TimeUnit;

/** How many messages a queue confirms and delivers in a second, and how long one confirm takes. */
record MessageRates(String type) implements Measurement {

    private static final int MESSAGE_COUNT = 50_000;
    private static final int WARM_ROUND = 4;
    private static final int SINGLE_COUNT = 1_000;

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        AmqpQueue queue = new AmqpQueue(peer.start(), type);
        for (int round = 1; round <= WARM_ROUND; round++) {
            long publishNanos = queue.publishNanos(MESSAGE_COUNT);
            long consumeNanos = queue.consumeNanos(MESSAGE_COUNT);
            if (round == 1 || round == WARM_ROUND) {
                String ending = " messages, " + type + (round == 1 ? "" : ", warm");
                figures.add("confirmed" + ending, Unit.PER_SECOND, perSecond(publishNanos));
                figures.add("consumed" + ending, Unit.PER_SECOND, perSecond(consumeNanos));
            }
        }
        long[] nanos = new long[SINGLE_COUNT];
        for (int i = 0; i < SINGLE_COUNT; i++) {
            nanos[i] = queue.publishNanos(1);
        }
        figures.addPercentileMicros("one confirm, " + type, nanos);
    }

    private static double perSecond(long nanos) {
        return MESSAGE_COUNT * (double) TimeUnit.SECONDS.toNanos(1) / nanos;
    }
}
