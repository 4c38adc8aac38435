package io.embeddedcluster.internal.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.Operation;
import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.journal.EventJournal;
import io.embeddedcluster.internal.journal.FaultStep;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

/** The file. {@link LanesTest} has the meaning of its lanes, and {@link ReportInBrowserTest} its scripts. */
class ReportTest {

    private static String page(StagedCluster cluster, String failure) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new Report("a test", failure, 0).write(cluster, out);
        return out.toString(StandardCharsets.UTF_8);
    }

    private static JsonObject facts(String page) throws IOException {
        int end = page.lastIndexOf("</script>");
        byte[] packed = Base64.getDecoder().decode(page.substring(page.lastIndexOf('>', end) + 1, end));
        try (Reader json =
                new InputStreamReader(new GZIPInputStream(new ByteArrayInputStream(packed)), StandardCharsets.UTF_8)) {
            return JsonParser.parseReader(json).getAsJsonObject();
        }
    }

    private static List<JsonElement> details(JsonObject facts) {
        return facts.getAsJsonObject("operations").getAsJsonArray("details").asList();
    }

    private static Operation effect(String detail, long micros) {
        return new Operation("main", "", "effect", "shipped", detail, Outcome.OK, micros, micros);
    }

    @Test
    void aMinuteWithOneHundredThousandOperationsNeedsLessThanFiveMegabytes() throws IOException {
        String page = page(new BusyMinute(), "");

        assertThat(page.getBytes(StandardCharsets.UTF_8).length).isLessThan(5_000_000);
        assertThat(details(facts(page)).size()).isEqualTo(100_000);
    }

    @Test
    void pageNeedsNoOtherFile() throws IOException {
        assertThat(page(new StagedCluster(), ""))
                .contains("<style>", "function paintTimeline")
                .doesNotContain("src=", "href=", "url(", "@import", "http:", "https:");
    }

    @Test
    void textOfClientsArrivesUnchangedButNotAsMarkup() throws IOException {
        StagedCluster cluster = new StagedCluster();
        cluster.operations.add(effect(BusyMinute.MARKUP + "\0 ü 📦", 0));
        cluster.operations.add(effect("x".repeat(1_000_000), 0));

        String page = page(cluster, BusyMinute.MARKUP);

        assertThat(page).doesNotContain("<img");
        JsonObject facts = facts(page);
        assertThat(facts.get("failure").getAsString()).isEqualTo(BusyMinute.MARKUP);
        assertThat(details(facts))
                .extracting(JsonElement::getAsString)
                .containsExactly(BusyMinute.MARKUP + "\0 ü 📦", "x".repeat(OperationTable.MAX_DETAIL_CHARS) + "…");
    }

    @Test
    void historyThatCannotBeReadGivesAPageThatSaysSo() throws IOException {
        StagedCluster cluster = new StagedCluster() {
            @Override
            public List<Operation> operations() {
                throw new IllegalStateException("the file was cut off");
            }

            @Override
            public List<Finding> findings() {
                throw new OutOfMemoryError("Java heap space");
            }
        };
        cluster.at(5, "broker-1", "start", "");

        JsonObject facts = facts(page(cluster, ""));

        assertThat(facts.get("notes").toString())
                .contains(
                        "The operations of the clients cannot be read: java.lang.IllegalStateException: the file was cut off",
                        "The findings cannot be read");
        assertThat(facts.getAsJsonArray("journal")).hasSize(1);
    }

    @Test
    void tooLongHistoryIsShownAroundItsFirstFindingOrElseAtItsEnd() {
        StagedCluster cluster = new StagedCluster();
        for (int index = 0; index < 500_000; index++) {
            cluster.operations.add(effect("", index * 1_000L));
        }
        assertThat(new PageFactsReader(cluster).read("", "", 0).notes())
                .containsExactly("The page has 200,000 of 500,000 operations: those from 300.000 s to 499.999 s.");

        cluster.findings.add(new Finding("lost", Finding.Status.BROKEN, "", "", "", 0, 150_000_000, List.of()));
        PageFacts run = new PageFactsReader(cluster).read("", "", 0);

        assertThat(run.operations().details().size()).isEqualTo(PageFactsReader.MAX_OPERATIONS);
        assertThat(run.notes()).singleElement().asString().endsWith("from 50.000 s to 249.999 s.");
    }

    private static List<String> hits(StagedCluster cluster) {
        return new PageFactsReader(cluster)
                .read("", "", 0).faults().stream()
                        .filter(span -> span.kind() == Span.Kind.HIT)
                        .map(span -> span.label() + " " + span.beginMicros())
                        .toList();
    }

    @Test
    void faultAtAMomentCountsOnlyIfItHasCome() {
        StagedCluster waiting = new StagedCluster();
        waiting.at(5, LostOrder.AIM);
        waiting.at(6, new FaultStep.Firing("delay of 1 s", "delay of 1 s: ACK of 127.0.0.1:4711"));

        assertThat(hits(waiting)).isEmpty();
        assertThat(hits(new LostOrder(true))).containsExactly("lose-answer at ACK 70000");
        assertThat(new PageFactsReader(new LostOrder(true))
                        .read("", "", 0)
                        .faults()
                        .get(0)
                        .endMicros())
                .as("the end of the wait")
                .isEqualTo(70_000);
    }

    @Test
    void hitHasTheNameOfItsFaultIfTwoFaultsWaitAtOneMoment() {
        StagedCluster cluster = new StagedCluster();
        cluster.at(
                5,
                new FaultStep.Begin(
                        LostOrder.AIM.fault().replace("lose-answer", "close-after"), FaultStep.Effect.PLAN));
        cluster.at(5, LostOrder.AIM);
        cluster.at(6, LostOrder.HIT);

        assertThat(hits(cluster)).containsExactly("lose-answer at ACK 6000");
    }

    @Test
    void runOfACaseKeepsTheOperationsAroundItsFault() {
        StagedCluster cluster = new StagedCluster();
        for (int index = 0; index < 10_000; index++) {
            cluster.operations.add(effect("", index * 1_000L));
        }
        cluster.at(5, LostOrder.AIM);
        cluster.at(4_000, LostOrder.HIT);

        assertThat(new PageFactsReader(cluster, PageFactsReader.Depth.PASSED_CASE)
                        .read("", "", 0)
                        .notes())
                .containsExactly("The page has 3,000 of 10,000 operations: those from 2.500 s to 5.499 s.");
    }

    @Test
    void findingsOfEarlierTestsAreLeftOut() {
        StagedCluster cluster = new StagedCluster();
        cluster.findings.add(new Finding("earlier", Finding.Status.BROKEN, "", "", "", 0, 9, List.of()));
        cluster.findings.add(new Finding("own", Finding.Status.ALLOWED, "", "", "", 0, 10, List.of()));

        assertThat(new PageFactsReader(cluster).read("", "", 10).findings())
                .extracting(Finding::name)
                .containsExactly("own");
    }

    @Test
    void journalThatHasDroppedEntriesGetsANote() {
        StagedCluster cluster = new StagedCluster();
        for (int index = 0; index < EventJournal.CAPACITY + 3; index++) {
            cluster.at(index, "broker-1", "isr-changed", "");
        }
        assertThat(new PageFactsReader(cluster).read("", "", 0).notes())
                .singleElement()
                .asString()
                .startsWith("The journal has dropped 3 old entries");
    }
}
