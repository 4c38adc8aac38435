package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import java.util.concurrent.TimeUnit;

/** How many messages a RocketMQ broker acknowledges in a second, and how long one send takes. */
final class Sends implements Measurement {

    private static final int MESSAGE_COUNT = 10_000;
    private static final int WARM_ROUND = 4;
    private static final int SINGLE_COUNT = 2_000;

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        RocketMqProducer producer = new RocketMqProducer(peer.start());
        producer.sendNanos();
        for (int round = 1; round <= WARM_ROUND; round++) {
            double perSecond =
                    MESSAGE_COUNT * (double) TimeUnit.SECONDS.toNanos(1) / producer.sendAsyncNanos(MESSAGE_COUNT);
            if (round == 1 || round == WARM_ROUND) {
                figures.add("asynchronous sends" + (round == 1 ? "" : ", warm"), Unit.PER_SECOND, perSecond);
            }
        }
        long[] nanos = new long[SINGLE_COUNT];
        for (int i = 0; i < SINGLE_COUNT; i++) {
            nanos[i] = producer.sendNanos();
        }
        figures.addPercentileMicros("one synchronous send", nanos);
    }
}
