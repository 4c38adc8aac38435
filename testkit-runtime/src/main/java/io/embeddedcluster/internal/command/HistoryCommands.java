package io.embeddedcluster.internal.command;

import io.embeddedcluster.history.History;
import io.embeddedcluster.internal.engine.ClusterHandle;
import java.nio.file.Path;

/** Commands that show the journal, run the check and write the report. */
public final class HistoryCommands {

    private static final int JOURNAL_ENTRIES = 1_000;

    private final ClusterHandle cluster;

    /** Creates the commands for a cluster. */
    public HistoryCommands(ClusterHandle cluster) {
        this.cluster = cluster;
    }

    /** Adds the commands to the table. */
    public void addTo(CommandTable commands) {
        commands.ask("journal", 0, words -> Json.of(cluster.journal().last(JOURNAL_ENTRIES)));
        commands.ask("check", 0, words -> cluster.check().summary());
        commands.ask("check-strictly", 0, words -> checkStrictly());
        commands.askWithText("report <file>", 1, words -> report(Path.of(words.get(0))));
    }

    private String checkStrictly() {
        History history = cluster.recordedHistory()
                .orElseThrow(
                        () -> new IllegalStateException("the nodes record no history (expected: start --history)"));
        String summary = cluster.check().summary();
        history.requireNoFindings();
        return summary;
    }

    private String report(Path file) {
        return new ReportFile("report", file).write("Cluster", "", cluster).toString();
    }
}
