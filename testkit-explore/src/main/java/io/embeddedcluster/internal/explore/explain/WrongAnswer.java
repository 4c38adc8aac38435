package io.embeddedcluster.internal.explore.explain;

import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.explore.judge.DeniedSuccess;
import io.embeddedcluster.internal.explore.judge.Overwrite;
import io.embeddedcluster.internal.explore.judge.SilentLoss;
import io.embeddedcluster.internal.moment.Hit;
import io.embeddedcluster.internal.moment.SeenCall;
import java.util.Optional;

/** The mechanisms by which a call gives its caller a wrong answer. */
record WrongAnswer(Course course) {

    Optional<Mechanism> mechanism() {
        return course.harm().difference().flatMap(difference -> switch (difference) {
            case SilentLoss _ -> hiddenFailure();
            case DeniedSuccess _ -> Optional.of(unknownOutcome());
            case Overwrite overwrite ->
                Optional.of(Mechanism.told("the application went on without the failed " + overwrite.read()
                        + ", and overwrote the value"));
            default -> Optional.empty();
        });
    }

    /** A write that its server has acknowledged and then lost has another cure. */
    private Optional<Mechanism> hiddenFailure() {
        Hit hit = course.hit();
        boolean isSend = hit.call().role() == RequestRole.SENDS;
        return Optional.of(Mechanism.told("no repeat made up for the failed "
                                + hit.call().steps().getFirst() + ", and the caller got no error")
                        .curedBy(
                                isSend ? Cure.CHECK_SENDS : Cure.REPORT_ERROR,
                                hit.call().target() == SeenCall.Target.SERVER))
                .filter(_ -> hit.failsCall() && !course.failed().traces().hasLoss());
    }

    private Mechanism unknownOutcome() {
        if (!course.hasHit(Hit::withholdsAnswerToWrite)) {
            return Mechanism.told(course.aroundFault().story().stream().toArray(String[]::new));
        }
        return course.failed().times().mayHaveRepeatedWrite()
                ? Mechanism.told("the server had done the write, and the client sent it again")
                        .curedBy(Cure.RECOGNIZE_OWN_WRITE)
                : Mechanism.told("the server had done the write, and only its answer was lost")
                        .curedBy(Cure.REPORT_ERROR);
    }
}
