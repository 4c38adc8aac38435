package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.explore.record.State;
import io.embeddedcluster.internal.explore.record.State.Contents;
import io.embeddedcluster.internal.explore.record.StepLog;
import io.embeddedcluster.internal.explore.record.TestReads;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.moment.Occurrence;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A delivery that has ended with an error: the application has put its message aside.
 *
 * @param source from which the application has got the message
 */
record DeadLetter(FailedTest failed, String message, Place source, Place aside) {

    /** The data that the test reads has one part of the work for a dead letter, and lacks another part. */
    record HalfOfDelivery(String message, Place aside, Place done, Place missing) implements Difference.Decisive {
        @Override
        public Difference.Harm harm() {
            return Difference.Harm.HALF_DONE;
        }

        @Override
        public List<String> values() {
            return List.of(message);
        }

        @Override
        public String signature() {
            return Occurrence.general(aside + "|" + done + "|" + missing);
        }

        @Override
        public String words() {
            return "message " + RecordText.quoted(message) + " lies in " + aside + ". "
                    + Words.capitalized(done.toString()) + " has it, but " + missing + " lacks it";
        }
    }

    // Reference exploration#the-answer-of-a-call: The testkit also treats the delivery of a message to your application
    // as a call. If the message ends as a dead letter, the testkit takes this as an error answer.
    /** {@return what the deliveries show; empty if no message lies aside, or if the data has a harm that no dead letter explains} */
    static Optional<Conduct> conduct(FailedTest failed) {
        List<Difference> differences = failed.askedDifferences();
        List<DeadLetter> letters = all(failed);
        if (letters.isEmpty()
                || failed.detour().isPresent()
                || differences.stream().anyMatch(each -> each.harm() == Difference.Harm.STUCK)) {
            return Optional.empty();
        }
        boolean isHandled = differences.stream().anyMatch(each -> each.harm() == Difference.Harm.WRONG);
        boolean isHonest = differences.stream().noneMatch(each -> each.harm() == Difference.Harm.DOUBLED)
                && letters.stream().allMatch(DeadLetter::isKept)
                && letters.getFirst().explainsAllLosses(letters.size());
        Function<Predicate<Place>, Optional<Difference.Decisive>> half = counts -> letters.stream()
                .flatMap(letter -> letter.half(counts).stream())
                .findFirst()
                .filter(_ -> !isHandled);
        List<Difference> remarks = Stream.concat(
                        differences.stream().filter(each -> each.harm() != Difference.Harm.LOST),
                        half.apply(_ -> true).stream())
                .toList();
        return half.apply(failed.run().usual()::isRead)
                .map(Conduct::decidedBy)
                .or(() -> Optional.of(Conduct.honest(remarks)).filter(_ -> isHonest));
    }

    private static List<DeadLetter> all(FailedTest failed) {
        State state = failed.run().state();
        UsualState usual = new UsualState(failed.run().usual().states());
        Set<String> ofAside = failed.differences().stream()
                .filter(each -> each.harm() == Difference.Harm.MOVED)
                .flatMap(each -> each.site().stream())
                .flatMap(place -> state.places().getOrDefault(place, Contents.NONE).values().stream())
                .collect(Collectors.toSet());
        return state.places().entrySet().stream()
                .filter(source -> source.getKey().hasMessages())
                .flatMap(source -> source.getValue().values().stream()
                        .filter(ofAside::contains)
                        .distinct()
                        .flatMap(message -> usual.placeAside(state, message).stream()
                                .map(aside -> new DeadLetter(failed, message, source.getKey(), aside))))
                .filter(letter -> letter.usualCount(letter.source) > 0)
                .toList();
    }

    /** A message that the application has taken again, as from a retry topic, can be lost. */
    private boolean isKept() {
        return failed.run().usual().isRead(aside)
                || failed.traces().trails().stream()
                        .anyMatch(trail -> trail.place().equals(aside.name())
                                && trail.value().equals(message)
                                && trail.deliveryMicros().isEmpty());
    }

    /** {@return whether each place has its share for the messages that do not lie aside} */
    private boolean explainsAllLosses(int asideCount) {
        long handledCount = count(failed.run().state(), source) - asideCount;
        return failed.askedDifferences().stream()
                .filter(each -> each.harm() == Difference.Harm.LOST)
                .flatMap(each -> each.site().stream())
                .allMatch(place ->
                        count(failed.run().state(), place) >= usualCount(place) * handledCount / usualCount(source));
    }

    private long usualCount(Place place) {
        return count(failed.run().usual().states().getFirst(), place);
    }

    /** Each message can have its own key. */
    private static long count(State state, Place place) {
        return state.places().entrySet().stream()
                .filter(each -> each.getKey().kind() == place.kind()
                        && TestReads.isSame(each.getKey().name(), place))
                .mapToLong(each -> each.getValue().count())
                .sum();
    }

    /** @param counts whether a place can have a part of the work */
    private Optional<Difference.Decisive> half(Predicate<Place> counts) {
        Map<Place, Contents> places = failed.run().state().places();
        Set<String> ownWords = Words.of(message);
        places.getOrDefault(source, Contents.NONE).values().stream()
                .filter(other -> !other.equals(message))
                .forEach(other -> ownWords.removeAll(Words.of(other)));
        Predicate<Place> hasMessage = place -> places.containsKey(place)
                && !Collections.disjoint(
                        ownWords,
                        Words.of(place.name() + " " + places.get(place).values()));
        Predicate<Place> isResult = place -> !place.equals(source) && !place.equals(aside) && counts.test(place);
        Optional<Place> missing = failed.askedDifferences().stream()
                .filter(each -> each.harm() == Difference.Harm.LOST)
                .flatMap(each -> each.site().stream())
                .filter(isResult.and(hasMessage.negate()))
                .findFirst();
        return places.keySet().stream()
                .filter(isResult.and(hasMessage).and(this::followsDeliveries))
                .findFirst()
                .flatMap(done -> missing.map(place -> new HalfOfDelivery(message, aside, done, place)));
    }

    /** The sender of a message writes before the first delivery, and its receiver afterwards. */
    private boolean followsDeliveries(Place place) {
        OptionalLong delivery = firstNanos(source, kind -> kind.role().isReceipt());
        OptionalLong write = firstNanos(place, kind -> kind.role().isWrite());
        return delivery.isPresent() && write.isPresent() && write.getAsLong() - delivery.getAsLong() > 0;
    }

    private OptionalLong firstNanos(Place place, Predicate<StepLog.Kind> isWanted) {
        return Objects.requireNonNull(failed.run().failure()).steps().kinds().stream()
                .filter(isWanted.and(kind -> kind.form() != StepLog.Form.EMPTY_ANSWER))
                .filter(kind -> kind.moment().targets().anyMatch(target -> TestReads.isSame(target, place)))
                .flatMap(kind -> kind.firstNanos().stream())
                .mapToLong(Long::longValue)
                .min();
    }
}
