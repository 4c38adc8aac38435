package io.embeddedcluster.internal.explore.cause;

import io.embeddedcluster.internal.effect.EqualMessages;
import io.embeddedcluster.internal.effect.MessageStory;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.moment.Occurrence;
import java.io.Serializable;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ways of the messages in the runs without faults. A way says how often equal contents come into each topic or queue. So the contents may differ between
 * two runs.
 */
public record UsualWays(Set<Map<String, Integer>> ways) implements Serializable {

    private static final int MOST_STEPS = 8;
    private static final long MICROS_PER_MILLI = 1_000;

    /** {@return the ways of one run} */
    public static UsualWays of(List<MessageStory> stories) {
        return new UsualWays(byContents(stories).stream().map(UsualWays::way).collect(Collectors.toSet()));
    }

    /** {@return the ways of two runs} */
    public UsualWays and(UsualWays other) {
        return new UsualWays(Stream.concat(ways.stream(), other.ways.stream()).collect(Collectors.toSet()));
    }

    /** If the stories are cut, a missing story says nothing. */
    private static Collection<List<MessageStory>> byContents(List<MessageStory> stories) {
        return stories.stream()
                .filter(story ->
                        stories.size() < MessageStory.MOST && !story.contents().isEmpty())
                .collect(Collectors.groupingBy(MessageStory::contents, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private static String place(MessageStory story) {
        return Occurrence.general(story.place());
    }

    private static Map<String, Integer> way(List<MessageStory> equal) {
        return equal.stream()
                .collect(Collectors.toMap(UsualWays::place, story -> story.isStored() ? 1 : 0, Integer::sum));
    }

    /**
     * Returns the story of the first message that has come into a topic or queue more or less often than on any usual way, as a part of a sentence.
     *
     * @param steady the topics and queues whose number of messages does not vary without faults; this number can hide a doubled message behind a lost message
     * @param emptier the topics and queues that have got fewer messages than without faults
     * @param findings the stories of the history, which need no repetition
     */
    public Optional<String> oddMessage(
            List<MessageStory> stories, List<String> steady, List<String> emptier, List<String> findings) {
        return byContents(stories).stream()
                .flatMap(equal -> Stream.concat(
                        untold(steady, equal, findings).flatMap(place -> doubled(equal, place).stream()),
                        untold(emptier, equal, findings).flatMap(place -> missing(equal, place).stream())))
                .findFirst();
    }

    /** {@return the places that no finding names together with these messages} */
    private static Stream<String> untold(List<String> places, List<MessageStory> equal, List<String> findings) {
        List<String> contents = equal.get(0).contents();
        String value = RecordText.quoted(contents.get(contents.size() - 1));
        return places.stream()
                .filter(place -> findings.stream().noneMatch(story -> story.contains(value) && story.contains(place)));
    }

    private Optional<String> doubled(List<MessageStory> equal, String place) {
        int usual =
                ways.stream().mapToInt(way -> way.getOrDefault(place, 0)).max().orElse(0);
        List<MessageStory> copies = equal.stream()
                .filter(story -> story.isStored() && place(story).equals(place))
                .toList();
        if (usual == 0 || copies.size() <= usual) {
            return Optional.empty();
        }
        return Optional.of(name(equal) + " came into " + place + " " + EqualMessages.times(copies.size())
                + " instead of " + EqualMessages.times(usual) + ", as separate messages: "
                + words(
                        copies.stream().map(story -> story.steps().get(0)).toList(),
                        step -> step.action() + " at " + step.micros() / MICROS_PER_MILLI + " ms"
                                + (step.detail().isEmpty() ? "" : " (" + step.detail() + ")")));
    }

    private Optional<String> missing(List<MessageStory> equal, String place) {
        Map<String, Integer> own = way(equal);
        boolean isDue = ways.stream()
                        .filter(way -> !Collections.disjoint(way.keySet(), own.keySet()))
                        .mapToInt(way -> way.getOrDefault(place, 0))
                        .min()
                        .orElse(0)
                > 0;
        if (!isDue || own.getOrDefault(place, 0) > 0) {
            return Optional.empty();
        }
        List<MessageStory.Step> steps = equal.stream()
                .flatMap(story -> story.steps().stream())
                .sorted(Comparator.comparingLong(MessageStory.Step::micros))
                .toList();
        return Optional.of(name(equal) + " is missing in " + place + " (steps on its way: "
                + words(steps, MessageStory.Step::action) + ")");
    }

    private static String name(List<MessageStory> equal) {
        return equal.get(0).contents().stream().map(RecordText::quoted).collect(Collectors.joining(" "));
    }

    private static String words(List<MessageStory.Step> steps, Function<MessageStory.Step, String> wording) {
        return steps.stream().limit(MOST_STEPS).map(wording).collect(Collectors.joining(", then "))
                + (steps.size() > MOST_STEPS ? ", and further steps" : "");
    }
}
