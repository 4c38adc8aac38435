package io.embeddedcluster.internal.explore.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.explore.judge.Evidence.Faults;
import io.embeddedcluster.internal.explore.record.FaultRecord;
import io.embeddedcluster.internal.explore.record.RunRecord;
import java.util.List;
import org.junit.jupiter.api.Test;

class EvidenceTest {
    private final RecordBuilder run = new RecordBuilder();

    private Faults faults(FaultRecord... faults) {
        RunRecord passed = run.passed();
        return Evidence.of(new RunRecord(passed.usual(), List.of(faults), passed.counts(), passed.state(), null))
                .faults();
    }

    @Test
    void eachFaultMustComeAndActToItsEnd() {
        FaultRecord missed = new FaultRecord(null, false, false, false, null);
        FaultRecord undone = new FaultRecord(run.hit, false, false, false, 0L);

        assertThat(faults(missed)).isEqualTo(Faults.NONE_CAME);
        assertThat(faults(undone, missed)).isEqualTo(Faults.ONLY_SOME_CAME);
        assertThat(faults(undone, new FaultRecord(run.hit, true, true, false, 0L)))
                .isEqualTo(Faults.HAD_NO_TARGET);
        assertThat(faults(undone, new FaultRecord(run.hit, false, true, false, 0L)))
                .isEqualTo(Faults.STILL_LASTED);
        assertThat(faults(undone, undone)).isEqualTo(Faults.WERE_UNDONE);
    }

    @Test
    void passedRunStillShowsWhatItLacks() {
        run.loseRow();

        assertThat(Evidence.of(run.passed()))
                .isEqualTo(Evidence.passed(
                        Faults.WERE_UNDONE, true, List.of(new Difference.Copies(RecordBuilder.PARCELS, "hat", 0, 1))));
    }
}
