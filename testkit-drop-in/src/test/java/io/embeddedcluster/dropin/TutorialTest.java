package io.embeddedcluster.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.dropin.tutorial.Tutorial;
import io.embeddedcluster.dropin.tutorial.corrected.RegressionTest;
import io.embeddedcluster.dropin.tutorial.wrong.Shipping;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.test.context.SpringBootTest;

/** The steps of {@code docs/tutorial.md} that must fail. The steps that must pass are the tests below the package {@code tutorial}. */
@Tutorial
@Timeout(600)
@Tag("explores")
class TutorialTest {
    static final String ALL_BUT_THE_EXPULSION =
            "lose-,close-,late-,outage,restart-,stall-,context,then,of topic,shipments,add-,IDLE,LOGIN";

    @Test
    @Tag("comparison")
    void switchPrintsTheFindOfThePage() throws IOException, ClassNotFoundException {
        Class<?> ordinary = Class.forName(Shipping.class.getName() + "Test");

        Build build = Build.withSwitch(ordinary, ALL_BUT_THE_EXPULSION);

        assertThat(build.failures).singleElement().asString().containsSubsequence(partsOfThePrintedFind());
    }

    /** After the fault, the pool closes its only connection. Testcontainers would then replace the database, and with it the first row. */
    @Test
    @Tag("comparison")
    void databaseOfAUrlKeepsItsRowsAfterALostAnswer() throws ClassNotFoundException {
        Class<?> ordinary = Class.forName(Shipping.class.getName() + "Test");
        Build build = Build.withSwitch(
                ordinary,
                "request,close-,late-,outage,restart-,stall-,context,then,of topic,of group,by client,session,read-only,IDLE,LOGIN");

        assertThat(build.failures)
                .singleElement()
                .asString()
                .contains("[\"coat\", \"coat\", \"hat\"]", "\"lose-answer\"", "made the call that met the fault");
    }

    @Test
    @Tag("comparison")
    void faultsOfKafkaAndOfTheDatabaseShowOneBug() throws ClassNotFoundException {
        Build build = Build.withSwitch(
                Class.forName(Shipping.class.getName() + "Test"),
                "request,close-,late-,outage,restart-,stall-,context,then,PRODUCE,METADATA,session,add-,IDLE,LOGIN");

        assertThat(build.summary())
                .containsPattern("  bug.*: expel-member ")
                .containsPattern("  bug.*: expel-members ")
                .containsPattern("  bug.*: lose-answer");
        assertThat(build.failures).hasSize(1);
    }

    /** The test waits in vain for the coat, so it never sends the hat. */
    @Test
    @Tag("comparison")
    void inputThatTheTestHasNeverSentIsNotLost() throws ClassNotFoundException {
        Build build = Build.withSwitch(
                Class.forName(Shipping.class.getName() + "Test"),
                "lose-,close-,late-,outage-of,restart-,stall-,context,then,of topic,of group,by client,session,IDLE,LOGIN");

        assertThat(build.failures)
                .singleElement()
                .asString()
                .contains("LOST  Table shipments lacks \"coat\"")
                .doesNotContain("topic orders lacks");
    }

    @Test
    @Tag("slow")
    void regressionTestFailsBeforeTheCorrection() {
        assertThat(Build.of(UncorrectedTestCase.class, Map.of()).failures)
                .singleElement()
                .satisfies(failure -> assertThat(failure).hasStackTraceContaining("Picture of the run: file:"))
                .asString()
                .contains("[\"coat\", \"coat\", \"hat\"]");
    }

    /** On the page, {@code …} replaces omitted text. */
    private static List<String> partsOfThePrintedFind() throws IOException {
        String page = Files.readString(Path.of("..", "docs", "tutorial.md"));
        String find = page.split("```text\n", -1)[1].split("```", -1)[0];
        return List.of(find.strip().split("\\s*[…\n]\\s*", -1));
    }

    @SpringBootTest(
            classes = Shipping.class,
            properties = "spring.datasource.url=jdbc:tc:postgresql:14:///shop?TC_INITSCRIPT=tables.sql")
    static class UncorrectedTestCase extends RegressionTest {}
}
