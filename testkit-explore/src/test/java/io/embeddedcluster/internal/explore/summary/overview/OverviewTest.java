package io.embeddedcluster.internal.explore.summary.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.explore.summary.Merger;
import io.embeddedcluster.internal.explore.summary.Summary;
import io.embeddedcluster.internal.explore.summary.SummaryFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page of all explorations, and the summary of a job. The files for tools have only the fields of the first release. */
class OverviewTest {

    private static final Instant BEGIN = Instant.parse("2020-01-01T00:00:00Z");
    private static final String PASSED = row("GET", "lose-answer", "PASSED", "");
    private static final String FOUND = row("SET", "lose-answer", "FOUND", "<img src=x> & `a` is lost\\n\\nmore");
    private static final String UNTRIED = row("DEL", "outage", "NOT_TRIED", "");

    @TempDir
    private Path folder;

    private static String row(String moment, String fault, String result, String failure) {
        return "{\"name\": \"" + fault + " at " + moment + "\", \"faults\": [{\"moment\": \"" + moment
                + "\", \"call\": 1, \"fault\": \"" + fault + "\"}], \"result\": \"" + result + "\", \"failure\": \""
                + failure + "\"}";
    }

    private Path exploration(String path, String test, String shard, String... rows) throws IOException {
        Path file = folder.resolve(path + SummaryFile.ENDING);
        Files.createDirectories(file.getParent());
        Files.writeString(folder.resolve(path + ".exploration.html"), "");
        return Files.writeString(
                        file,
                        "{\"format\": \"embedded-cluster-exploration\", \"version\": 1, \"test\": \"" + test
                                + "\", \"shard\": \"" + shard + "\", \"runs\": 3, \"millis\": 2000, \"cases\": ["
                                + String.join(",", rows) + "]}")
                .toRealPath();
    }

    private Path job() {
        return folder.resolve("summary.md");
    }

    private List<String> endJvm(long build, Path... files) {
        return new Build(folder, folder.resolve("target"), build, BEGIN)
                .add(List.of(files), Optional.of(new JobSummary(job())));
    }

    private String page() throws IOException {
        return Files.readString(folder.resolve("target").resolve(Overview.PAGE));
    }

    @Test
    void pageAndSummaryHaveTheExplorationsOfAllModules() throws IOException {
        Files.writeString(job(), "# Of another tool\n");
        endJvm(1, exploration("mail/target/a", "shop.MailTest#mails", "1/1", PASSED));

        List<String> lines =
                endJvm(1, exploration("cart/target/b #1", "shop.CartTest#counts", "1/1", PASSED, FOUND, UNTRIED));

        assertThat(lines).hasSize(3).last().asString().startsWith("Page of all explorations: file:");
        assertThat(List.of(page(), Files.readString(job())))
                .allSatisfy(text -> assertThat(text)
                        .containsOnlyOnce("2 explorations: 1 bug")
                        .containsOnlyOnce("MailTest#mails")
                        .contains(
                                "&lt;img src=x&gt; &amp; `a` is lost",
                                "<td>2 of 3</td><td>2 of 3</td><td>1 of 2</td><td>1</td><td>1</td><td>0</td><td>1</td>")
                        .doesNotContain("<img", "http:", "https:"));
        assertThat(page()).contains("href=\"./../cart/target/b%20%231.exploration.html#case-1\"");
        assertThat(Files.readString(job())).startsWith("# Of another tool\n").doesNotContain("href");
        assertThat(Files.readString(job()).replaceFirst("(?s).*?<!--", "").strip())
                .as("an empty line would end the HTML")
                .doesNotContain("\n\n");
    }

    @Test
    void summaryHasNoSecretAndNoCommandOfAnEarlierRelease() throws IOException {
        String name = "\\n\\n# title\\u001b[2J##[error]";

        endJvm(
                1,
                exploration(
                        "a",
                        "test" + name,
                        "1/1",
                        row("SET" + name, "outage", "FOUND", "LOST  client_secret=hunter2")));

        assertThat(Files.readString(job()).strip())
                .contains("client_secret=[hidden]")
                .doesNotContain("hunter2", "\n\n", "\u001b", "##[");
    }

    @Test
    void bugHasItsCause() throws IOException {
        String find =
                "LOST  key cart lacks a coat. | CartTest.java:7 too few\\n  Fault  a reset.\\n  Line   Cart.<init>(Cart.java:3)";

        endJvm(1, exploration("a", "test", "1/1", row("SET", "lose-request", "FOUND", find)));

        assertThat(page())
                .contains(
                        "<b>LOST  key cart lacks a coat.</b>",
                        "<b>Fault</b> a reset.",
                        "<b>Line</b> Cart.&lt;init&gt;(Cart.java:3)");
    }

    @Test
    void explorationsOfEarlierBuildsDoNotCount() throws IOException {
        Path old = exploration("old", "shop.OldTest#fails", "1/1", FOUND);
        endJvm(1, old);
        Files.setLastModifiedTime(old, FileTime.from(BEGIN.minusSeconds(60)));

        endJvm(2, exploration("new", "shop.NewTest#passes", "1/1", PASSED));

        assertThat(page()).contains("1 exploration: no bug").doesNotContain("OldTest");
        assertThat(Files.readString(job())).contains("1 exploration: 1 bug", "1 exploration: no bug");
    }

    @Test
    void pageSaysWhatItLacksAndWhatProvesNothing() throws IOException {
        Path damaged = Files.writeString(folder.resolve("damaged" + SummaryFile.ENDING), "{");

        endJvm(1, damaged, exploration("idle", "shop.IdleTest#waits", "1/1", UNTRIED));

        assertThat(page())
                .contains("no bug, and 1 exploration without a judged case", "its file cannot be read", "damaged");
    }

    @Test
    void summaryThatCannotBeWrittenGetsALine() throws IOException {
        Files.createDirectory(job());

        assertThat(endJvm(1, exploration("a", "test", "1/1", PASSED)))
                .last()
                .asString()
                .startsWith("The summary of the job could not be written: ");
        assertThat(page()).contains("1 exploration");
    }

    @Test
    void mergedFindLeadsToThePageOfItsShard() throws IOException {
        Map<Path, Summary> parts = new TreeMap<>();
        for (Path file : List.of(
                exploration("one/a", "test", "1/2", PASSED), exploration("two/a", "test", "2/2", UNTRIED, FOUND))) {
            parts.put(file, SummaryFile.read(file));
        }

        new Overview(Merger.merge(List.copyOf(parts.values())), parts, List.of()).publish(folder, 1, Optional.empty());

        assertThat(Files.readString(folder.resolve(Overview.PAGE)))
                .contains("1 exploration: 1 bug", "./two/a.exploration.html#case-1", ">grid 1/2<", ">grid 2/2<");
    }

    @Test
    void pageIsInTheTopProject() throws IOException {
        Path maven = Files.createDirectories(folder.resolve("apps/shop/target")).getParent();
        Path stranger = Files.createDirectories(folder.resolve("other/target")).getParent();
        Path gradle = Files.createDirectories(folder.resolve("mail/build")).getParent();
        Files.writeString(folder.resolve("pom.xml"), "<modules><module>apps/shop</module></modules>");
        Files.writeString(folder.resolve("settings.gradle.kts"), "");

        assertThat(Build.folderOf(maven)).isEqualTo(folder.resolve("target"));
        assertThat(Build.folderOf(stranger)).isEqualTo(stranger.resolve("target"));
        assertThat(Build.folderOf(gradle)).isEqualTo(folder.resolve("build"));
    }
}
