package io.embeddedcluster.internal.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.history.Operation;
import io.embeddedcluster.internal.explore.summary.CasePictures;
import io.embeddedcluster.internal.explore.summary.Grid;
import io.embeddedcluster.support.DocumentedFaults;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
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

    private static Grid.Case planned(String fault, int call, String category, String reason) {
        return new Grid.Case(
                fault + " " + call,
                List.of(new Grid.Fault("SET of key <b>größe", call, fault)),
                category.equals("PASSED") ? "Cart.add(Cart.java:9)" : "",
                category,
                reason,
                category.equals("DEADLINE"),
                category.equals("DEADLINE") ? "an order is missing" : "",
                List.of());
    }

    private void openExploration() throws IOException {
        openExploration(List.of(
                planned("lose-answer", 1, "PASSED", "passed"),
                planned("lose-answer", 2, "DEADLINE", "still undone"),
                planned("close-after", 1, "UNKNOWN", "the test did not wait for the whole result"),
                planned("outage", 1, "NOT_TRIED", "not tried"),
                planned("restart-server", 1, "SPARED", "left out")));
    }

    private void openExploration(List<Grid.Case> cases) throws IOException {
        CasePictures pictures = new CasePictures(Picture.withoutFaults("a test", new LostOrder(false)));
        pictures.add("lose-answer 2", Picture.ofCase("lose-answer 2", new LostOrder(true), "too few", 0), false, true);
        pictures.add("close-after 1", Picture.ofCase("close-after 1", new LostOrder(true), "", 0), true, false);
        Path page = PAGE.resolveSibling("explored.html");
        try (OutputStream out = Files.newOutputStream(page)) {
            new Grid("a test", "", "Result: 1 bug.", List.of("Not tried at all: kills."), cases).write(pictures, out);
        }
        browser.open(page.toUri().toString());
        awaitDrawn();
    }

    /** A link of an exploration loads the page again. */
    private void follow(String link, String text) {
        browser.click(link);
        await("the page shows " + text)
                .atMost(Duration.ofSeconds(30))
                .ignoreExceptionsInstanceOf(IllegalStateException.class)
                .until(() -> browser.text("body").contains(text));
    }

    @Test
    void explorationIsAGridWhoseCellsOpenTheirRuns() throws IOException {
        openExploration();

        assertThat(browser.text("#exploration")).contains("Result: 1 bug.", "an order is missing", "all: kills.");
        assertThat(
                        browser.ask(
                                "[...document.querySelector('.grid').rows].map(row => [...row.cells].map(cell => cell.textContent).join('|'))"))
                .isEqualTo(
                        "|A request or an answer is lost|A server dies or is replaced|No server is reachable,Cart.add(Cart.java:9)SET of key <b>größe|✕1/3lose-answer|–|·");

        follow(".grid td:nth-child(2) a", "The message");
        assertThat(browser.text("#status")).isEqualTo("Bug");
        follow("#neighbours a:nth-child(2)", "The page does not have the run of this case.");
        follow("#neighbours a:nth-child(4)", "the test did not wait for the whole result");
        assertThat(browser.text("#page")).startsWith("Not judged").doesNotContain("No broken promise");
        follow("#neighbours a", "Result: 1 bug.");
    }

    private void openFind() throws IOException {
        openFind("too few orders");
    }

    private void openFind(String failure) throws IOException {
        Path page = PAGE.resolveSibling("find.html");
        try (OutputStream out = Files.newOutputStream(page)) {
            new Report("a test", failure, 0)
                    .write(new LostOrder(true), Picture.withoutFaults("a test", new LostOrder(false)), out);
        }
        browser.open(page.toUri().toString());
        awaitDrawn();
    }

    private double placeOfFault() {
        return Double.parseDouble(browser.ask("shownLanes[0].pen.x(70_000) / shownLanes[0].pen.width"));
    }

    @Test
    void findOpensAtItsFaultAndFoldsIdleTime() throws IOException {
        openFind();

        assertThat(browser.text("#facts")).startsWith("1 fault · ");
        assertThat(browser.text("#verdict")).contains("29.9 s after the last fault: lose-answer at ACK");
        assertThat(placeOfFault()).isBetween(0.25, 0.9);
        browser.type("body", "0");
        assertThat(browser.text("#range")).startsWith("0.000 s to 30.0");
        assertThat(placeOfFault()).isBetween(0.25, 0.9);
        browser.type("body", "f");
        assertThat(placeOfFault()).isLessThan(0.01);
    }

    @Test
    void storyOfTheMissingMessageStandsBesideItsStoryWithoutFaults() throws IOException {
        openFind();

        assertThat(browser.text("#panel h2:last-of-type")).isEqualTo("The message “order-1”");
        assertThat(
                        browser.ask(
                                "[...document.querySelector('.steps').rows].map(row => [...row.cells].map(cell => (cell.querySelector('b') ?? cell).textContent).join('|'))"))
                .isEqualTo(
                        "This run|Without faults,stored in orders|stored in orders,lose-answer at ACK|,—|effect shipped");
    }

    @Test
    void findBeginsWithItsHarmAndTheRowsOfBothRuns() throws IOException {
        openFind(
                "java.lang.AssertionError: LOST  table parcels lacks an order.\n  Fault  a reset.\n  Line   Shop.java:7\n  Page   file:");

        assertThat(browser.text("#verdict"))
                .isEqualToIgnoringWhitespace("LOST table parcels lacks an order. Fault a reset. Line Shop.java:7");
        assertThat(browser.text("#panel"))
                .startsWith("The table parcels at the end")
                .doesNotContain("key random");
        assertThat(
                        browser.ask(
                                "[...document.querySelector('.stored').rows].map(row => [...row.cells].map(cell => cell.textContent).join('|'))"))
                .isEqualTo("This run|Without faults,—|order-1,order-10|order-10");
    }

    @Test
    void findShowsTheWordsOfTheConsoleAndLinksToThePageOfCuresBesideIt() throws IOException {
        String facts =
                "REORDERED  Key a has 2 before 1.\n  Fault  A reset.\n  Then   It came again.\n  Log    WARN no answer\n  Cure   Keep the order";
        openFind(facts + ": file:///on/another/machine/mistakes.html#an-older-message-wins");

        assertThat(browser.text("#verdict")).isEqualToIgnoringWhitespace(facts);
        assertThat(browser.ask("document.querySelector('#verdict a').getAttribute('href')"))
                .isEqualTo("mistakes.html#an-older-message-wins");
    }

    @Test
    void cellIsGreenOnlyIfNoneOfItsCasesIsUntried() throws IOException {
        openExploration(List.of(
                planned("lose-answer", 1, "PASSED", "passed"),
                planned("lose-answer", 2, "NOT_TRIED", "not tried"),
                planned("outage", 1, "PASSED", "passed")));

        assertThat(
                        browser.ask(
                                "[...document.querySelectorAll('.grid .mark')].map(mark => getComputedStyle(mark).backgroundColor !== 'rgba(0, 0, 0, 0)')"))
                .isEqualTo("false,true");
    }

    @Test
    void connectionsOfAPoolShareALane() throws IOException {
        openFind();

        assertThat(browser.text("#lanes"))
                .containsOnlyOnce("connections to sql-1")
                .doesNotContain("127.0.0.1");
    }

    @Test
    void eachDocumentedFaultHasAFamily() throws IOException {
        List<String> faults =
                DocumentedFaults.names().stream().map(name -> "'" + name + "'").toList();

        assertThat(faults).contains("'lose-answer'", "'deadlock'");
        assertThat(browser.ask(faults + ".filter(fault => familyOf(fault) === FAMILIES.at(-1))"))
                .isEmpty();
    }

    @Test
    void eachKindOfOperationHasItsOwnColor() throws IOException {
        openFind();

        assertThat(browser.ask(
                                "[...byId('filters').children].map(each => getComputedStyle(each, '::before').backgroundColor).join(';')")
                        .split(";", -1))
                .hasSize(LostOrder.FUNCTIONS.size() + 2)
                .doesNotHaveDuplicates();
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
