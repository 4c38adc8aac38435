package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.explore.record.MessageTrail;
import io.embeddedcluster.internal.explore.record.State;
import io.embeddedcluster.internal.history.RecordText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Two messages that have changed places.
 *
 * @param source the topic, queue or list of effects that has both messages
 * @param earlier the message that comes first without faults
 * @param victim the place that has got the messages in the wrong order; a table or key, if it ends with the contents of the earlier message
 */
public record Reordering(Cause cause, Place source, String earlier, String later, Place victim) implements Difference {

    private static final int MOST_MESSAGES = 200;

    /** The step in which the messages have changed places, in the order of these steps. */
    public enum Cause {
        /** The source has stored the earlier message last. */
        SEND,
        /** A consumer has got the earlier message again, after the later message. */
        DELIVERY,
        /** The source has kept the order, and the application has not. */
        WORK
    }

    /** A value that is unusual, and the usual value in whose place it stands. */
    private record WrongValue(Place place, String own, String usual) {

        /** The row must belong to both messages, or a count of 1 instead of 2 would fit the messages {@code order 1} and {@code order 2}. */
        boolean comesFrom(String earlier, String later) {
            return !Collections.disjoint(Words.without(own, usual), Words.without(earlier, later))
                    && !Collections.disjoint(Words.without(usual, own), Words.without(later, earlier))
                    && !Collections.disjoint(Words.common(earlier, later), Words.of(place.name() + " " + own));
        }
    }

    // Reference exploration#limits-of-the-comparison: The testkit notices if two messages have changed places in a
    // topic, a queue or a [list of effects](../checks.md#effects), either when they were stored or when they were
    // delivered. It reports this as `REORDERED` only if the test has failed, and if nothing is lost or doubled.
    // Reference exploration#limits-of-the-comparison: The testkit does not see the values in SQL statements. So it can
    // recognize a wrong order of updates only by the final row. For example, the messages "opened" and "closed" both
    // update one row. If no write is missing, but the row ends with "opened", the testkit reports `REORDERED`.
    /** {@return the pair that explains most} Messages of different keys count only if the data has no other difference. */
    static Optional<Reordering> of(List<State> usual, State state, List<MessageTrail> trails) {
        List<WrongValue> wrong = wrongValues(usual, state);
        return state.places().keySet().stream()
                .flatMap(place -> new Source(place, usual, state, trails).pairs(wrong))
                .min(Comparator.comparing((Reordering pair) -> !pair.hasLeftOlderValue())
                        .thenComparing(pair -> pair.key().isEmpty())
                        .thenComparing(Reordering::cause));
    }

    private static List<String> values(State state, Place place) {
        return Stream.ofNullable(state.places().get(place))
                .flatMap(known -> known.values().stream())
                .limit(MOST_MESSAGES)
                .toList();
    }

    private static List<WrongValue> wrongValues(List<State> usual, State state) {
        List<WrongValue> wrong = new ArrayList<>();
        state.places().forEach((place, own) -> {
            UnaryOperator<String> mask =
                    Mask.of(usual.stream().map(sample -> values(sample, place)).toList());
            List<String> right = values(usual.get(0), place).stream().map(mask).toList();
            List<String> present = own.values().stream().map(mask).toList();
            values(state, place).stream()
                    .filter(value -> place.isStore() && !right.contains(mask.apply(value)))
                    .limit(1)
                    .forEach(value -> Words.nearest(value, right.stream().filter(each -> !present.contains(each)))
                            .ifPresent(other -> wrong.add(new WrongValue(place, value, other))));
        });
        return wrong;
    }

    /** {@return whether both messages have one key, or lead to one row} */
    public boolean belongTogether() {
        return key().isPresent() || hasLeftOlderValue();
    }

    /** {@return whether a table or key ends with the contents of the earlier message} */
    public boolean hasLeftOlderValue() {
        return !victim.equals(source);
    }

    private Optional<String> key() {
        return key(earlier, later);
    }

    private static Optional<String> key(String message, String other) {
        List<String> fields = RecordText.fields(message);
        List<String> ofOther = RecordText.fields(other);
        return Optional.of(fields.get(0))
                .filter(key -> fields.size() > 1 && ofOther.size() > 1 && key.equals(ofOther.get(0)));
    }

    /** {@return the earlier message in quotes, without the key of both messages} */
    public String quotedEarlier() {
        return RecordText.quoted(withoutKey(earlier));
    }

    /** {@return the same for the later message} */
    public String quotedLater() {
        return RecordText.quoted(withoutKey(later));
    }

    private String withoutKey(String message) {
        return RecordText.joined(RecordText.fields(message).stream().skip(key().isPresent() ? 1 : 0));
    }

    @Override
    public Difference.Harm harm() {
        return Difference.Harm.REORDERED;
    }

    @Override
    public Optional<Place> site() {
        return Optional.of(victim);
    }

    @Override
    public List<String> values() {
        return List.of(withoutKey(later), withoutKey(earlier));
    }

    @Override
    public String words() {
        return victim + " got " + quotedLater() + " before " + quotedEarlier()
                + key().map(" for key "::concat).orElse("") + ", and after it without faults";
    }

    /** One place whose values have an order. */
    private static final class Source {

        private final Place place;
        private final UnaryOperator<String> mask;
        private final List<List<String>> usualOrders;
        private final List<String> messages;
        private final Map<String, Long> lastDeliveries = new HashMap<>();
        private final Map<String, String> lanes = new HashMap<>();

        Source(Place place, List<State> usual, State state, List<MessageTrail> trails) {
            this.place = place;
            List<List<String>> samples =
                    usual.stream().map(sample -> values(sample, place)).toList();
            mask = Mask.of(samples);
            usualOrders = samples.stream()
                    .map(sample -> sample.stream().map(mask).toList())
                    .toList();
            messages = place.isStore() ? List.of() : values(state, place);
            trails.stream().filter(trail -> place.name().equals(trail.place())).forEach(trail -> {
                lanes.put(trail.value(), trail.lane());
                trail.deliveryMicros().forEach(micros -> lastDeliveries.merge(trail.value(), micros, Math::max));
            });
        }

        Stream<Reordering> pairs(List<WrongValue> wrong) {
            Map<String, List<Integer>> ranks = messages.stream()
                    .distinct()
                    .collect(Collectors.toMap(
                            message -> message,
                            message -> usualOrders.stream()
                                    .map(order -> order.indexOf(mask.apply(message)))
                                    .toList(),
                            (first, same) -> first,
                            LinkedHashMap::new));
            List<Reordering> pairs = new ArrayList<>();
            ranks.forEach((earlier, first) -> ranks.forEach((later, second) -> {
                if (IntStream.range(0, first.size())
                        .allMatch(run -> first.get(run) >= 0 && first.get(run) < second.get(run))) {
                    pair(earlier, later, wrong).ifPresent(pairs::add);
                }
            }));
            return pairs.stream();
        }

        private Optional<Reordering> pair(String earlier, String later, List<WrongValue> wrong) {
            Optional<Place> victim = wrong.stream()
                    .filter(value -> value.comesFrom(earlier, later))
                    .map(WrongValue::place)
                    .findFirst();
            boolean belongTogether = victim.isPresent() || key(earlier, later).isPresent();
            boolean isStoredLast = messages.lastIndexOf(earlier) > messages.lastIndexOf(later);
            boolean isDeliveredLast = lastDeliveries.getOrDefault(earlier, Long.MIN_VALUE)
                    > lastDeliveries.getOrDefault(later, Long.MAX_VALUE);
            Cause cause = isStoredLast ? Cause.SEND : isDeliveredLast ? Cause.DELIVERY : Cause.WORK;
            boolean isShown = switch (cause) {
                case SEND ->
                    belongTogether
                            || (wrong.isEmpty()
                                    && Objects.equals(lanes.get(earlier), lanes.get(later))
                                    && isUnique(earlier)
                                    && isUnique(later));
                case DELIVERY -> belongTogether;
                case WORK -> victim.isPresent();
            };
            return Optional.of(new Reordering(cause, place, earlier, later, victim.orElse(place)))
                    .filter(any -> isShown);
        }

        private boolean isUnique(String message) {
            return Collections.frequency(usualOrders.get(0), mask.apply(message)) == 1;
        }
    }
}
