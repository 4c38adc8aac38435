package io.embeddedcluster.internal.command;

import io.embeddedcluster.history.History;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.journal.RecordedEntry;
import io.embeddedcluster.internal.text.Secrets;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.nio.file.Path;

/** Commands that show the journal, run the check and write the report. */
final class HistoryCommands {

    private static final int JOURNAL_ENTRIES = 1_000;

    private final JoinedWorld world;

    HistoryCommands(JoinedWorld world) {
        this.world = world;
    }

    void addTo(CommandTable commands) {
        // Reference programs#checks-and-reports: `journal` | JSON: the last 1,000 events in the cluster
        commands.ask(
                "journal",
                0,
                words -> Json.of(world.journal().last(JOURNAL_ENTRIES).stream()
                        .map(HistoryCommands::withoutSecrets)
                        .toList()));
        // Reference programs#checks-and-reports: `check` | answers with an error if the servers have broken one of
        // their guarantees, or if no client has written any data to check
        commands.ask("check", 0, words -> world.check().summary());
        // Reference programs#checks-and-reports: `check-strictly` | answers with an error for a broken guarantee of the
        // servers, and also for a loss or duplicate that a config such as `acks=1` allows. Needs `start --history`
        commands.ask("check-strictly", 0, words -> checkStrictly());
        // Reference programs#checks-and-reports: `findings` | JSON: the problems that the [recorded
        // requests](../checks.md#histories) show, such as a lost record. Needs `start --history`
        commands.ask("findings", 0, words -> Json.of(history().findings()));
        // Reference programs#checks-and-reports: `report <file>` | writes [a timeline of the
        // run](reports.md#the-page-of-a-run) as one HTML file, and answers with its path
        commands.askWithText("report <file>", 1, words -> report(Path.of(words.get(0))));
    }

    private static JournalEntry withoutSecrets(JournalEntry entry) {
        return new RecordedEntry(
                entry.sequence(),
                entry.clusterMillis(),
                entry.node(),
                entry.kind(),
                Secrets.hide(entry.detail()),
                entry.isByTest());
    }

    private String checkStrictly() {
        History history = history();
        String summary = world.checkEvenIfIdle().summary();
        history.requireNoFindings();
        return summary;
    }

    private History history() {
        if (!world.history().isRecording()) {
            throw new IllegalStateException("the nodes record no history (expected: start --history)");
        }
        return world.history();
    }

    private String report(Path file) {
        return new ReportFile("report", file).write("World", "", world).toString();
    }
}
