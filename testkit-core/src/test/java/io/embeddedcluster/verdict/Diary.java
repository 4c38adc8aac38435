package io.embeddedcluster.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.CommittedRecord;
import io.embeddedcluster.history.Finding;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The actions of an application, in its own view. */
final class Diary {

    /** The result of the last attempt to send each value. */
    final Map<String, Boolean> isSent = new ConcurrentHashMap<>();

    /** The highest offset that each consumer has committed, by its client id. */
    final Map<String, Long> committed = new HashMap<>();

    boolean hasRewound;
    boolean hasAborted;

    /** Asserts that a finding says nothing that the application or the log contradicts. */
    void confirm(Finding finding, List<CommittedRecord> log) {
        String story = finding.story();
        assertThat(finding.causes())
                .as(story)
                .allMatch(cause -> cause.clusterMillis() <= finding.endMicros() / 1_000
                        && !cause.detail().contains("clock of"));
        switch (finding.name()) {
            case "redelivered-records" -> confirmRedelivery(story);
            case "commit-went-back" -> assertThat(hasRewound).as(story).isTrue();
            case "aborted-read" ->
                assertThat(hasAborted && story.contains("auditor")).as(story).isTrue();
            case "abandoned-write" ->
                assertThat(isSent.get(value(story))).as(story).isNotEqualTo(true);
            case "duplicate-batch" ->
                assertThat(log)
                        .as(story)
                        .filteredOn(record -> record.valueText().equals(Optional.of(value(story))))
                        .hasSizeGreaterThan(1);
            default -> throw new AssertionError("a correct application has the finding " + finding);
        }
    }

    private void confirmRedelivery(String story) {
        long offset = Long.parseLong(part("got offsets? (\\d+)", story));
        boolean hadCommitted = committed.getOrDefault(part("twice: consumer (\\S+)", story), 0L) > offset;
        assertThat(hadCommitted).as(story).isEqualTo(!story.contains("before it had committed"));
        assertThat(hasRewound || !hadCommitted).as(story).isTrue();
    }

    /** Asserts the reason why a record lacks an effect, although the group shipping has processed it. */
    void confirmOmission(String reason) {
        String ofShipping = reason.replaceFirst("Of group audit: .*?(?=Of group shipping)", "");
        assertThat(ofShipping)
                .doesNotContain("group audit never", "no consumer has fetched", "never got", "has not fetched");
        if (committed.isEmpty()) {
            assertThat(ofShipping).doesNotContain("never gets it again");
        } else {
            assertThat(ofShipping).doesNotContain("has not committed");
        }
    }

    private static String value(String story) {
        return part("\"((?:order|draft)-\\d+)\"", story);
    }

    private static String part(String pattern, String story) {
        Matcher matcher = Pattern.compile(pattern).matcher(story);
        assertThat(matcher.find()).as("%s in %s", pattern, story).isTrue();
        return matcher.group(1);
    }
}
