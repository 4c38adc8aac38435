package io.embeddedcluster.internal.explore.summary;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.explore.judge.Judgment;
import io.embeddedcluster.internal.explore.judge.Result;
import io.embeddedcluster.internal.explore.judge.SetAside;
import io.embeddedcluster.internal.explore.judge.Unjudged;
import io.embeddedcluster.internal.explore.plan.Case;
import io.embeddedcluster.internal.explore.plan.Shard;
import io.embeddedcluster.internal.explore.setting.AcceptedFinds;
import io.embeddedcluster.internal.explore.setting.LinesOfSeveralTests;
import io.embeddedcluster.internal.moment.ArmedFault;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UnusedAcceptancesTest {
    private static final String TEST = "shop.ShopTest#counts";
    private static final List<Case> POSSIBLE =
            List.of(at("lose-answer"), at("close-after"), at("lose-request"), at("outage"));
    private static final List<Summary.Row> ROWS = List.of(
            row("lose-answer", SetAside.ACCEPTED),
            row("close-after", Judgment.PASSED),
            row("lose-request", Unjudged.NOT_TRIED));

    private final LinesOfSeveralTests shared = new LinesOfSeveralTests();

    private static Case at(String fault) {
        return new Case(Case.Position.MIDDLE, List.of(new ArmedFault.Aim("INCR", 2, fault)));
    }

    private static Summary.Row row(String fault, Result result) {
        return new Summary.Row(at(fault).name(), at(fault).aims(), result, "", List.of(), "", "", 0);
    }

    private static AcceptedFinds ofProgram(String line) throws IOException {
        return AcceptedFinds.read(
                "finds.txt", new ByteArrayInputStream(("version 1\n" + line + " because it is rare").getBytes(UTF_8)));
    }

    private AcceptedFinds ofProject(String line) throws IOException {
        return ofProgram(line).of(new AcceptedFinds.Project(test -> test.contains("Gone"), shared));
    }

    private static List<String> remarks(AcceptedFinds accepted, String test) {
        return new UnusedAcceptances(accepted, test, Shard.WHOLE, POSSIBLE, ROWS).remarks();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            shop.ShopTest#counts: lose-answer at INRC | matches no fault at any moment that this exploration has seen.
            shop.ShopTest#counts: lose-anwser at INCR | matches no fault at any moment that this exploration has seen.
            shop.ShopTest#counts: close-after at INCR | has accepted no bug, because its cases have passed.
            shop.GoneTest#counts: lose-answer at INCR | matches nothing, because the class path has no such test.
            """)
    void lineThatAcceptsNothingGetsItsReason(String line, String reason) throws IOException {
        assertThat(remarks(ofProject(line), TEST)).containsExactly("Line 2 of finds.txt (" + line + ") " + reason);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                TEST + ": lose-answer at INCR",
                TEST + ": lose-request at INCR",
                TEST + ": outage at INCR",
                TEST + ": outage then lose-answer at INCR",
                TEST + ": * at INCR",
                "shop.MailTest#mails: lose-answer at SET"
            })
    void lineThatCanAcceptAFindInAnotherBuildGetsNoRemark(String line) throws IOException {
        assertThat(remarks(ofProject(line), TEST)).isEmpty();
    }

    @Test
    void shardDoesNotKnowWhetherAllCasesPass() throws IOException {
        AcceptedFinds accepted = ofProject(TEST + ": close-after at INCR");

        assertThat(new UnusedAcceptances(accepted, TEST, new Shard(1, 2), POSSIBLE, ROWS).remarks())
                .isEmpty();
    }

    @Test
    void lineMustHaveTheNumberOfAParameterizedTest() throws IOException {
        assertThat(remarks(ofProject(TEST + ": lose-answer at INCR"), TEST + "[1]"))
                .hasSize(1);
    }

    @Test
    void programSaysOnlyThatALineNamesAnotherTest() throws IOException {
        assertThat(remarks(ofProgram("python a.py: lose-answer at INCR"), "python b.py"))
                .singleElement()
                .asString()
                .endsWith("it names another test.");
        assertThat(remarks(ofProgram("*: lose-answer at SET"), "python b.py")).hasSize(1);
        assertThat(remarks(ofProgram("echo a: b: lose-answer at INCR"), "echo a: b"))
                .isEmpty();
    }

    @Test
    void lineForSeveralTestsIsJudgedAfterTheLastTest() throws IOException {
        for (String line : List.of(
                "*#counts: lose-answer at INCR", "shop.MailTest#*: lose-answer at SET", "*Tset#*: outage at INCR")) {
            assertThat(remarks(ofProject(line), TEST)).isEmpty();
            assertThat(remarks(ofProject(line), "shop.CartTest#adds")).isEmpty();
        }

        assertThat(shared.takeRemarks())
                .containsExactly("Line 2 of finds.txt (*Tset#*: outage at INCR) matches no case of the tests that"
                        + " this JVM has explored.");
    }
}
