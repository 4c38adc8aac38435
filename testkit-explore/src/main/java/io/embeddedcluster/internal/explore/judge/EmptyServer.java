package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.StepName;
import io.embeddedcluster.internal.explore.judge.Difference.Stop.Sign;
import io.embeddedcluster.internal.explore.record.StepLog;
import io.embeddedcluster.internal.explore.record.Steps;
import io.embeddedcluster.internal.moment.SeenCall;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Knows whether an application has stopped for good, after a server has lost its data. The lost data itself explains each other failure.
 *
 * @param hit the call at which the server has lost its data
 * @param backNanos when the server was back
 * @param failureNanos when the test has failed
 */
record EmptyServer(Steps steps, SeenCall hit, long backNanos, long failureNanos) {

    private static final Duration USUAL_RETRIES = Duration.ofSeconds(10);

    /** {@return the work that the application has never taken up again} */
    Optional<Difference.Decisive> stop() {
        return Stream.of(
                        stops(Sign.REFUSAL, refusedMoments()),
                        stops(Sign.UNREAD_MESSAGES, unreadMessages()),
                        stops(Sign.ENDLESS_READ, endlessReads()))
                .flatMap(some -> some)
                .findFirst();
    }

    private static Stream<Difference.Decisive> stops(Sign sign, Stream<StepName> moments) {
        return moments.map(moment -> new Difference.Stop(sign, moment));
    }

    /** {@return the requests that the server has refused, and has not served since} */
    Stream<StepName> refusedMoments() {
        return Objects.requireNonNullElse(steps.refusedNanos(), Map.<StepName, Long>of()).entrySet().stream()
                .filter(refusal -> refusal.getValue() - backNanos > 0)
                .filter(refusal -> about(refusal.getKey(), Set.of(RequestRole.RECEIVES, RequestRole.WRITES))
                        .noneMatch(kind -> kind.cameAfter(refusal.getValue())))
                .map(Map.Entry::getKey);
    }

    private Stream<StepName> unreadMessages() {
        Set<RequestRole> receipts = Set.of(RequestRole.RECEIVES);
        return steps.kinds().stream()
                .filter(send -> send.role() == RequestRole.SENDS && send.cameAfter(backNanos))
                .filter(send -> about(send.moment(), receipts).findAny().isPresent()
                        && about(send.moment(), receipts).noneMatch(kind -> kind.cameAfter(backNanos)))
                .map(StepLog.Kind::moment);
    }

    private Stream<StepName> endlessReads() {
        return steps.kinds().stream()
                .filter(read -> read.form() == StepLog.Form.EMPTY_ANSWER
                        && read.role() == RequestRole.READS
                        && hit.steps().contains(read.moment()))
                .filter(this::lastsUntilFailure)
                .map(StepLog.Kind::moment);
    }

    /** An application that gives a message up writes or confirms something, or stops asking. The rests of the runs differ, so the limit is half of the rest. */
    private boolean lastsUntilFailure(StepLog.Kind read) {
        long vainNanos = steps.kinds().stream()
                .filter(kind -> kind.role().isWrite() || kind.role() == RequestRole.CONFIRMS)
                .mapToLong(work -> read.lastNanos() - work.lastNanos())
                .reduce(read.lastNanos() - backNanos, Math::min);
        return vainNanos > Math.max(USUAL_RETRIES.toNanos(), failureNanos - read.lastNanos());
    }

    /** {@return the served requests with the subject of a moment} */
    private Stream<StepLog.Kind> about(StepName moment, Set<RequestRole> roles) {
        return steps.kinds().stream()
                .filter(kind -> roles.contains(kind.role()) && kind.moment().hasSubjectOf(moment));
    }
}
