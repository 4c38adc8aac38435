package io.embeddedcluster.internal.report;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.history.Operation;
import io.embeddedcluster.internal.journal.EventJournal;
import io.embeddedcluster.internal.journal.FaultStep;
import java.util.ArrayList;
import java.util.List;

/** A world without servers, for tests of the page. A test writes its journal and its history. */
class StagedCluster implements Timeline {

    final List<Operation> operations = new ArrayList<>();
    final List<Finding> findings = new ArrayList<>();

    private long nowMillis;
    private final EventJournal journal = new EventJournal(() -> nowMillis * 1_000_000);

    /** Sets the clock, and writes an entry. */
    void at(long millis, FaultStep step) {
        nowMillis = millis;
        journal.record("cluster", step);
    }

    void at(long millis, String node, String kind, String detail) {
        nowMillis = millis;
        journal.record(node, kind, detail);
    }

    /** Sets the clock. */
    void endAt(long millis) {
        nowMillis = millis;
    }

    List<JournalEntry> entriesOfKind(String... kinds) {
        return entries().stream()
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
    public long nowMicros() {
        return journal.nowMicros();
    }

    @Override
    public List<String> nodeNames() {
        return List.of();
    }

    @Override
    public List<JournalEntry> entries() {
        return journal.entries();
    }

    @Override
    public long droppedCount() {
        return journal.droppedCount();
    }

    @Override
    public boolean isRecording() {
        return true;
    }

    @Override
    public List<Operation> operations() {
        return operations;
    }

    @Override
    public List<Finding> findings() {
        return findings;
    }
}
