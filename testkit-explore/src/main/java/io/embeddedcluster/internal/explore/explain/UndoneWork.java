package io.embeddedcluster.internal.explore.explain;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.StepName;
import io.embeddedcluster.internal.effect.MessageStory.Stage;
import io.embeddedcluster.internal.explore.judge.FindKind;
import io.embeddedcluster.internal.explore.record.StepLog;
import io.embeddedcluster.internal.moment.ContextDeployments;
import io.embeddedcluster.internal.moment.Hit;
import io.embeddedcluster.internal.moment.SeenCall;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The mechanisms by which a fault leaves work undone. */
record UndoneWork(Course course) {

    /** A write or a delivery that comes so much more often than without faults goes round in a loop. */
    private static final int LOOP_COUNT = 10;

    private static final String NO_ANSWER = "no-answer";

    /** What the servers have done comes first, because the application can only react to it. */
    Optional<Mechanism> mechanism() {
        return Mechanism.first(List.of(
                this::inputIsUnreadable,
                this::serverLacksPreparation,
                this::serverIsEmpty,
                this::serverHasLostWrite,
                this::serverHasGivenUp,
                this::messageHasOvertakenCommit,
                this::threadHasDied,
                this::messageGoesRound,
                this::lockStays,
                this::messageStaysOpen,
                () -> new WrongWork(course).reordering(),
                this::markHasStoppedRepeat,
                this::failedCallIsDropped,
                this::confirmationHasComeFirst));
    }

    private Optional<Mechanism> inputIsUnreadable() {
        return Optional.of(Mechanism.afterWay(course).curedBy(Cure.SET_ASIDE))
                .filter(_ -> course.hasHit(hit -> hit.has(FaultType.Trait.ADDS_INPUT)));
    }

    private Optional<Mechanism> serverLacksPreparation() {
        return course.failed()
                .lastingRefusal()
                .map(moment -> Mechanism.told(
                                "after the fault, the server refused " + moment + ", and never served it again")
                        .curedBy(Cure.PREPARE_AGAIN));
    }

    /** No usual cure brings such data back. */
    private Optional<Mechanism> serverIsEmpty() {
        return Optional.of(Mechanism.afterWay(course))
                .filter(any -> course.hasHit(hit -> hit.has(FaultType.Trait.LOSES_DATA)));
    }

    private Optional<Mechanism> serverHasLostWrite() {
        return course.finding("lost-write", "lost-message")
                .map(story -> Mechanism.told(story).curedBy(Cure.AWAIT_REPLICAS, hasServers()));
    }

    private Optional<Mechanism> serverHasGivenUp() {
        return course.finding(
                        "evicted-key", "unroutable-message", "aborted-read", "skipped-records", "skipped-messages")
                .map(Mechanism::told);
    }

    private Optional<Mechanism> messageHasOvertakenCommit() {
        return new WrongWork(course).sendBeforeCommit();
    }

    private Optional<Mechanism> threadHasDied() {
        return course.sightings().deaths().stream()
                .findFirst()
                .map(death -> Mechanism.told(death).curedBy(Cure.GO_ON));
    }

    /** The repeat of a message can fail because its first delivery has stored a part of its work. */
    private Optional<Mechanism> messageGoesRound() {
        boolean hasFollowedWork = course.hasHit(hit -> hit.call().role() == RequestRole.CONFIRMS
                || (hit.call().side() == FaultType.Side.AFTER
                        && hit.call().role().isWrite()
                        && (hit.failsCall() || hit.strikesApplication())));
        return course.message()
                .filter(message -> message.isOpen() && message.furtherDeliveryCount() >= LOOP_COUNT)
                .map(message -> Mechanism.told(
                                Stream.concat(Stream.of(message.story()), endlessWrite().map(course::howOften).stream())
                                        .toArray(String[]::new))
                        .curedBy(Cure.IGNORE_SECOND_DELIVERY, hasFollowedWork));
    }

    private Optional<StepLog.Kind> endlessWrite() {
        return course.surplusWrites()
                .filter(kind -> course.usualCount(kind) == 0 && kind.count() >= LOOP_COUNT)
                .findFirst();
    }

    private Optional<Mechanism> lockStays() {
        return endlessWrite()
                .filter(kind -> kind.form() == StepLog.Form.EMPTY_ANSWER
                        && course.message().filter(FollowedMessage::isFinished).isEmpty())
                .map(kind -> Mechanism.afterWay(course, course.howOften(kind))
                        .curedBy(Cure.TAKE_OVER, course.hasHit(Hit::strikesApplication)));
    }

    private Optional<Mechanism> messageStaysOpen() {
        return course.message().filter(FollowedMessage::isOpen).map(message -> {
            boolean goesOn = course.failed().traces().trails().stream()
                    .anyMatch(other -> other.place().equals(message.trail().place())
                            && other.stops().stream()
                                    .anyMatch(stop -> stop.isDelivery() && stop.micros() > message.faultMicros())
                            && other.stops().stream().anyMatch(stop -> stop.stage() == Stage.CONFIRMED));
            Mechanism way = Mechanism.afterWay(
                    course, course.sightings().facts().stream().limit(1).toArray(String[]::new));
            if (course.hasHit(hit -> hit.fault().equals(NO_ANSWER))) {
                return way.curedBy(Cure.TIME_OUT);
            }
            boolean wasDelivered = !message.trail().deliveryMicros().isEmpty();
            // A message that no consumer has got, and that does not wait either, is gone from its source.
            boolean isThere = wasDelivered || course.kind() == FindKind.STUCK;
            return goesOn && course.hasHit(Hit::strikesApplication) && wasDelivered
                    ? way.curedBy(Cure.TAKE_OVER)
                    : way.curedBy(Cure.GO_ON, hasServers() && isThere && !stillAsksFor(message));
        });
    }

    /** A consumer that asks in vain until the failure has not stopped. It can have passed the message for several reasons. */
    private boolean stillAsksFor(FollowedMessage message) {
        return Objects.requireNonNull(course.failed().run().failure()).steps().kinds().stream()
                .anyMatch(kind -> kind.form() == StepLog.Form.EMPTY_ANSWER
                        && kind.role() == RequestRole.RECEIVES
                        && kind.moment().reaches(message.source())
                        && course.failed().times().goesOn(kind));
    }

    /** A row that only this run has can be work that waits for a relay. Then the mark has done its job. */
    private Optional<Mechanism> markHasStoppedRepeat() {
        Predicate<StepName> isRefused = write -> course.failed().times().hasNewRefusal(write, course.hit());
        StepsAroundFault around = course.aroundFault();
        return around.markBeforeWork(isRefused.and(this::isLock))
                .map(lock -> Mechanism.afterWay(course, lock)
                        .curedBy(course.hasHit(Hit::strikesApplication) ? Cure.TAKE_OVER : Cure.RECOGNIZE_OWN_WRITE))
                .or(() -> around.markBeforeWork(isRefused)
                        .map(mark -> Mechanism.afterWay(course, mark).curedBy(Cure.MARK_LAST)))
                .filter(any -> course.newValue().isEmpty());
    }

    /** Unlike a mark, a lock has a second write that releases it. This write is missing too. */
    private boolean isLock(StepName write) {
        return write.subject() != null
                && missingSteps().anyMatch(step -> !step.equals(write) && step.hasSubjectOf(write));
    }

    private Stream<StepName> missingSteps() {
        return course.failed().askedWorkLeft().stream()
                .filter(StepName.class::isInstance)
                .map(StepName.class::cast);
    }

    /** A killed application cannot react to its failed call. */
    private Optional<Mechanism> failedCallIsDropped() {
        boolean isGone = course.message()
                .filter(message -> message.isFinished() || message.isDropped())
                .isPresent();
        return course.failed()
                .times()
                .hits()
                .filter(hit ->
                        !hit.strikesApplication() && (hasServers() || hit.call().role() != RequestRole.SENDS))
                .filter(hit -> isMissing(hit)
                        || (isGone && hit.failsCall() && course.newValue().isEmpty()))
                .findFirst()
                .map(hit -> {
                    StepName call = hit.call().steps().get(0);
                    String story = course.finding("rolled-back-commit", "abandoned-write")
                            .orElse(
                                    isMissing(hit)
                                            ? "no repeat made up for the failed " + call
                                            : "the work after the failed " + call + " is missing");
                    Mechanism way = Mechanism.afterWay(course, story);
                    return hit.call().role() == RequestRole.SENDS && hit.precedesWrite()
                            ? way.curedBy(Cure.CHECK_SENDS)
                            : way.curedBy(Cure.RETRY, isGone);
                });
    }

    /** Sends come in batches, so only the messages of their topic or queue show that a send is missing. */
    private boolean isMissing(Hit hit) {
        StepName call = hit.call().steps().get(0);
        boolean lacksMessages = course.failed().askedWorkLeft().stream().anyMatch(work -> work instanceof Place);
        return hit.precedesWrite()
                && !hit.isOnlyOvertaken()
                && (hit.call().role() == RequestRole.SENDS
                        ? lacksMessages
                        : missingSteps().anyMatch(step -> step.isOrCommits(call)));
    }

    private Optional<Mechanism> confirmationHasComeFirst() {
        boolean hasInterrupted = course.hasHit(hit ->
                hit.call().role().isReceipt() || (hit.strikesApplication() && !hit.has(FaultType.Trait.STALLS_THREAD)));
        // Such a crash comes when the work is done, so the application has lost a result that it kept only in memory.
        boolean hasLostResult = course.hasHit(hit ->
                hit.fault().equals(ContextDeployments.REPLACEMENT) && hit.call().role() == RequestRole.CONFIRMS);
        boolean isShutdown = course.hasHit(hit -> hit.fault().equals(ContextDeployments.RESTART));
        return course.message()
                .filter(message -> message.isFinished()
                        && course.newValue().isEmpty()
                        && (hasInterrupted || course.sightings().facts().isEmpty()))
                .map(message -> Mechanism.afterWay(course, "the work for this message is missing")
                        .curedBy(
                                isShutdown ? Cure.STOP_LISTENER_FIRST : Cure.CONFIRM_LAST,
                                hasInterrupted && !hasLostResult && hasServers()));
    }

    /** A link without servers, as of ZeroMQ, stores and confirms nothing. */
    private boolean hasServers() {
        return !course.hasHit(hit -> hit.call().target() == SeenCall.Target.PEER
                && hit.call().role() != RequestRole.WRITES
                && hit.call().role() != RequestRole.READS);
    }
}
