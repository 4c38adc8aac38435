package io.embeddedcluster.internal.explore.confirm;

import io.embeddedcluster.internal.explore.judge.Judgment;
import io.embeddedcluster.internal.explore.judge.Result;
import io.embeddedcluster.internal.explore.judge.SetAside;
import io.embeddedcluster.internal.explore.plan.agenda.OtherTests;
import io.embeddedcluster.internal.explore.run.RunReport;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The finds of this search and of other tests, so that each bug gets one confirmation and one report. */
public final class KnownBugs {
    private final OtherTests others;

    /** For the signature of each find, the result of a case that fails alike. */
    private final Map<String, SetAside> bySignature = new HashMap<>();

    KnownBugs(OtherTests others) {
        this.others = others;
    }

    // Reference reports#two-failures-of-one-bug: Two tests in the same JVM fail with the same [kind of
    // harm](#kinds-of-harm), such as `LOST`. Both faults have hit the same [kind of
    // request](faults-by-name.md#moments), such as `INSERT into shipments`.
    /** {@return another test that has shown this bug, if this search learns of it only now} */
    Optional<String> adoptFromOtherTest(OtherTests.Bug bug, Judgment suspicion) {
        return others.finderOf(bug)
                .filter(any -> bySignature.putIfAbsent(bug.signature(), SetAside.sameAs(suspicion)) == null);
    }

    // Reference reports#two-failures-of-one-bug: In two runs, the same assertion fails, and both faults have hit the
    // same cluster, database or application. If the failure is a wait that timed out, the same kind of work must also
    // be missing in both runs.
    // Reference reports#two-failures-of-one-bug: Both faults have hit a request from the same line of your source code,
    // such as `Shipping.java:18`, and have caused the same [kind of harm](#kinds-of-harm), such as `LOST`. If this line
    // is unknown, the testkit uses the line of [a request just before or after the fault](#a-bug-on-the-console).
    /** {@return the result of a run that fails like a find} */
    Optional<SetAside> resultOf(RunReport failure) {
        return failure.signatures().stream()
                .flatMap(signature -> Stream.ofNullable(bySignature.get(signature)))
                .findFirst();
    }

    void add(RunReport failure, Result find) {
        failure.signatures().forEach(signature -> bySignature.put(signature, SetAside.sameAs(find)));
    }
}
