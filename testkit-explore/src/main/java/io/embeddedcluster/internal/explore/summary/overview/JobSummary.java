package io.embeddedcluster.internal.explore.summary.overview;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The file that GitHub Actions shows on the page of a run. Each build has one section in it, and leaves the other text as it is.
 *
 * @spec https://docs.github.com/en/actions/reference/workflows-and-actions/workflow-commands#adding-a-job-summary
 */
record JobSummary(Path file) {

    /** GitHub drops the summary of a step that has more than 1 MiB. */
    private static final int MOST_ITEMS = 100;

    static Optional<JobSummary> ofEnvironment() {
        return Optional.ofNullable(System.getenv("GITHUB_STEP_SUMMARY"))
                .filter(path -> !path.isBlank())
                .map(path -> new JobSummary(Path.of(path)));
    }

    /** Writes the section of a build, or replaces it. Returns the reason if the file could not be written. */
    Optional<String> show(Overview overview, long buildId) {
        String begin = "\n<!-- explorations of process " + buildId + " -->\n";
        String end = "<!-- end of explorations -->\n\n";
        String section = begin + new OverviewMarkup(overview, new OverviewMarkup.Links() {}, MOST_ITEMS).html() + end;
        try {
            SharedFile.change(file, text -> {
                int from = text.indexOf(begin);
                int to = from < 0 ? -1 : text.indexOf(end, from);
                return to < 0 ? text + section : text.substring(0, from) + section + text.substring(to + end.length());
            });
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("The summary of the job could not be written: " + e);
        }
    }
}
