package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.catalog.RequestRole;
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
    Optional<Difference> stop() {
        Stream<String> refusals = refusedMoments()
                .map(moment -> "it refuses " + moment
                        + ", because the application still relies on a group, a script or an offset that is gone");
        return Stream.of(refusals, unreadMessages(), endlessReads())
                .flatMap(some -> some)
                .findFirst()
                .map(words -> new Difference(Difference.Harm.STUCK, "since the server lost its data, " + words));
    }

    /** {@return the requests that the server has refused, and has not served since} */
    Stream<String> refusedMoments() {
        return Objects.requireNonNullElse(steps.refusedNanos(), Map.<String, Long>of()).entrySet().stream()
                .filter(refusal -> refusal.getValue() - backNanos > 0)
                .filter(refusal -> about(refusal.getKey(), Set.of(RequestRole.RECEIVES, RequestRole.WRITES))
                        .noneMatch(kind -> kind.cameAfter(refusal.getValue())))
                .map(Map.Entry::getKey);
    }

    private Stream<String> unreadMessages() {
        Set<RequestRole> receipts = Set.of(RequestRole.RECEIVES);
        return steps.kinds().stream()
                .filter(send -> send.role() == RequestRole.SENDS && send.cameAfter(backNanos))
                .filter(send -> about(send.moment(), receipts).findAny().isPresent()
                        && about(send.moment(), receipts).noneMatch(kind -> kind.cameAfter(backNanos)))
                .map(send -> "no client has received the messages of " + send.moment());
    }

    private Stream<String> endlessReads() {
        return steps.kinds().stream()
                .filter(read -> read.form() == StepLog.Form.EMPTY_ANSWER
                        && read.role() == RequestRole.READS
                        && hit.steps().contains(read.moment()))
                .filter(this::lastsUntilFailure)
                .map(read -> "the application repeats " + read.moment() + " in vain, and does no other work");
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
    private Stream<StepLog.Kind> about(String moment, Set<RequestRole> roles) {
        return steps.kinds().stream()
                .filter(kind ->
                        roles.contains(kind.role()) && subject(kind.moment()).equals(subject(moment)));
    }

    private static String subject(String moment) {
        return moment.replaceFirst("\\S+", "");
    }
}
