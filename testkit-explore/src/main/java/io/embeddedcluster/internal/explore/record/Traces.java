package io.embeddedcluster.internal.explore.record;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.io.Serializable;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The traces of one run in the history and on the servers.
 *
 * @param findings the story of the first finding of each name and subject, the oldest first; then lost updates and scattered keys
 * @param facts what the servers know about undone work
 * @param givenUpCount the messages that the servers have given up after their short timers
 * @param messages null if the record does not follow them
 */
public record Traces(
        Map<FindingName, String> findings,
        List<String> facts,
        long givenUpCount,
        @Nullable List<MessageTrail> messages) implements Serializable {

    /** {@return the traces of a world that is still open} */
    public static Traces of(JoinedWorld world, StepLog log) {
        Set<String> ofChecks = world.members().get(0).engine().effects().findings().stream()
                .map(Finding::story)
                .collect(Collectors.toSet());
        Map<FindingName, String> findings = firstOfEachKind(world.members().stream()
                .flatMap(member -> world.timeline().findingsOf(member, true).stream())
                .filter(finding -> finding.status() != Finding.Status.UNKNOWN && !ofChecks.contains(finding.story()))
                .toList());
        findings.putAll(log.staleWrites());
        world.members()
                .forEach(member -> member.data()
                        .scatteredKeys()
                        .forEach((topic, story) ->
                                findings.put(FindingName.of(FindingName.SCATTERED_KEY, topic), story)));
        return new Traces(
                findings,
                world.members().stream()
                        .flatMap(member -> member.data().factsForCauses().stream())
                        .toList(),
                world.members().stream()
                        .mapToLong(member -> member.data().givenUpCount())
                        .sum(),
                MessageTrail.allOf(world));
    }

    /** A consumer can have handled the first lost message before the loss, so its story says if further messages are lost. */
    static Map<FindingName, String> firstOfEachKind(List<Finding> all) {
        return all.stream()
                .sorted(Comparator.comparingLong(Finding::endMicros))
                .collect(Collectors.groupingBy(
                        Traces::nameOf,
                        LinkedHashMap::new,
                        Collectors.collectingAndThen(Collectors.toList(), Traces::firstStory)));
    }

    private static FindingName nameOf(Finding finding) {
        return FindingName.of(finding.name(), finding.subject());
    }

    private static String firstStory(List<Finding> ofOneKind) {
        Finding first = ofOneKind.get(0);
        return first.story() + (nameOf(first).isLoss() && ofOneKind.size() > 1 ? " (one of several losses)" : "");
    }

    /** {@return the messages that the record follows} */
    public List<MessageTrail> trails() {
        return Objects.requireNonNullElse(messages, List.of());
    }

    /** {@return whether the history has lost an acknowledged write or message} */
    public boolean hasLoss() {
        return findings.keySet().stream().anyMatch(FindingName::isLoss);
    }
}
