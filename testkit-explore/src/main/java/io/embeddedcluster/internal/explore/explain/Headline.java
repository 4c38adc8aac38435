package io.embeddedcluster.internal.explore.explain;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.WorkKind;
import io.embeddedcluster.internal.effect.EffectStory;
import io.embeddedcluster.internal.explore.judge.Difference;
import io.embeddedcluster.internal.explore.judge.FindKind;
import io.embeddedcluster.internal.explore.judge.Words;
import io.embeddedcluster.internal.history.RecordText;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The harm of a find. It never repeats the failure of the test, which has a line of its own. A {@link Mechanism} reads its place and its values, and
 * never its words.
 *
 * @param words the first line of the find, without its kind
 * @param reason what a check or a crash says about the cause
 * @param difference empty if the words come from a check, or if the state does not show the harm
 */
record Headline(
        String words,
        Optional<String> reason,
        Optional<Difference> difference,
        Optional<Place> place,
        List<String> values) {

    /** Kafka Streams keeps a copy of each result in a topic with such a name. */
    private static final Pattern INTERNAL_TOPIC = Pattern.compile(".+-(changelog|repartition)");

    /** {@return the harm that a check of effects has seen} */
    static Headline of(EffectStory story) {
        return new Headline(
                story.consequence(),
                reasonOf(story.reason()),
                Optional.empty(),
                Optional.of(Place.list(story.list())),
                story.values());
    }

    /**
     * Returns the difference that fits the kind, and that has most in common with the failure of the test.
     *
     * @param workLeft the kinds of work that the run lacks
     */
    static Headline of(FindKind kind, List<Difference> differences, String failure, List<WorkKind> workLeft) {
        return differences.stream()
                .filter(difference -> isOf(kind, difference)
                        || (difference.harm() == Difference.Harm.WRONG
                                && (kind == FindKind.LOST || kind == FindKind.DOUBLED)))
                .min(Comparator.comparing(Headline::isOfInternalTopic)
                        .thenComparing(difference -> Words.common(shown(difference.values()), failure)
                                .isEmpty())
                        .thenComparing(difference -> !isOf(kind, difference))
                        .thenComparing(difference -> difference.values().isEmpty()))
                .or(() -> differences.stream().findFirst().filter(any -> workLeft.isEmpty()))
                .map(best ->
                        new Headline(best.words(), Optional.empty(), Optional.of(best), best.site(), best.values()))
                .orElseGet(() -> withoutData(workLeft));
    }

    /** {@return the same harm in the words of a crash, or of another check} */
    Headline toldAs(String consequence, String why) {
        return new Headline(consequence, reasonOf(why), Optional.empty(), place, values);
    }

    private static Optional<String> reasonOf(String why) {
        return Optional.of(FindText.withoutFullStop(why)).filter(reason -> !reason.isEmpty());
    }

    private static Headline withoutData(List<WorkKind> workLeft) {
        String words = workLeft.isEmpty()
                ? "the result of the test is missing or wrong, in data that the testkit cannot see"
                : workLeft.get(0) + " came less often than without faults";
        return new Headline(words, Optional.empty(), Optional.empty(), Optional.empty(), List.of());
    }

    private static boolean isOf(FindKind kind, Difference difference) {
        return difference instanceof Difference.Decisive
                || difference.harm().name().equals(kind.name());
    }

    private static boolean isOfInternalTopic(Difference difference) {
        return difference
                .site()
                .filter(place -> place.kind() == Place.Kind.TOPIC
                        && INTERNAL_TOPIC.matcher(place.name()).matches())
                .isPresent();
    }

    /** {@return the values as a user sees them, in one text} */
    String shownValues() {
        return shown(values);
    }

    /** An assertion has the number whose bytes a value has. */
    private static String shown(List<String> values) {
        return values.stream().map(RecordText::quoted).collect(Collectors.joining(" "));
    }
}
