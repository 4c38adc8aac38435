package io.embeddedcluster.benchmark.row;

import java.lang.management.ManagementFactory;

/** The start time of this JVM. */
final class JvmStart {

    private JvmStart() {}

    /** {@return the time since the start, without the time for this calculation} */
    static double millisAgo() {
        long now = System.currentTimeMillis();
        return now - ManagementFactory.getRuntimeMXBean().getStartTime();
    }
}
