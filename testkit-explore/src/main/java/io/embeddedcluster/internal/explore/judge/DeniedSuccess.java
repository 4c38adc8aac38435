package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.explore.record.TestCalls;
import java.util.List;

/**
 * A call has said no, and has done all its work.
 *
 * @param call its name, as in {@link TestCalls.Call}
 * @param answer in words, such as {@code false}
 */
public record DeniedSuccess(String call, String answer, PartOfWork done) implements Difference.Decisive {

    @Override
    public Difference.Harm harm() {
        return Difference.Harm.DENIED_SUCCESS;
    }

    @Override
    public List<String> values() {
        return done.values();
    }

    @Override
    public String signature() {
        return call + "|" + harm();
    }

    @Override
    public String words() {
        return call + " has returned " + answer + ", but has done its work: " + done.place() + " " + done.asDone();
    }
}
