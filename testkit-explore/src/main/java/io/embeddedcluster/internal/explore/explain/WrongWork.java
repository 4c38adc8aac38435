package io.embeddedcluster.internal.explore.explain;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.LongFaults;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.explore.judge.FindKind;
import io.embeddedcluster.internal.explore.judge.Reordering;
import io.embeddedcluster.internal.explore.record.FindingName;
import io.embeddedcluster.internal.explore.record.Step;
import io.embeddedcluster.internal.explore.record.StepLog;
import io.embeddedcluster.internal.moment.ContextDeployments;
import io.embeddedcluster.internal.moment.Hit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The mechanisms by which a fault leads to doubled, reordered or other wrong work. */
record WrongWork(Course course) {

    /** A second delivery explains a doubled value, even if an old instance has written it. */
    Optional<Mechanism> mechanism() {
        return Mechanism.first(List.of(
                () -> course.finding("aborted-read", FindingName.SCATTERED_KEY).map(Mechanism::told),
                this::replicasHaveShared,
                this::reordering,
                this::sendBeforeCommit,
                () -> secondDelivery().filter(any -> course.kind() == FindKind.DOUBLED),
                this::staleWrite,
                this::secondDelivery,
                this::repeatedWrite));
    }

    private Optional<Mechanism> replicasHaveShared() {
        return course.surplusWrites()
                .findFirst()
                .filter(any -> course.hasHit(hit -> hit.fault().equals(ContextDeployments.SECOND_REPLICA)))
                .map(write -> Mechanism.told(
                                "while one replica waited, the other replica went on", course.howOften(write))
                        .curedBy(Cure.CLAIM));
    }

    Optional<Mechanism> reordering() {
        return course.failed()
                .reordering()
                .filter(pair -> course.kind() == FindKind.REORDERED
                        || pair.hasLeftOlderValue()
                        || (course.kind().lacksWork() && pair.belongTogether()))
                .map(pair -> switch (pair.cause()) {
                    case SEND ->
                        Mechanism.told(pair.source() + " stored " + pair.quotedEarlier() + " only after "
                                        + pair.quotedLater())
                                .curedBy(
                                        pair.source().kind() == Place.Kind.LIST ? Cure.KEEP_ORDER : Cure.SEND_IN_ORDER);
                    case DELIVERY ->
                        Mechanism.told(pair.source() + " delivered " + pair.quotedEarlier()
                                        + " for the last time after " + pair.quotedLater())
                                .curedBy(Cure.KEEP_ORDER);
                    case WORK -> Mechanism.told(lateWrite(pair)).curedBy(Cure.KEEP_ORDER);
                });
    }

    private String lateWrite(Reordering pair) {
        return pair.source() + " delivered both messages in their order, but "
                + course.failed()
                        .detour()
                        .map(place -> pair.quotedEarlier() + " went through " + place + ", and its write")
                        .orElse("the write of " + pair.quotedEarlier())
                + " came last";
    }

    /** A consumer can look for a row that is not committed yet. And no rollback takes a message back. */
    Optional<Mechanism> sendBeforeCommit() {
        Hit hit = course.hit();
        boolean hasKeptMessage = hit.failsCall()
                && hit.precedesWrite()
                && !course.kind().lacksWork()
                && course.harm().place().filter(Place::isTopicOrQueue).isPresent();
        Optional<String> consequence = hit.isOnlyOvertaken()
                ? Overtaking.story(
                        course.stepsAfter(hit),
                        hit.call().steps().get(0),
                        hit.call().instance())
                : Optional.of("the transaction failed, and the message stayed").filter(any -> hasKeptMessage);
        return course.aroundFault()
                .sendInOpenTransaction(hit.call().system())
                .flatMap(send ->
                        consequence.map(then -> Mechanism.told(send, then).curedBy(Cure.SEND_AFTER_COMMIT)));
    }

    /** Most faults cause second deliveries, and most of them do no harm. So the cure needs doubled work too. */
    private Optional<Mechanism> secondDelivery() {
        Optional<String> write = course.surplusWrites()
                .filter(kind -> course.usualCount(kind) > 0 && kind.role() == RequestRole.WRITES)
                .findFirst()
                .map(course::howOften);
        Optional<String> ofHistory = course.failed().findings().entrySet().stream()
                .filter(finding -> finding.getKey().isOfSecondDelivery())
                .map(Map.Entry::getValue)
                .findFirst()
                .filter(any -> course.message().isEmpty());
        boolean hasComeAgain = ofHistory.isPresent()
                || course.message()
                        .filter(message -> message.furtherDeliveryCount() > 0)
                        .isPresent();
        return Optional.of(Mechanism.afterWay(
                                course,
                                Stream.concat(ofHistory.stream(), write.stream())
                                        .toArray(String[]::new))
                        .curedBy(Cure.IGNORE_SECOND_DELIVERY, write.isPresent() || course.kind() == FindKind.DOUBLED))
                .filter(any -> hasComeAgain);
    }

    private Optional<Mechanism> staleWrite() {
        return course.failed()
                .times()
                .zombieEffect()
                .or(() -> course.failed()
                        .times()
                        .hits()
                        .flatMap(hit -> overtakenWrite(hit).stream())
                        .findFirst())
                .map(story -> Mechanism.told(story).curedBy(Cure.FENCE))
                .or(() -> course.finding(FindingName.STALE_WRITE).map(Mechanism::told));
    }

    /** {@return that another instance or thread has written while a fault held a write} */
    private Optional<String> overtakenWrite(Hit hit) {
        if (hit.reply() != Hit.Reply.USUAL
                || hit.call().side() != FaultType.Side.BEFORE
                || course.failed().times().hasStartedAgain(hit)) {
            return Optional.empty();
        }
        String held = hit.call().instance();
        Predicate<Step> isOfRival = hit.has(FaultType.Trait.STALLS_THREAD)
                ? step -> step.nanos() - hit.nanos() < LongFaults.ABSENCE.toNanos()
                        && hit.call().steps().contains(step.kind())
                : step -> !held.isEmpty()
                        && step.application().equals(hit.call().application())
                        && !step.instance().equals(held);
        List<Step> writes =
                course.stepsAfter(hit).stream().filter(Step::isWrite).toList();
        List<Step> ofRival = writes.stream()
                .takeWhile(step ->
                        isOfRival.test(step) || !step.instance().equals(held) || hit.has(FaultType.Trait.STALLS_THREAD))
                .filter(isOfRival)
                .toList();
        return ofRival.stream()
                .findFirst()
                .flatMap(rival -> writes.stream()
                        .filter(step -> step.nanos() - rival.nanos() > 0
                                && step.instance().equals(held)
                                && !isOfRival.test(step))
                        .min(Comparator.comparing(step -> !hit.call().steps().contains(step.kind())))
                        .map(stale -> "while the fault lasted, "
                                + (rival.instance().equals(held) ? "another thread" : rival.instance()) + " made "
                                + rival.words() + ". Afterwards, " + (held.isEmpty() ? "the application" : held)
                                + " still made " + stale.words()));
    }

    private Optional<Mechanism> repeatedWrite() {
        Hit hit = course.hit();
        Optional<StepLog.Kind> ofCall = course.surplusWrites()
                .filter(kind -> hit.call().steps().contains(kind.name())
                        || hit.call().steps().get(0).isOrCommits(kind.name()))
                .findFirst();
        boolean isUnknown = course.failed().times().mayHaveRepeatedWrite();
        if (course.differences().isEmpty() && course.sightings().refusal().isPresent()) {
            return course.sightings()
                    .refusal()
                    .map(refusal -> Mechanism.told(
                                    "the server had done the write, and the client sent it again", refusal)
                            .curedBy(Cure.RECOGNIZE_OWN_WRITE));
        }
        if (isUnknown) {
            return Optional.of(Mechanism.told(Stream.concat(
                                    Stream.of(
                                            "the server had done the write, and then handled a further write of this kind"),
                                    ofCall.map(course::howOften).stream())
                            .toArray(String[]::new))
                    .curedBy(Cure.IGNORE_REPEATED_WRITE, !course.differences().isEmpty()));
        }
        return ofCall.map(any -> furtherWrites());
    }

    /** The repeat of a lost write is harmless. So only a further write to the place of the harm explains a doubled value. */
    private Mechanism furtherWrites() {
        Optional<StepLog.Kind> ofHarm = course.surplusWrites()
                .filter(kind ->
                        course.harm().place().filter(kind.moment()::reaches).isPresent())
                .findFirst();
        Stream<StepLog.Kind> told =
                ofHarm.map(Stream::of).orElseGet(() -> course.surplusWrites().limit(2));
        return Mechanism.afterWay(course, told.map(course::howOften).toArray(String[]::new))
                .curedBy(Cure.IGNORE_REPEATED_WRITE, ofHarm.isPresent() && course.kind() == FindKind.DOUBLED);
    }
}
