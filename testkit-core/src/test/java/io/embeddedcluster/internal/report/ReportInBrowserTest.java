package io.embeddedcluster.internal.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.history.Operation;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIf;

/** Uses the page as a reader does. It stays in {@code target/busy-minute.html}, for work on its look. */
@Tag("browser")
@EnabledIf("hasBrowser")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReportInBrowserTest {

    private static final Path PAGE = Path.of("target", "busy-minute.html");
    private static final String ENTER = "\uE007";
    private static final String ESCAPE = "\uE00C";
    private static final String RIGHT = "\uE014";
    private static final String WHOLE_RUN = "0.0 s to 61.2 s";

    private static final Path UNREADABLE_PAGE = PAGE.resolveSibling("unreadable.html");

    private final BusyMinute minute = new BusyMinute();
    private Browser browser;

    static boolean hasBrowser() {
        return Browser.find("chromium").isPresent()
                && Browser.find("chromedriver").isPresent();
    }

    @BeforeAll
    void writePageAndStartBrowser() throws IOException {
        StagedCluster unreadable = new StagedCluster() {
            @Override
            public List<Operation> operations() {
                throw new IllegalStateException("the file was cut off");
            }
        };
        Report report = new Report("com.shop.OrdersTest.survives", "java.lang.AssertionError: an order is missing", 0);
        try (OutputStream out = Files.newOutputStream(PAGE)) {
            report.write(minute, out);
        }
        try (OutputStream out = Files.newOutputStream(UNREADABLE_PAGE)) {
            report.write(unreadable, out);
        }
        browser = new Browser(Path.of("target", "chromedriver.log"));
    }

    @BeforeEach
    void open() {
        browser.open(PAGE.toUri().toString());
        awaitDrawn();
    }

    private void awaitDrawn() {
        await("the page is drawn")
                .atMost(Duration.ofSeconds(30))
                .until(() -> browser.text("body"), text -> !text.startsWith("Reading the run"));
    }

    @AfterEach
    void noScriptHasFailed() {
        assertThat(browser.console()).isEmpty();
    }

    @AfterAll
    void closeBrowser() {
        if (browser != null) {
            browser.close();
        }
    }

    /** {@return a hash of the pixels of a lane} */
    private String picture(String lane) {
        return browser.ask("[...document.querySelector('[title=" + lane
                + "] + canvas').toDataURL()].reduce((hash, next) => (hash * 31 + next.charCodeAt(0)) | 0, 0)");
    }

    private String operationsTab(Predicate<Operation> isCounted) {
        long count = minute.operations.stream().filter(isCounted).count();
        return String.format(Locale.ROOT, "Operations %,d", count);
    }

    @Test
    void pageOfAnExplorationBeginsWithItsTable() throws IOException {
        Path explored = Files.copy(PAGE, PAGE.resolveSibling("explored.html"), StandardCopyOption.REPLACE_EXISTING);
        try (OutputStream out = Files.newOutputStream(explored, StandardOpenOption.APPEND)) {
            Report.appendExploration(
                    "Exploration of a test\n  1 unknown: no result\nFind: a hat is lost.\nSET of key <b>größe\n  violation: lose-answer [1]\n  not tried: outage [1]\n",
                    out);
        }

        browser.open(explored.toUri().toString());
        awaitDrawn();

        assertThat(browser.text("#verdict"))
                .contains("The exploration has 1 find", "a hat is lost. The lanes show a run without faults.");
        assertThat(browser.text("#panel").lines().filter(line -> !line.isEmpty()))
                .containsExactly(
                        "Exploration of a test",
                        "1 unknown: no result",
                        "Find: a hat is lost.",
                        "SET of key <b>größe",
                        "violation: lose-answer [1]",
                        "not tried: outage [1]");
    }

    @Test
    void firstScreenSaysWhatWentWrongAndWhen() {
        System.out.println("the page was drawn after "
                + browser.ask("Math.round(performance.getEntriesByName('drawn')[0].startTime)") + " ms");

        assertThat(browser.text("header")).contains("OrdersTest.survives", "seed " + Long.MAX_VALUE);
        assertThat(browser.text("#verdict"))
                .contains("lost-write at 40.300 s during: broker-1 killed", "orders-0@4711", "an order is missing");
        assertThat(browser.text("#panel")).contains("broker-1 kill", "unclean=true");
        assertThat(browser.text("#lanes")).contains("broker-3", "packers", "shop-0", "effects: shipped");
        assertThat(browser.text(".affected")).isEqualTo("shop-0");
    }

    @Test
    void keysButtonsAndMouseZoom() {
        String before = picture("broker-1");
        assertThat(browser.text("#range")).isEqualTo(WHOLE_RUN);

        browser.type("body", "+");
        assertThat(browser.text("#range")).as("around the finding").matches("20\\.[12] s to 50\\.[78] s");
        assertThat(picture("broker-1")).isNotEqualTo(before);
        browser.type("body", RIGHT);
        assertThat(browser.text("#range")).isEqualTo("26.3 s to 56.9 s");
        browser.click("#zoom-all");
        assertThat(picture("broker-1")).isEqualTo(before);
        browser.drag("[title=broker-1] + canvas", 200);
        assertThat(browser.text("#range")).matches("30\\.\\d s to 4\\d\\.\\d s");
        browser.click(".finding button");
        assertThat(browser.text("#range")).matches("39\\.92\\d s to 40\\.37\\d s");
    }

    @Test
    void filtersHideOperations() {
        String before = picture("packer-0");

        browser.click("#filters [value=fetch]");
        assertThat(browser.text("#tab-operations"))
                .isEqualTo(operationsTab(each -> !each.function().equals("fetch")));
        assertThat(picture("packer-0")).isNotEqualTo(before);
        browser.click("#subject [value=orders-2]");
        assertThat(browser.text("#tab-operations"))
                .isEqualTo(operationsTab(each ->
                        !each.function().equals("fetch") && each.subject().equals("orders-2")));

        browser.type("body", ESCAPE);
        assertThat(browser.text("#tab-operations")).isEqualTo("Operations 100,000");
    }

    @Test
    void searchFindsOperationsAndJournalEntries() {
        Operation last = minute.operations.stream()
                .filter(each -> each.function().equals("effect"))
                .reduce((earlier, later) -> later)
                .orElseThrow();
        browser.click(".finding button");

        browser.type("body", "/");
        assertThat(browser.ask("document.activeElement.id")).isEqualTo("search");
        browser.type("#search", "SHIPPED " + last.detail().substring(0, 16) + ENTER);
        assertThat(browser.text("#tab-operations")).isEqualTo("Operations 1");
        assertThat(browser.text("#panel .chosen")).contains(last.detail());
        assertThat(browser.text("#range")).as("moves to the match").startsWith("59.");

        browser.type("#search", ESCAPE);
        browser.type("#search", "unclean");
        assertThat(browser.text("#panel")).contains("leader-elected").doesNotContain("leader-began");
    }

    @Test
    void textOfClientsIsNotMarkup() {
        browser.type("#search", "onerror");

        assertThat(browser.text("#panel")).contains("</script><img src=x onerror=alert(1)>");
        assertThat(browser.ask("document.images.length")).isEqualTo("0");
    }

    @Test
    void darkPageIsDarkAgainAfterPrinting() {
        String light = picture("broker-1");
        browser.type("body", "d");
        String dark = picture("broker-1");

        browser.print();

        assertThat(browser.ask("document.getElementById('appendix').textContent"))
                .contains("lost-write", "unclean=true");
        assertThat(picture("broker-1")).isEqualTo(dark).isNotEqualTo(light);
    }

    @Test
    void pageSaysThatItsHistoryCannotBeRead() {
        browser.open(UNREADABLE_PAGE.toUri().toString());
        awaitDrawn();

        assertThat(browser.text("#notes")).contains("cannot be read", "the file was cut off");
        assertThat(browser.text("#verdict")).contains("AssertionError: an order is missing");
    }
}
