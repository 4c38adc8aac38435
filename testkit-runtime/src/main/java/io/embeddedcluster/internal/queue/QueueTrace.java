package io.embeddedcluster.internal.queue;

import io.embeddedcluster.internal.effect.EqualMessages;
import io.embeddedcluster.internal.queue.QueueEvent.Answer;
import io.embeddedcluster.internal.queue.QueueEvent.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The events of one queue, and what they show about each message. Threading: one thread. */
final class QueueTrace {

    private final String queue;
    private final Map<String, List<QueueEvent>> byId = new LinkedHashMap<>();
    private final List<QueueEvent> sends = new ArrayList<>();
    private final List<QueueEvent> vanishings = new ArrayList<>();

    /** The ids of the messages that the queue had after the first reading of the events; empty if no node can tell. */
    private final Optional<Set<String>> stored;

    private final long readMicros;

    private long lastDiscardMicros = -1;
    private boolean hasUnseen;

    /**
     * Sorts the events.
     *
     * @param readMicros the time before {@code stored} was read
     */
    QueueTrace(String queue, List<QueueEvent> events, Optional<Set<String>> stored, long readMicros) {
        this.queue = queue;
        this.stored = stored;
        this.readMicros = readMicros;
        for (QueueEvent event : events) {
            switch (event.kind()) {
                case DISCARDED -> lastDiscardMicros = event.micros();
                case VANISHED -> vanishings.add(event);
                case UNSEEN -> hasUnseen = true;
                default ->
                    byId.computeIfAbsent(event.id(), first -> new ArrayList<>(2))
                            .add(event);
            }
            if (event.kind() == Kind.SENT) {
                sends.add(event);
            }
        }
    }

    /** {@return the events that have stored messages, oldest first} */
    List<QueueEvent> sends() {
        return sends;
    }

    /** {@return the events of each message} */
    Collection<List<QueueEvent>> messages() {
        return byId.values();
    }

    boolean hasUnseen() {
        return hasUnseen;
    }

    /** {@return whether a confirmed message has vanished although no client has removed it} */
    boolean isLost(QueueEvent send) {
        return send.answer() == Answer.SENT
                && isGone(send)
                && lastDiscardMicros < send.micros()
                && laterSteps(send).findAny().isEmpty();
    }

    private boolean isGone(QueueEvent send) {
        return send.micros() < readMicros
                && stored.filter(ids -> !ids.contains(send.id())).isPresent();
    }

    private Stream<QueueEvent> laterSteps(QueueEvent send) {
        return byId.getOrDefault(send.id(), List.of()).stream()
                .filter(event -> event.kind() != Kind.SENT && event.micros() > send.micros());
    }

    /** {@return what has become of a message, for each group that has got it} */
    String fate(QueueEvent send) {
        Map<String, QueueEvent> lastOfGroup = new TreeMap<>();
        laterSteps(send).forEach(event -> lastOfGroup.put(event.group(), event));
        if (!lastOfGroup.isEmpty()) {
            return lastOfGroup.values().stream().map(this::step).collect(Collectors.joining("; "));
        }
        if (isGone(send)) {
            return queue + (send.answer() == Answer.SENT ? " has confirmed it, but" : "") + " no longer has it"
                    + vanishings.stream()
                            .filter(loss -> loss.micros() > send.micros())
                            .findFirst()
                            .map(loss -> "; " + loss.fields().get(QueueEvent.REASON))
                            .orElse("");
        }
        return "no client has taken it from " + queue;
    }

    /**
     * Follows a message into the queue that has got an equal message after its first step, as the end of its fate. A dead letter can have more fields.
     *
     * @param all the events of all queues
     */
    String forward(QueueEvent send, List<QueueEvent> all) {
        long stepMicros = laterSteps(send).mapToLong(QueueEvent::micros).min().orElse(Long.MAX_VALUE);
        return equalSends(send, all)
                .filter(other -> !other.queue().equals(queue))
                .filter(other -> other.micros() > (other.group().equals(QueueEvent.MOVED) ? send.micros() : stepMicros))
                .reduce((earlier, later) -> later)
                .map(other -> "; an equal message also came into " + other.queue() + laterFate(send, other, all))
                .orElse("");
    }

    private static Stream<QueueEvent> equalSends(QueueEvent send, List<QueueEvent> all) {
        return all.stream()
                .filter(other -> other.kind() == Kind.SENT
                        && other.fields().entrySet().containsAll(send.fields().entrySet()));
    }

    /** {@return what has become of the copy of a message in another queue; empty if nothing has} */
    private static String laterFate(QueueEvent send, QueueEvent copy, List<QueueEvent> all) {
        List<QueueEvent> events =
                all.stream().filter(event -> event.queue().equals(copy.queue())).toList();
        QueueTrace other = new QueueTrace(copy.queue(), events, Optional.empty(), 0);
        if (other.laterSteps(copy).findAny().isEmpty()) {
            return "";
        }
        boolean isDeadEnd = copy.group().equals(QueueEvent.MOVED)
                && other.laterSteps(copy).anyMatch(step -> step.kind() == Kind.REMOVED)
                && equalSends(send, all).noneMatch(later -> later.micros() > copy.micros());
        return "; " + other.fate(copy) + (isDeadEnd ? ", and no queue has got it since" : "");
    }

    private String step(QueueEvent event) {
        if (event.kind() == Kind.ACKNOWLEDGED) {
            return consumer(event) + " has acknowledged or removed it in " + queue;
        }
        if (event.kind() == Kind.REMOVED) {
            return queue + " no longer has it, because " + event.fields().get(QueueEvent.REASON);
        }
        if (event.kind() == Kind.SKIPPED) {
            return event.fields().getOrDefault(QueueEvent.REASON, "");
        }
        if (event.answer() != Answer.SENT) {
            return queue + " gave it to " + consumer(event) + ", but the answer has not left the server";
        }
        return queue + " sent it to " + consumer(event)
                + (event.kind() == Kind.TAKEN
                        ? ", and needs no acknowledgement"
                        : ", which has not acknowledged it, and no client has got it again");
    }

    static String consumer(QueueEvent event) {
        return "client " + event.client() + (event.group().isEmpty() ? "" : " of group " + event.group());
    }

    /**
     * Says how often a message and its later copies were stored and delivered.
     *
     * @param hasIds as {@link QueueCheck.Queues#hasIds}
     */
    String copies(QueueEvent send, boolean hasIds) {
        List<QueueEvent> copies = sends.stream()
                .filter(other ->
                        other.micros() >= send.micros() && other.fields().equals(send.fields()))
                .toList();
        long deliveryCount = copies.stream()
                .flatMap(this::laterSteps)
                .filter(QueueEvent::isDelivery)
                .distinct()
                .count();
        boolean haveOneId = hasIds
                && copies.size() > 1
                && copies.stream().allMatch(copy -> copy.id().equals(send.id()));
        return "it came into " + queue + " " + EqualMessages.times(copies.size()) + (haveOneId ? " with one id" : "")
                + ", and was delivered "
                + EqualMessages.times(deliveryCount)
                + (deliveryCount > copies.size() ? "; " + EqualMessages.REDELIVERY : "");
    }
}
