package io.embeddedcluster.internal.explore.summary.overview;

import io.embeddedcluster.internal.explore.summary.Grid;
import io.embeddedcluster.internal.explore.summary.Summary;
import io.embeddedcluster.internal.explore.summary.SummaryFile;
import io.embeddedcluster.internal.report.PageParts;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Some explorations, as a page and as the summary of a job.
 *
 * @param summaries one for each line of the list
 * @param files the files for tools from which the summaries come; the pages of the explorations are beside them
 * @param remarks sentences that say which explorations the list has
 */
public record Overview(List<Summary> summaries, Map<Path, Summary> files, List<String> remarks) {

    /** The name of the page. */
    public static final String PAGE = "explorations.html";

    // Reference reports#all-explorations-of-a-build: `explorations.html` lies in the folder `target` or `build` of the
    // root project. If there is no such folder, the page is in [the folder of the
    // reports](settings.md#the-folder-of-the-reports).
    // Reference reports#all-explorations-of-a-build: If you combine the results of several machines with
    // [`testkit-standalone.jar merge`](../ci.md#explore-each-night), the page is in the first folder that you pass to
    // this command.
    // Reference reports#all-explorations-of-a-build: With a Gradle daemon or an IDE, `explorations.html` can include
    // earlier builds. It lists all explorations since the daemon or the IDE was started, and shows this start time.
    /**
     * Writes the page into a folder, and the summary of the job if this is a job of GitHub Actions.
     *
     * @return lines with the address of the page, and with the reason for each file that could not be written
     */
    public List<String> publish(Path folder) {
        return publish(folder, ProcessHandle.current().pid(), JobSummary.ofEnvironment());
    }

    List<String> publish(Path folder, long buildId, Optional<JobSummary> job) {
        List<String> lines = new ArrayList<>();
        try {
            lines.add("Page of all explorations: "
                    + writePage(folder.toRealPath()).toUri());
        } catch (IOException e) {
            lines.add("The page of all explorations could not be written: " + e);
        }
        job.flatMap(summary -> summary.show(this, buildId)).ifPresent(lines::add);
        return lines;
    }

    // Reference reports#all-explorations-of-a-build: In GitHub Actions, the testkit also writes the content of
    // `explorations.html` into the job summary, with at most 100 bugs and 100 tests. The commands `explore` and `merge`
    // of `testkit-standalone.jar` do the same. To turn the job summary off, set the environment variable
    // `GITHUB_STEP_SUMMARY` to an empty value for the build or the command.
    /** Writes only the summary of the job, if this is a job of GitHub Actions. Returns the reason if it could not be written. */
    public Optional<String> showInJob() {
        return JobSummary.ofEnvironment()
                .flatMap(summary -> summary.show(this, ProcessHandle.current().pid()));
    }

    private Path writePage(Path folder) throws IOException {
        String styles = Stream.of("colors.css", "page.css", "grid.css")
                .map(PageParts::resource)
                .collect(Collectors.joining());
        String list = new OverviewMarkup(this, new PageLinks(folder), Integer.MAX_VALUE).html();
        String page = PageParts.resource("overview.html").replace("/* styles */", styles) + list;
        return Files.write(folder.resolve(PAGE), page.getBytes(StandardCharsets.UTF_8));
    }

    // Reference reports#all-explorations-of-a-build: `explorations.html` has hyperlinks to the page of each
    // exploration. If you copy it to another place, copy these pages too, and keep the folder structure.
    /** Finds the pages of the explorations, relative to a folder. */
    private final class PageLinks implements OverviewMarkup.Links {
        private final Path folder;

        PageLinks(Path folder) {
            this.folder = folder;
        }

        @Override
        public List<OverviewMarkup.Link> ofGrids(Summary summary) {
            return parts(summary)
                    .flatMap(part -> address(part.getKey())
                            .map(address -> new OverviewMarkup.Link(
                                    part.getValue().shard().count() == 1
                                            ? "grid"
                                            : "grid " + part.getValue().shard(),
                                    address))
                            .stream())
                    .toList();
        }

        @Override
        public Optional<String> ofFind(Summary summary, Summary.Row find) {
            return parts(summary)
                    .flatMap(part -> IntStream.of(part.getValue().rows().indexOf(find))
                            .filter(index -> index >= 0)
                            .boxed()
                            .flatMap(index ->
                                    address(part.getKey()).map(page -> page + "#" + Grid.anchor(index)).stream()))
                    .findFirst();
        }

        /** A test that was not explored can have the page of an earlier build. */
        private Stream<Map.Entry<Path, Summary>> parts(Summary summary) {
            boolean isPart = files.containsValue(summary);
            return files.entrySet().stream()
                    .filter(part -> isPart
                            ? part.getValue().equals(summary)
                            : part.getValue().test().equals(summary.test()))
                    .filter(part -> part.getValue().obstacle().isEmpty());
        }

        private Optional<String> address(Path file) {
            Path page = file.resolveSibling(file.getFileName().toString().replace(SummaryFile.ENDING, Grid.ENDING));
            if (page.equals(file) || !Files.isRegularFile(page)) {
                return Optional.empty();
            }
            try {
                String relative = folder.relativize(page).toString();
                String path = "./" + relative.replace(page.getFileSystem().getSeparator(), "/");
                return Optional.of(new URI(null, null, path, null).toASCIIString());
            } catch (IllegalArgumentException | URISyntaxException onAnotherDrive) {
                return Optional.of(page.toUri().toString());
            }
        }
    }
}
