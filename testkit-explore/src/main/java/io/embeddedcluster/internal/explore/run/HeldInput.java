package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.explore.plan.Case;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.moment.LateInput;
import io.embeddedcluster.internal.moment.Moments;
import java.time.Duration;
import java.util.Optional;

/** The {@link LateInput} of one run. It does not hit the application, so the record of the run lacks it. Threading: the thread of the test. */
final class HeldInput implements AutoCloseable {
    private final Optional<ArmedFault> fault;
    private final Optional<Fault> handle;

    /** Does nothing if the case has no late input. */
    HeldInput(Case planned, Moments moments) {
        fault = planned.lateInput().map(aim -> new ArmedFault(moments, aim));
        handle = fault.map(prepared -> prepared.arm().mayNotFire());
    }

    /** {@return for how long the test has stood still before its send} */
    Duration time() {
        return fault.flatMap(known -> known.hit()
                        .map(hit -> Duration.ofNanos(known.recoveredNanos().orElse(hit.nanos()) - hit.nanos())))
                .orElse(Duration.ZERO);
    }

    @Override
    public void close() {
        handle.ifPresent(Fault::close);
    }
}
