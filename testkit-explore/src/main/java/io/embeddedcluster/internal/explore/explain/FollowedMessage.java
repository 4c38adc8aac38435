package io.embeddedcluster.internal.explore.explain;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.effect.MessageStory.Stage;
import io.embeddedcluster.internal.explore.judge.Difference;
import io.embeddedcluster.internal.explore.judge.FailedTest;
import io.embeddedcluster.internal.explore.judge.Words;
import io.embeddedcluster.internal.explore.record.MessageTrail;
import io.embeddedcluster.internal.history.RecordText;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The message that the harm of a find is about, in the topic or queue from which the application takes it.
 *
 * @param usual the same message without faults, or else another message of the same source
 * @param faultMicros the time of the first fault
 */
record FollowedMessage(Place source, MessageTrail trail, MessageTrail usual, long faultMicros) {

    /**
     * Returns the message that a harm names. If it names none, the first message whose way fits the harm stands in.
     *
     * @param values of the harm
     * @param lacksWork whether the harm is undone work
     */
    static Optional<FollowedMessage> of(FailedTest failed, List<MessageTrail> usual, String values, boolean lacksWork) {
        List<FollowedMessage> all = failed.traces().trails().stream()
                .flatMap(trail -> usual.stream()
                        .filter(other -> other.place().equals(trail.place())
                                && !other.deliveryMicros().isEmpty())
                        .min(Comparator.comparing(other -> !other.value().equals(trail.value())))
                        .map(other -> new FollowedMessage(
                                source(failed, trail),
                                trail,
                                other,
                                failed.run().hits().get(0).micros()))
                        .stream())
                .toList();
        Optional<FollowedMessage> named = all.stream()
                .filter(message -> !Words.common(message.trail.value(), values).isEmpty())
                .filter(message -> !message.onlyResemblesOneOf(usual, values))
                .min(Comparator.comparingLong(message -> -message.likeness(values, all)))
                .filter(best -> best.likeness(values, all) > 0);
        return named.or(() -> all.stream()
                .filter(message -> lacksWork
                        ? message.isOpen() || (message.isDropped() && message.hasChangedItsWay())
                        : message.furtherDeliveryCount() > 0)
                .findFirst());
    }

    private static Place source(FailedTest failed, MessageTrail trail) {
        Place topic = Place.topic(trail.place());
        return failed.run().state().places().containsKey(topic) ? topic : Place.queue(trail.place());
    }

    /** The harm can be about a message that this run has never sent. Its source then has only other messages, which share some words with it. */
    private boolean onlyResemblesOneOf(List<MessageTrail> usualTrails, String values) {
        int commonCount = Words.common(trail.value(), values).size();
        return usualTrails.stream()
                .anyMatch(other -> other.place().equals(trail.place())
                        && Words.common(other.value(), values).size() > commonCount);
    }

    /** A word that each message of the source has, such as the name of a field, says nothing. */
    private long likeness(String values, List<FollowedMessage> all) {
        List<String> others = all.stream()
                .filter(other ->
                        other.source.equals(source) && !other.trail.value().equals(trail.value()))
                .map(other -> other.trail.value())
                .toList();
        return Words.common(trail.value(), values).stream()
                .filter(word -> others.isEmpty()
                        || others.stream().anyMatch(other -> !Words.of(other).contains(word)))
                .count();
    }

    private boolean hasChangedItsWay() {
        return furtherDeliveryCount() != 0
                || (end(usual).isPresent() && !endStage(trail).equals(endStage(usual)));
    }

    /** {@return how many more deliveries the message has had than without faults} */
    int furtherDeliveryCount() {
        return trail.deliveryMicros().size() - usual.deliveryMicros().size();
    }

    /** {@return the stop after which the source has never delivered the message again} */
    private static Optional<MessageTrail.Stop> end(MessageTrail way) {
        return way.stops().stream()
                .filter(stop -> stop.stage() != Stage.OTHER)
                .reduce((earlier, later) -> later)
                .filter(stop -> stop.stage() != Stage.STORED && stop.stage() != Stage.DELIVERED);
    }

    private static Optional<Stage> endStage(MessageTrail way) {
        return end(way).map(MessageTrail.Stop::stage);
    }

    /** {@return whether a consumer has confirmed the message, or has taken it without a confirmation} */
    boolean isFinished() {
        return endStage(trail).filter(stage -> stage != Stage.DROPPED).isPresent();
    }

    boolean isDropped() {
        return endStage(trail).filter(Stage.DROPPED::equals).isPresent();
    }

    /** {@return whether the message has no end, although it has one without faults} */
    boolean isOpen() {
        return end(trail).isEmpty() && end(usual).isPresent();
    }

    /** {@return the way of the message, and its way without faults if this way differs} */
    String story() {
        String value = RecordText.quoted(trail.value());
        int count = trail.deliveryMicros().size();
        String deliveries =
                count == 0 ? " never delivered " + value : " delivered " + value + " " + Difference.times(count);
        String own = source
                + deliveries
                + end(trail).map(this::words).orElse(isOpen() && count > 0 ? ", and no confirmation succeeded" : "");
        return hasChangedItsWay()
                ? own + ". Without faults, it is delivered "
                        + Difference.times(usual.deliveryMicros().size())
                        + (endStage(usual).filter(Stage.CONFIRMED::equals).isPresent() && !isFinished()
                                ? " and confirmed"
                                : "")
                : own;
    }

    private String words(MessageTrail.Stop end) {
        if (end.stage() == Stage.CONFIRMED) {
            return (trail.deliveryMicros().isEmpty()
                            ? ", and the consumer skipped it"
                            : ", and the consumer confirmed it")
                    + (end.micros() < faultMicros ? " before the fault" : "");
        }
        return end.stage() == Stage.TAKEN ? ", and needed no confirmation" : ", and then dropped it";
    }
}
