package io.embeddedcluster.sql.internal.engine;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.History;
import io.embeddedcluster.history.Operation;
import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.history.CauseSearch;
import io.embeddedcluster.internal.history.HistorySetting;
import io.embeddedcluster.internal.history.PlainRecording;
import io.embeddedcluster.sql.internal.link.Exchange;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The statements of a link, and the COMMITs that have stored nothing. */
final class SqlHistory implements History {

    private final Engine engine;
    private final PlainRecording recording;
    private volatile long beginOfTestMicros;

    SqlHistory(Engine engine, PlainRecording recording) {
        this.engine = engine;
        this.recording = recording;
    }

    void forgetFindings() {
        beginOfTestMicros = recording.tick();
    }

    @Override
    public void start() {
        engine.requireOpen();
        recording.start();
    }

    @Override
    public boolean isRecording() {
        return recording.isOn();
    }

    @Override
    public void clear() {
        recording.clear();
        engine.effects().clear();
    }

    @Override
    public List<Operation> operations() {
        engine.requireOpen();
        return recording.operations();
    }

    @Override
    public List<Finding> findings() {
        HistorySetting.requireOn(isRecording());
        CauseSearch search = new CauseSearch(engine.journal().entries(), Set.of(), Set.of());
        Stream<Finding> own = operations().stream()
                .filter(each -> each.detail().equals(Exchange.ROLLED_BACK)
                        && each.outcome() == Outcome.OK
                        && each.beginMicros() > beginOfTestMicros)
                .limit(CheckResult.MAX_ANOMALIES)
                .map(each -> rolledBack(each, search));
        return Stream.concat(engine.effects().findings().stream(), own).toList();
    }

    private static Finding rolledBack(Operation commit, CauseSearch search) {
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
                search.of(story, commit.beginMicros(), commit.endMicros()));
    }
}
