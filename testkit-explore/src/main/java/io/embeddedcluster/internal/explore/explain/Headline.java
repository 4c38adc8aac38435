package io.embeddedcluster.internal.explore.explain;

import io.embeddedcluster.internal.explore.judge.Difference;
import io.embeddedcluster.internal.explore.judge.Difference.Harm;
import io.embeddedcluster.internal.explore.judge.FindKind;
import io.embeddedcluster.internal.explore.judge.Words;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Chooses the words with which a find states its harm. They never repeat the failure of the test, which has a line of its own. */
final class Headline {

    private static final Pattern QUOTED = Pattern.compile("\"(.*?)\"(?=$|[ ,])");

    /** Kafka Streams keeps a copy of each result in such a topic. */
    private static final Pattern INTERNAL_TOPIC = Pattern.compile("topic \\S+-(changelog|repartition) .*");

    private Headline() {}

    /**
     * Returns the difference that fits the kind, and that has most in common with the failure of the test.
     *
     * @param workLeft the kinds of work that the run lacks
     */
    static String of(FindKind kind, List<Difference> differences, String failure, List<String> workLeft) {
        return differences.stream()
                .filter(difference -> isOf(kind, difference)
                        || (difference.harm() == Harm.WRONG && (kind == FindKind.LOST || kind == FindKind.DOUBLED)))
                .min(Comparator.comparing((Difference difference) ->
                                INTERNAL_TOPIC.matcher(difference.words()).matches())
                        .thenComparing(difference -> Words.common(quotedValues(difference.words()), failure)
                                .isEmpty())
                        .thenComparing(difference -> !isOf(kind, difference))
                        .thenComparing(
                                difference -> quotedValues(difference.words()).isEmpty()))
                .or(() -> differences.stream().findFirst().filter(any -> workLeft.isEmpty()))
                .map(Difference::words)
                .or(() -> workLeft.stream().findFirst().map(work -> work + " came less often than without faults"))
                .orElse("the result of the test is missing or wrong, in data that the testkit cannot see");
    }

    private static boolean isOf(FindKind kind, Difference difference) {
        return difference.harm().name().equals(kind.name());
    }

    /** {@return the parts of a text that stand in quotes} */
    static String quotedValues(String text) {
        return QUOTED.matcher(text).results().map(quoted -> quoted.group(1)).collect(Collectors.joining(" "));
    }
}
