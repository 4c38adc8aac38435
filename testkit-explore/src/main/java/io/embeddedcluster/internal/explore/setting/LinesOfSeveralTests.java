package io.embeddedcluster.internal.explore.setting;

import io.embeddedcluster.internal.text.Shown;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The accepted finds that can name several tests. Only the last test shows whether such a line accepts nothing. Threading: any thread. */
public final class LinesOfSeveralTests {
    /** For the place of each line, whether a case of one of its tests has matched it. */
    private final Map<String, Boolean> matches = new LinkedHashMap<>();

    /** Begins without a line. */
    public LinesOfSeveralTests() {}

    /** Notes whether a case of one more test matches a line. */
    public synchronized void note(String place, boolean hasMatched) {
        matches.merge(place, hasMatched, Boolean::logicalOr);
    }

    /** {@return a sentence for each line that no case has matched since the last call} */
    public synchronized List<String> takeRemarks() {
        List<String> remarks = matches.entrySet().stream()
                .filter(line -> !line.getValue())
                .map(line -> Shown.line(line.getKey()) + " matches no case of the tests that this JVM has explored.")
                .toList();
        matches.clear();
        return remarks;
    }
}
