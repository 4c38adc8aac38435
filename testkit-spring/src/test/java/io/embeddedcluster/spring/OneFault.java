package io.embeddedcluster.spring;

import io.embeddedcluster.support.Summaries;
import java.util.Map;

/** Explores a test with only one of the faults of a context. */
final class OneFault {

    private static final String OTHER_FAULTS =
            "lose-,close-,late-,outage,restart-server,kill-,pause-,stall-,member,time-out,block-,cancel-,nack,refuse-,evict-,lag-,answer-,fail-over,then";

    private OneFault() {}

    /** @param other the fault of a context that the exploration leaves out */
    static String summaryWithout(String other, Class<?> testCase) {
        return Summaries.of(testCase, Map.of("fail", "none", "except", OTHER_FAULTS + "," + other));
    }
}
