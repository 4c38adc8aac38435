package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.internal.application.InstanceFailure;
import io.embeddedcluster.internal.explore.record.FailureRecord.Origin;
import io.embeddedcluster.internal.moment.Moments;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The threads and processes of the application that have died in one run. Threading: the thread of the test. */
final class InstanceDeaths {
    private final Moments moments;
    private final List<InstanceFailure> taken = new ArrayList<>();

    InstanceDeaths(Moments moments) {
        this.moments = moments;
    }

    /** Takes the deaths of all applications, so that neither the check nor the end of the world reports them. */
    void take() {
        moments.applications().forEach(application -> taken.addAll(application.takeDeaths()));
    }

    /** {@return the end of the first process that has died} */
    Optional<Thrown> ofProcess() {
        return taken.stream()
                .filter(InstanceFailure::isEndOfProcess)
                .findFirst()
                .map(death -> Thrown.now(Origin.APPLICATION, death));
    }

    /** {@return one sentence for each dead thread} */
    List<String> ofThreads() {
        return taken.stream()
                .filter(death -> !death.isEndOfProcess())
                .map(InstanceFailure::story)
                .toList();
    }
}
