package io.embeddedcluster.internal.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uses the site of the manual as a reader does. The deep stage {@code site} builds the site, and names its folder. */
@Tag("browser")
@EnabledIfSystemProperty(named = "site.folder", matches = ".+")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SiteInBrowserTest {

    private static final String FIRST_RESULTS = "#mdbook-searchresults li:nth-child(-n+5)";

    private Browser browser;

    @BeforeAll
    void startBrowser() throws IOException {
        browser = new Browser(Path.of("target", "site-chromedriver.log"));
    }

    @BeforeEach
    void open() {
        browser.open(
                Path.of(System.getProperty("site.folder"), "index.html").toUri().toString());
    }

    @AfterEach
    void noPageHasAnError() {
        assertThat(browser.console()).isEmpty();
    }

    @AfterAll
    void closeBrowser() {
        browser.close();
    }

    private void awaitVisible(String selector) {
        await("the page shows " + selector)
                .atMost(Duration.ofSeconds(30))
                .until(
                        () -> browser.ask("document.querySelector('" + selector + "')?.checkVisibility()"),
                        "true"::equals);
    }

    private void follow(String selector) {
        awaitVisible(selector);
        browser.click(selector);
    }

    private void awaitPage(String path) {
        await("the page " + path)
                .atMost(Duration.ofSeconds(30))
                .until(() -> browser.ask("location.pathname"), shown -> shown.endsWith(path));
    }

    private void search(String words) {
        follow("#mdbook-search-toggle");
        awaitVisible("#mdbook-searchbar");
        browser.type("#mdbook-searchbar", words);
    }

    @ParameterizedTest
    @CsvSource({
        "accept a bug, docs/explore-results.html",
        "Testcontainers, docs/drop-in.html",
        "Sentinels, docs/redis.html"
    })
    void oneOfTheFirstResultsOfASearchLeadsToThePageOfItsSubject(String words, String page) {
        search(words);

        follow(FIRST_RESULTS + " a[href*=\"" + page + "\"]");

        awaitPage(page);
        awaitVisible("main mark");
    }

    @Test
    void searchFindsAMethodAtTheEndOfAChainOfCalls() {
        search("isFullyInSync");

        awaitVisible("#mdbook-searchresults a[href^=\"README.html\"]");
    }

    @Test
    void navigationLeadsFromPageToPage() {
        follow("#mdbook-sidebar a[href$=\"docs/kafka.html\"]");
        awaitPage("docs/kafka.html");
        follow("#mdbook-sidebar a[href$=\"docs/schema-registry.html\"]");

        awaitPage("docs/schema-registry.html");
        assertThat(browser.text("#mdbook-sidebar")).containsSubsequence("Tutorial", "Faults", "Reference");
    }

    @Test
    void javadocFindsAClassOfAnyModuleAndLeadsBack() {
        follow("#mdbook-sidebar a[href$=\"javadoc/index.html\"]");
        awaitVisible("#search-input:enabled");
        browser.type("#search-input", "EmbeddedRedis");
        follow(".ui-autocomplete .result-item");
        awaitPage("/EmbeddedRedis.html");

        follow(".about-language a");

        awaitPage("docs/README.html");
    }

    @Test
    void linkToAPublicTypeShowsItsJavadoc() {
        follow("#mdbook-sidebar a[href$=\"docs/checks.html\"]");
        follow("main a[href$=\"TrafficBuilder.html\"]");

        awaitPage("javadoc/io/embeddedcluster/TrafficBuilder.html");
        assertThat(browser.text("body")).contains("producerConfig");
    }

    @Test
    void linkToAFileOfTheRepositoryShowsThisFile() {
        follow("main a[href$=\"LICENSE.txt\"]");

        awaitPage("source/LICENSE.txt");
        assertThat(browser.text("body")).contains("Apache License");
    }
}
