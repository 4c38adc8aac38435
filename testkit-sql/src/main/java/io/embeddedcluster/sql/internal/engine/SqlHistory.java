package io.embeddedcluster.sql.internal.engine;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.Operation;
import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.EngineHistory;
import io.embeddedcluster.internal.history.PlainRecording;
import io.embeddedcluster.sql.internal.link.Exchange;
import java.util.List;
import java.util.Set;

/** The statements of a link, and the COMMITs that have stored nothing. */
final class SqlHistory extends EngineHistory {

    private volatile long beginOfTestMicros;

    SqlHistory(Engine engine, PlainRecording recording) {
        super(engine, recording);
    }

    void forgetFindings() {
        beginOfTestMicros = operations.tick();
    }

    @Override
    protected List<Finding> ownFindings() {
        List<Finding> rolledBack = operations().stream()
                .filter(each -> each.detail().equals(Exchange.ROLLED_BACK)
                        && each.outcome() == Outcome.OK
                        && each.beginMicros() > beginOfTestMicros)
                .map(SqlHistory::rolledBack)
                .toList();
        return withCauses(rolledBack, Set.of());
    }

    // Reference databases#histories-and-bug-reports: A COMMIT can return without an error, although the database has
    // already aborted the transaction. The testkit's [history of requests](../checks.md#histories) reports this problem
    // as `rolled-back-commit`.
    private static Finding rolledBack(Operation commit) {
        String story = "the COMMIT " + commit.subject() + " of " + commit.client() + " got no error, but "
                + commit.node() + " had given up the transaction after an earlier error";
        return new Finding(
                "rolled-back-commit",
                Finding.Status.ALLOWED,
                story,
                commit.subject(),
                commit.client(),
                commit.beginMicros(),
                commit.endMicros(),
                List.of());
    }
}
