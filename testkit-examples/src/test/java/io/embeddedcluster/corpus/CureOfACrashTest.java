package io.embeddedcluster.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A kill also fails the call that is under way, but the dead application cannot have dropped this error. */
@Tag("explores")
@Tag("comparison")
class CureOfACrashTest {

    @Test
    void killDuringAWriteGetsTheCureOfACrash() throws ClassNotFoundException, IOException {
        Class<?> entry = Class.forName("io.embeddedcluster.corpus.sql.SpringAcknowledgesBeforeTheCommit");

        Outcome wrong = Outcome.ofCases(entry, Variant.WRONG, "kill-context-before at the middle COMMIT.*");

        assertThat(Corpus.lastCases(entry))
                .as(wrong.reasons().toString())
                .anyMatch(row -> row.failure().contains("#work-is-lost-in-a-crash"));
    }
}
