package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.explore.record.State.Contents;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Follows the generated ids of a run from one place to another place. A lost value with such an id is in no state, but its source still has the id.
 *
 * @param usual the places of each run without faults
 * @param own the places of the run with faults
 */
record GeneratedIds(List<Map<Place, Contents>> usual, Map<Place, Contents> own) {

    /** {@return a value of this run whose id has not reached a place, although each value of its source reaches this place without faults} */
    Optional<Difference> missingIn(Place target) {
        Mask ofTarget = mask(target);
        List<Set<String>> usualIds =
                usual.stream().map(run -> ids(values(run, target), ofTarget)).toList();
        Set<String> ownIds = ids(values(own, target), ofTarget);
        for (Place source : new TreeSet<>(own.keySet())) {
            Mask ofSource = mask(source);
            Optional<String> lost = firstWithout(ownIds, values(own, source), ofSource);
            boolean feedsTarget = lost.isPresent()
                    && !source.equals(target)
                    && IntStream.range(0, usual.size()).allMatch(run -> {
                        List<String> values = values(usual.get(run), source);
                        return !values.isEmpty()
                                && firstWithout(usualIds.get(run), values, ofSource)
                                        .isEmpty();
                    });
            if (feedsTarget) {
                return Optional.of(new Difference.NothingFor(target, lost.get(), source));
            }
        }
        return Optional.empty();
    }

    private static Set<String> ids(List<String> values, Mask mask) {
        return values.stream().flatMap(mask::hiddenWords).collect(Collectors.toSet());
    }

    private static Optional<String> firstWithout(Set<String> ids, List<String> values, Mask mask) {
        return values.stream()
                .filter(value -> mask.hiddenWords(value).noneMatch(ids::contains))
                .findFirst();
    }

    private Mask mask(Place place) {
        return Mask.of(usual.stream().map(run -> values(run, place)).toList());
    }

    private static List<String> values(Map<Place, Contents> run, Place place) {
        return run.getOrDefault(place, Contents.NONE).values();
    }
}
