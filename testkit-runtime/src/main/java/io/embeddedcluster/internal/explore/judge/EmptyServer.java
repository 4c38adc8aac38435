package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.explore.record.StepLog;
import io.embeddedcluster.internal.explore.record.Steps;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Knows whether an application has stopped for good, after a server has lost its data. The lost data itself explains each other failure.
 *
 * @param backNanos when the server was back
 */
record EmptyServer(Steps steps, long backNanos) {

    /** {@return the work that the application has never taken up again} */
    Optional<Difference> stop() {
        return Stream.concat(
                        refusedMoments()
                                .map(
                                        moment -> "it refuses " + moment
                                                + ", because the application still relies on a group, a script or an offset that is gone"),
                        unreadMessages())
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
