package io.embeddedcluster.internal.report;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.fault.ClusterFaults;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.History;
import io.embeddedcluster.history.Journal;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.history.Operation;
import io.embeddedcluster.internal.engine.ClusterHandle;
import io.embeddedcluster.internal.journal.EventJournal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A cluster without servers. A test writes its journal and its history. */
class StagedCluster implements ClusterHandle, History {

    final List<Operation> operations = new ArrayList<>();
    final List<Finding> findings = new ArrayList<>();
    private long nowMillis;
    private final EventJournal journal = new EventJournal(() -> nowMillis * 1_000_000);

    /** Sets the clock, and writes an entry. */
    void at(long millis, String node, String kind, String detail) {
        nowMillis = millis;
        journal.record(node, kind, detail);
    }

    /** Sets the clock. */
    void endAt(long millis) {
        nowMillis = millis;
    }

    List<JournalEntry> entriesOfKind(String... kinds) {
        return journal.entries().stream()
                .filter(entry -> List.of(kinds).contains(entry.kind()))
                .toList();
    }

    @Override
    public long seed() {
        return Long.MAX_VALUE;
    }

    @Override
    public String describe() {
        return "staged: seed=" + seed();
    }

    @Override
    public Journal journal() {
        return journal;
    }

    @Override
    public Optional<History> recordedHistory() {
        return Optional.of(this);
    }

    @Override
    public List<ClusterNode> nodes() {
        return List.of();
    }

    @Override
    public List<Operation> operations() {
        return operations;
    }

    @Override
    public List<Finding> findings() {
        return findings;
    }

    @Override
    public boolean isRecording() {
        return true;
    }

    @Override
    public ClusterFaults faults() {
        throw new UnsupportedOperationException("faults");
    }

    @Override
    public CheckResult check() {
        throw new UnsupportedOperationException("check");
    }

    @Override
    public void start() {}

    @Override
    public void clear() {}

    @Override
    public void close() {}
}
