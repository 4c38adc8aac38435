package io.embeddedcluster.internal.explore.setting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.embeddedcluster.internal.explore.judge.FindKind;
import io.embeddedcluster.internal.explore.plan.Case;
import io.embeddedcluster.internal.moment.ArmedFault;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AcceptedFindsTest {
    private static final String TEST = "shop.ShopTest#counts";

    /** Users keep such files. Never change this text; add another text for a new version. */
    private static final String VERSION_1 = """
            version 1
            # the counters
            shop.ShopTest#counts: lose-answer at INCR of key größe because it is an estimate, because we say so

            *: kill-* at EFFECT mailed by mailer because we mail at most once
            """;

    private static AcceptedFinds read(String text, Charset charset) throws IOException {
        return AcceptedFinds.read("finds.txt", new ByteArrayInputStream(text.getBytes(charset)));
    }

    private static Case planned(String fault, String moment) {
        return new Case(Case.Position.MIDDLE, List.of(new ArmedFault.Aim(moment, 2, fault)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void firstVersionAcceptsOnlyItsFindsHoweverAnEditorHasSavedIt(Charset charset) throws IOException {
        AcceptedFinds finds = read("\uFEFF" + VERSION_1.replace("\n", " \r\n"), charset);

        assertThat(finds.has(TEST, planned("lose-answer", "INCR of key größe"), FindKind.LOST))
                .isTrue();
        assertThat(finds.has(
                        "other.Test#mails", planned("kill-instance-before", "EFFECT mailed by mailer"), FindKind.LOST))
                .isTrue();
        assertThat(finds.has(TEST, planned("close-after", "INCR of key größe"), FindKind.LOST))
                .isFalse();
        assertThat(finds.has(TEST + "Twice", planned("lose-answer", "INCR of key größe"), FindKind.LOST))
                .isFalse();
    }

    @Test
    void printedLineAndEarlierLineFitNamesWithSecretsAndCommands() throws IOException {
        String test = "shop --password [hidden]";
        Case planned = planned("kill-instance", "EFFECT a\n::error::b by mailer");
        String printed = AcceptedFinds.NONE
                .hint(test, planned, FindKind.LOST)
                .lines()
                .toList()
                .get(1);

        for (String line : List.of(
                printed.replace("<your reason>", "it is rare"), "shop --password hunter2: lost because it is rare")) {
            assertThat(read(line, StandardCharsets.UTF_8).has(test, planned, FindKind.LOST))
                    .as(line)
                    .isTrue();
        }
        assertThat(planned.aims().get(0).code()).contains("at(\"EFFECT a\\012\\072:error::b by mailer\")");
    }

    @Test
    void storedLineWithAMaskedClientKeepsItsMeaning() throws IOException {
        AcceptedFinds finds = read("*: lost at ACK by client shop-e#e-# because it is rare", StandardCharsets.UTF_8);

        assertThat(finds.has(TEST, planned("outage", "ACK by client shop-e2e-#"), FindKind.LOST))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({"UPDATE jobs, true", "UPDATE jobs in Worker.book, true", "UPDATE jobs in Worker.take, false"})
    void lineWithoutAMethodAcceptsTheCallsOfEachMethod(String moment, boolean isAccepted) throws IOException {
        AcceptedFinds finds = read(TEST + ": outage at " + moment + " because it is rare", StandardCharsets.UTF_8);

        assertThat(finds.has(TEST, planned("outage", "UPDATE jobs in Worker.book"), FindKind.LOST))
                .isEqualTo(isAccepted);
    }

    @Test
    void printedLineWorksOnlyWithAReason() throws IOException {
        Case planned = planned("lose-answer", "INCR of key #");
        String line = AcceptedFinds.NONE
                .hint(TEST, planned, FindKind.LOST)
                .lines()
                .toList()
                .get(1);

        assertThat(read(line.replace("<your reason>", "it is rare"), StandardCharsets.UTF_8)
                        .has(TEST, planned, FindKind.LOST))
                .isTrue();
        Stream.of(line, line.replace(" <your reason>", ""), "version 2", "anything because why not")
                .forEach(text -> assertThatIllegalArgumentException()
                        .isThrownBy(() -> read("\n" + text, StandardCharsets.UTF_8))
                        .withMessageStartingWith("finds.txt, line 2: "));
    }

    @Test
    void kindAcceptsEachFaultWithThisHarmAndNoOtherHarm() throws IOException {
        String printed = AcceptedFinds.NONE
                .hint(TEST, planned("lose-answer", "ACK"), FindKind.DOUBLED)
                .lines()
                .toList()
                .get(2);
        AcceptedFinds finds = read(
                printed.replace("<your reason>", "rare") + "\nshop.MailTest#*: lost because we may",
                StandardCharsets.UTF_8);

        assertThat(finds.has("other.Test#mails", planned("outage", "ACK"), FindKind.DOUBLED))
                .isTrue();
        assertThat(finds.has(TEST, planned("outage", "ACK"), FindKind.LOST)).isFalse();
        assertThat(finds.has(TEST, planned("outage", "PUBLISH"), FindKind.DOUBLED))
                .isFalse();
        assertThat(finds.has("shop.MailTest#mails[2]", planned("outage", "PUBLISH"), FindKind.LOST))
                .isTrue();
    }

    /** A matcher that backtracks would need years. */
    @ParameterizedTest
    @ValueSource(strings = {"*", "*1", "#", "*#"})
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void lineWithManyWildcardsGetsItsAnswer(String wildcard) throws IOException {
        AcceptedFinds finds =
                read("*: outage at SET " + wildcard.repeat(30) + "! because it is rare", StandardCharsets.UTF_8);
        String moment = "SET " + "1".repeat(100);

        assertThat(finds.has(TEST, planned("outage", moment + "?"), FindKind.LOST))
                .isFalse();
        assertThat(finds.has(TEST, planned("outage", moment + "!"), FindKind.LOST))
                .isTrue();
    }

    @Test
    void onlyStarsAndNumberSignsAreWildcards() throws IOException {
        String key = "(a|b)+ \\E[x] ^$.{2} \uD83D\uDC22";
        AcceptedFinds finds =
                read("*".repeat(20_000) + ": outage at GET " + key + " because it is rare", StandardCharsets.UTF_8);

        assertThat(finds.has(TEST, planned("outage", "GET " + key), FindKind.LOST))
                .isTrue();
        assertThat(finds.has(TEST, planned("outage", "GET " + key.replace('.', ',')), FindKind.LOST))
                .isFalse();
    }

    @Test
    void nameWithoutItsNumbersStillFits() throws IOException {
        assertThat(read(TEST + ": outage at PRODUCE of topic e#e-# because it is rare", StandardCharsets.UTF_8)
                        .has(TEST, planned("outage", "PRODUCE of topic e2e-1000"), FindKind.LOST))
                .isTrue();
    }
}
