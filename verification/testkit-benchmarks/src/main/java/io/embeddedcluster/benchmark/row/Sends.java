package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import java.util.concurrent.TimeUnit;

/** How many messages a RocketMQ broker acknowledges in a second, and how long one send takes. */
final class Sends implements Measurement {

    private static final int MESSAGE_COUNT = 10_000;
    private static final int WARM = 10;
    private static final int SINGLE_COUNT = 2_000;

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        RocketMqProducer producer = new RocketMqProducer(peer.start());
        producer.sendNanos();
        long[] rates = new long[WARM + Figures.MEDIAN_ROUNDS];
        for (int round = 0; round < rates.length; round++) {
            rates[round] = MESSAGE_COUNT * TimeUnit.SECONDS.toNanos(1) / producer.sendAsyncNanos(MESSAGE_COUNT);
        }
        figures.add("asynchronous sends", Unit.PER_SECOND, (double) rates[0]);
        figures.addMedianRate("asynchronous sends, warm", rates, WARM);
        long[] nanos = new long[SINGLE_COUNT];
        for (int i = 0; i < SINGLE_COUNT; i++) {
            nanos[i] = producer.sendNanos();
        }
        figures.addPercentileMicros("one synchronous send", nanos);
    }
}
