package io.embeddedcluster.internal.engine;

import java.util.List;
import java.util.function.Supplier;

/** Turns the defects of the testkit into failures of tests, and reports each defect once. Threading: any thread. */
public final class Defects {

    private final Supplier<List<Throwable>> all;
    private int reportedCount;

    /** @param all returns the defects so far, oldest first */
    public Defects(Supplier<List<Throwable>> all) {
        this.all = all;
    }

    /** Throws a {@link DefectException} if there are defects that no earlier call has reported. */
    public synchronized void requireNoNew() {
        List<Throwable> fresh = all.get().stream().skip(reportedCount).toList();
        reportedCount += fresh.size();
        if (!fresh.isEmpty()) {
            DefectException failure = new DefectException(
                    fresh.size() + " failures on threads of the testkit, the first: " + fresh.get(0), fresh.get(0));
            fresh.stream().skip(1).forEach(failure::addSuppressed);
            throw failure;
        }
    }
}
