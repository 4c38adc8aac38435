package io.embeddedcluster.benchmark.row;

import com.sun.management.OperatingSystemMXBean;
import io.embeddedcluster.benchmark.peer.Peer;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;

/** The processor time that idle servers use. */
final class Idle implements Measurement {

    /** In this time, the compiler uses more processor time than the servers, because it compiles their code several times. */
    private static final long SETTLE_SECONDS = 30;

    private static final long SECONDS = 10;

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        peer.start();
        OperatingSystemMXBean process = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
        long before = process.getProcessCpuTime();
        TimeUnit.SECONDS.sleep(SECONDS);
        double busyNanos = process.getProcessCpuTime() - before;
        figures.add(
                "processor time while idle, of one core",
                Unit.PERCENT,
                100 * busyNanos / TimeUnit.SECONDS.toNanos(SECONDS));
    }
}
