package io.embeddedcluster.internal.explore.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.engine.Note;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class FindErrorTest {

    private static final String FIND = "DOUBLED  key count has 2.\n  Test   expected: 1 but was: 2.";

    private static String console(Throwable failure) {
        StringWriter text = new StringWriter();
        failure.printStackTrace(new PrintWriter(text));
        return text.toString();
    }

    @Test
    void quotedCauseIsKeptButNotPrinted() {
        AssertionError cause = new AssertionError("\nexpected: 1\n but was: 2");
        FindError find = new FindError(FIND, cause);
        find.addSuppressed(new Note("To accept it"));

        assertThat(find.getCause()).isSameAs(cause);
        assertThat(console(find))
                .startsWith("java.lang.AssertionError: " + FIND)
                .contains("To accept it")
                .doesNotContain("Caused by");
    }

    @Test
    void causeThatSaysMoreIsPrinted() {
        assertThat(console(new FindError(FIND, new AssertionError("expected: 1 but was: 2, and 3"))))
                .contains("and 3");
        assertThat(console(new FindError(FIND, new AssertionError("expected: 1", new IOException("reset")))))
                .contains("IOException: reset");
    }
}
