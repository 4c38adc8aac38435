package io.embeddedcluster.internal.explore.record;

import io.embeddedcluster.internal.catalog.MessageCounts;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.effect.MessageStory;
import io.embeddedcluster.internal.effect.ReportedEffect;
import io.embeddedcluster.internal.explore.record.State.Contents;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.history.IncompleteHistoryException;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the {@link State} of a run. Its servers must still run. */
public final class StateReader {

    private static final int MOST_VALUES = 1_000;

    private final JoinedWorld world;
    private final Map<Place, Contents> places = new TreeMap<>();
    private final Map<String, List<String>> messages;
    private final Map<String, List<String>> effects;
    private boolean hasStores = true;

    private StateReader(JoinedWorld world) {
        this.world = world;
        messages = unlessTooLong(world.timeline()::stories)
                .filter(story -> story.isStored() && !story.contents().isEmpty())
                .collect(Collectors.groupingBy(
                        MessageStory::place, Collectors.mapping(StateReader::valueOf, Collectors.toList())));
        effects = unlessTooLong(world.members().get(0).engine().effects()::all)
                .limit(MOST_VALUES)
                .collect(Collectors.groupingBy(
                        ReportedEffect::list, Collectors.mapping(ReportedEffect::value, Collectors.toList())));
    }

    // Reference exploration#limits-of-the-comparison: The comparison leaves out keys that expire, ephemeral znodes,
    // columns with times or generated values, and Flyway's own table.
    // Reference exploration#limits-of-the-comparison: The comparison leaves out a topic or table that grows while the
    // application is idle.
    // Reference exploration#limits-of-the-comparison: The comparison leaves out the data of real brokers, and of [your
    // own stores](#your-own-stores).
    /** {@return the present state} */
    public static State read(JoinedWorld world, StepLog log) {
        StateReader reader = new StateReader(world);
        List<StepLog.Kind> steps = log.kinds();
        world.members().forEach(member -> reader.addMember(member, steps));
        steps.stream().filter(StepLog.Kind::isEffect).forEach(reader::addEffects);
        return new State(reader.places, reader.hasStores);
    }

    static String valueOf(MessageStory message) {
        return RecordText.joined(message.contents().stream().distinct());
    }

    static <T> Stream<T> unlessTooLong(Supplier<List<T>> history) {
        try {
            return history.get().stream();
        } catch (IncompleteHistoryException tooLong) {
            return Stream.empty();
        }
    }

    /** If a system counts no messages, its sends stand for them. */
    private void addMember(ClusterParts member, List<StepLog.Kind> steps) {
        Map<Place, MessageCounts> counts = world.messageCounts(member);
        counts.forEach((place, count) -> add(
                place,
                new Contents(
                        count.storedCount(),
                        messages.getOrDefault(place.name(), List.of()),
                        count.waitingCount(),
                        count.expiredCount())));
        steps.stream()
                .filter(step -> counts.isEmpty()
                        && step.system().equals(member.name())
                        && step.isWork()
                        && step.role() == RequestRole.SENDS)
                .forEach(send -> add(send.name().receiver(), new Contents(send.count(), List.of(), 0, 0)));
        Optional<Map<Place, List<String>>> stored = member.data().values();
        hasStores &= stored.isPresent();
        stored.orElse(Map.of()).forEach((place, values) -> add(place, Contents.of(values)));
    }

    private void addEffects(StepLog.Kind steps) {
        String list = steps.name().target();
        List<String> values = effects.getOrDefault(list, List.of());
        add(Place.list(list), new Contents(Math.max(steps.count(), values.size()), values, 0, 0));
    }

    private void add(Place place, Contents contents) {
        if (contents.count() > 0) {
            places.merge(place, contents, Contents::plus);
        }
    }
}
