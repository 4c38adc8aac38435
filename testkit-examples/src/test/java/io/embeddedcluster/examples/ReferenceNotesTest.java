package io.embeddedcluster.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.support.GeneratedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Checks that the reference matches the {@link ReferenceNotes} of the sources. {@code -Dreference.rewrite} writes its pages again. */
class ReferenceNotesTest {

    private static final String TABLE = "## Faults\n\n| Fault | Effect |\n|---|---|\n";

    private final ReferenceNotes notes = new ReferenceNotes();

    @Test
    void eachRowAndListItemOfTheReferenceIsANote() throws IOException {
        for (Path source : Repository.mainSources()) {
            notes.read(Files.readString(source));
        }

        for (Path page : Repository.pagesOfNotes()) {
            String name = page.getFileName().toString().replace(".md", "");
            GeneratedFiles.assertMatches(page, notes.fill(name, Files.readString(page)));
        }
        notes.assertAllArePlaced();
    }

    @Test
    void notesReplaceRowsAndItemsButNoSample() {
        notes.read("""
                // An ordinary comment.
                // Reference toy#faults: `kill` | the node
                // dies
                // Reference toy#faults: A fault costs $1.
                kill();
                // Another comment.
                """);

        assertThat(notes.fill("toy", TABLE + "| old | row |\n\n```\n- sample\n```\n\n- Old.\n  Older.\n- Oldest.\n"))
                .isEqualTo(TABLE + "| `kill` | the node dies |\n\n```\n- sample\n```\n\n- A fault costs $1.\n");
    }

    @Test
    void tableWithoutNotesIsRefused() {
        assertThatThrownBy(() -> notes.fill("toy", TABLE + "| by | hand |\n"))
                .hasMessageContaining("the table of toy#faults");
    }

    @Test
    void rowWithAnExtraCellIsRefused() {
        notes.read("// Reference toy#faults: one | two | three");

        assertThatThrownBy(() -> notes.fill("toy", TABLE)).hasMessageContaining("| Fault | Effect |");
    }

    @Test
    void noteWithoutAPlaceIsRefused() {
        notes.read("// Reference toy#fault: A text.");

        assertThatThrownBy(notes::assertAllArePlaced).hasMessageContaining("the list of toy#fault");
    }
}
