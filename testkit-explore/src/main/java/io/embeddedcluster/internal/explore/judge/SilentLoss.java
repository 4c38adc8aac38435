package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.explore.record.TestCalls;
import java.util.List;

/**
 * A call has answered as without faults, and the data lacks its work.
 *
 * @param call its name, as in {@link TestCalls.Call}
 * @param isWhole false if the data has a part of the work
 * @param isRead whether the test reads the missing part
 */
public record SilentLoss(String call, PartOfWork missing, boolean isWhole, boolean isRead)
        implements Difference.Decisive {

    @Override
    public Difference.Harm harm() {
        return Difference.Harm.SILENT_LOSS;
    }

    @Override
    public List<String> values() {
        return missing.values();
    }

    @Override
    public String signature() {
        return call + "|" + missing.signature();
    }

    @Override
    public String words() {
        return call + " has returned as usual, but " + missing.place() + " " + missing.asMissing();
    }
}
