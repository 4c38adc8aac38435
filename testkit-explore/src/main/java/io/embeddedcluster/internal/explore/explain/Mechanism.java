package io.embeddedcluster.internal.explore.explain;

import io.embeddedcluster.internal.explore.judge.Difference;
import io.embeddedcluster.internal.explore.judge.FindKind;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How a fault has led to the harm. Its sentences have only observations.
 *
 * @param sentences without their full stops
 * @param cure empty unless the observations leave no other usual mistake
 */
record Mechanism(List<String> sentences, Optional<Cure> cure) {

    /** {@return the first mechanism that the run shows; else the way of the message, or the steps around the fault} */
    static Mechanism of(Course course) {
        Optional<Mechanism> known = switch (course.kind()) {
            case HALF_DONE -> Optional.of(ofHalfDone(course));
            case LOST, STUCK -> new UndoneWork(course).mechanism();
            case DOUBLED, REORDERED, WRONG -> new WrongWork(course).mechanism();
            case CRASHED -> Optional.empty();
        };
        return lostDelivery(course)
                .or(() -> new WrongAnswer(course).mechanism())
                .or(() -> known)
                .orElseGet(() -> unknown(course));
    }

    static Mechanism told(String... sentences) {
        return new Mechanism(List.of(sentences), Optional.empty());
    }

    /** {@return the way of the message, if it is known, and then some sentences} A check knows this way best. */
    static Mechanism afterWay(Course course, String... sentences) {
        Optional<String> way = course.harm().reason().or(() -> course.message().map(FollowedMessage::story));
        return new Mechanism(Stream.concat(way.stream(), Stream.of(sentences)).toList(), Optional.empty());
    }

    Mechanism curedBy(Cure known) {
        return curedBy(known, true);
    }

    Mechanism curedBy(Cure likely, boolean isCertain) {
        return new Mechanism(sentences, Optional.of(likely).filter(any -> isCertain));
    }

    /** {@return the first mechanism of some candidates} */
    static Optional<Mechanism> first(List<Supplier<Optional<Mechanism>>> candidates) {
        return candidates.stream().map(Supplier::get).flatMap(Optional::stream).findFirst();
    }

    /** The work for such a message can be in memory, so that the run seems to lack no work. */
    private static Optional<Mechanism> lostDelivery(Course course) {
        return course.finding("lost-delivery")
                .filter(any -> course.kind() == FindKind.LOST || course.kind() == FindKind.WRONG)
                .map(story -> told(story).curedBy(Cure.CONFIRM_LAST));
    }

    private static Mechanism ofHalfDone(Course course) {
        StepsAroundFault around = course.aroundFault();
        return told(Stream.concat(
                                around.stepInOpenTransaction().or(around::story).stream(),
                                Stream.of("the application neither finished nor undid the work"))
                        .toArray(String[]::new))
                .curedBy(Cure.ONE_TRANSACTION);
    }

    private static Mechanism unknown(Course course) {
        Optional<String> fact = Stream.of(
                        course.sightings().deaths(),
                        course
                                .newValue()
                                .filter(value -> !course.harm().difference().equals(Optional.of(value)))
                                .map(Difference::words)
                                .stream()
                                .toList(),
                        course.sightings().facts(),
                        course.failed().findings().values())
                .flatMap(some -> some.stream())
                .filter(words -> !words.equals(course.harm().words()))
                .findFirst();
        return afterWay(
                course, fact.or(() -> course.aroundFault().story()).stream().toArray(String[]::new));
    }

    /** {@return the line Then; empty if the run has shown nothing} */
    Optional<String> text(Sentences spelling) {
        return Optional.of(sentences.stream().map(spelling::begin).collect(Collectors.joining(". ", "", ".")))
                .filter(any -> !sentences.isEmpty());
    }
}
